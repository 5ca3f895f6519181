import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { ComponentChildren } from 'preact'
import { useContext, useEffect } from 'preact/hooks'
import { isUnanswered } from '../net/node-errors.ts'
import { useIsNodeSilent } from '../state/freshness.ts'
import { useText } from '../state/language.ts'
import { SessionContext } from '../state/session.ts'

/** Heading of a page. It can receive the focus: see `CurrentPage`. */
export function PageTitle({
  title,
  children,
}: {
  readonly title: string
  readonly children?: ComponentChildren
}) {
  useEffect(() => {
    document.title = `${title} · bcos-ts`
  }, [title])
  return (
    <div class="title">
      <h1 tabIndex={-1}>{title}</h1>
      {children}
    </div>
  )
}

export function Panel(props: {
  readonly title?: string
  readonly actions?: ComponentChildren
  readonly children: ComponentChildren
}) {
  const { title, actions, children } = props
  return (
    <section class="panel" aria-label={title}>
      {title !== undefined && (
        <header>
          <h2>{title}</h2>
          {actions}
        </header>
      )}
      {children}
    </section>
  )
}

/** Names and values. Missing values are left out. */
export function Facts({
  facts,
}: {
  readonly facts: readonly (readonly [name: string, value: ComponentChildren])[]
}) {
  return (
    <dl class="facts">
      {facts
        .filter(([, value]) => value !== undefined && value !== '' && value !== false)
        .map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  )
}

export function Badge({
  tone = 'plain',
  children,
}: {
  readonly tone?: 'plain' | 'good' | 'bad' | 'warning'
  readonly children: ComponentChildren
}) {
  return <span class={`badge ${tone}`}>{children}</span>
}

/** Shows an error, or that data are loading. */
export function Loading({
  error,
  isQuiet = false,
}: {
  readonly error: unknown
  readonly isQuiet?: boolean
}) {
  const t = useText()
  // A clerk gets a brief text for a lost connection, because only operators can use the English details.
  const isBrief =
    useContext(SessionContext)?.role === 'clerk' && isBcosError(error, 'SDK_NO_CONNECTION')
  // That the node is silent is not repeated here: the frame around the page says it once.
  if (useIsNodeSilent() && isUnanswered(error))
    return isQuiet ? null : <p class="empty">{t('notKnownNow')}</p>
  if (error !== undefined) {
    // The browser's own words, such as "Failed to fetch", name no cause, so they are replaced.
    const cause = isUnanswered(error) && !isBcosError(error) ? t('consoleSilent') : messageOf(error)
    return (
      <p class="notice bad" role="alert">
        {isBrief ? t('noConnection') : cause}
      </p>
    )
  }
  return isQuiet ? null : <p class="empty">{t('loading')}</p>
}

export function Field(props: {
  readonly label: string
  readonly hint?: string | undefined
  readonly children: ComponentChildren
}) {
  const { label, hint, children } = props
  return (
    <label class="field">
      <span>
        {label}
        {hint !== undefined && <small> {hint}</small>}
      </span>
      {children}
    </label>
  )
}
