/**
 * Shows what the service has refused, or warns of.
 * @module
 */
import { isBcosError, withoutBidi } from '@bcos-ts/common/internal'
import type { Cause as Fields } from '@bcos-ts/service/internal'
import { type Refusal, refusalOf } from '../../state/causes.ts'
import { useIsNodeSilent } from '../../state/freshness.ts'
import { useText } from '../../state/language.ts'
import { useHasRole } from '../../state/role.tsx'
import { COMMAND_USER } from '../../state/session.ts'
import { codeText } from '../../texts/code-causes.ts'
import { Loading } from '../layout.tsx'
import { causeText, namesCommand } from './cause-text.ts'
import { useWords } from './words.ts'

/** Shows the cause of a refusal. `fallback` is the text for a cause that no page knows. */
export function Cause(props: Refusal & { readonly fallback?: string }) {
  const words = useWords()
  const { b, user, language } = words
  const isAdministrator = useHasRole('administrator')
  const translation = causeText(words, props)
  const { code, fallback = codeText(code, language) } = props
  // The message of a refusal for operators is what an administrator needs, so it stays at hand.
  if (translation !== undefined && !/forOperator$/i.test(props.reason ?? ''))
    return <p class="cause">{translation.replaceAll(COMMAND_USER, user)}</p>
  const message = withoutBidi(props.message)
  const isReadable = language === 'en' && !namesCommand(message)
  return (
    <div class="cause">
      <p>{isReadable ? `${fallback} (${message})` : (translation ?? fallback)}</p>
      {!isReadable && isAdministrator && (
        <details>
          <summary>{b('technicalCause')}</summary>
          <p lang="en">{message}</p>
        </details>
      )}
    </div>
  )
}

/** Shows why the service has not answered, or that its answer is loading. */
export function Waiting({ error, isQuiet = false }: Parameters<typeof Loading>[0]) {
  const t = useText()
  // That the node is silent is not repeated here: the frame around the page says it once.
  if (useIsNodeSilent() && isBcosError(error, 'SERVICE_UNAVAILABLE'))
    return isQuiet ? null : <p class="empty">{t('notKnownNow')}</p>
  if (error === undefined) return <Loading {...{ error, isQuiet }} />
  return (
    <div class="notice bad" role="alert">
      <Cause {...refusalOf(error)} />
    </div>
  )
}

/** What a payer must know about the auditor of an asset. It is shown even if no page knows its words. */
export function AuditorNotice({
  text,
  cause,
}: {
  readonly text: string | undefined
  readonly cause?: Fields | undefined
}) {
  const words = useWords()
  if (text === undefined) return null
  return <p class="notice warning long">{causeText(words, { ...cause, message: text }) ?? text}</p>
}
