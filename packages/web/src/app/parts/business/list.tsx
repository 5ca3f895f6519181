import { withoutBidi } from '@bcos-ts/common/internal'
import type { Page } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { useText } from '../../state/language.ts'
import type { Answer } from '../../state/use-answer.ts'
import { Panel } from '../layout.tsx'
import { Pager } from '../table.tsx'
import { Cause, Waiting } from './cause.tsx'
import { useWords } from './words.ts'

interface Paging {
  readonly query: { readonly limit: number; readonly cursor: string | undefined }
  readonly cursors: readonly string[]
  readonly setCursors: (cursors: readonly string[]) => void
}

export function usePaging(limit: number): Paging {
  const [cursors, setCursors] = useState<readonly string[]>([])
  return { query: { limit, cursor: cursors.at(-1) }, cursors, setCursors }
}

export function CursorPager(props: {
  readonly label: string
  readonly paging: Paging
  readonly next: string | undefined
}) {
  const t = useText()
  const {
    label,
    paging: { cursors, setCursors },
    next,
  } = props
  const move = (step: -1 | 1): void => {
    if (step < 0) setCursors(cursors.slice(0, -1))
    else if (next !== undefined && !cursors.includes(next)) setCursors([...cursors, next])
  }
  return (
    <Pager
      label={label}
      hasPrevious={cursors.length > 0}
      hasNext={next !== undefined}
      onMove={move}
      text={t('pageNumber', { n: cursors.length + 1 })}
    />
  )
}

/** What an answer of the service may lack. */
export function Gaps({ gaps = [], gapCauses }: Pick<Page<never>, 'gaps' | 'gapCauses'>) {
  const { b } = useWords()
  return (
    <>
      {gaps.map((gap) => (
        <div key={gap} class="notice warning">
          <Cause {...gapCauses?.[gap]} message={gap} fallback={b('gap')} />
        </div>
      ))}
    </>
  )
}

/** A text that somebody has typed. It cannot change the direction of its own characters, or of those around it. */
export function UserText({ text }: { readonly text: string | undefined }) {
  return text === undefined ? null : <bdi class="long">{withoutBidi(text)}</bdi>
}

/** A list of the service in a panel. Without `empty`, an empty list is left out. */
export function ListPanel<T>(props: {
  readonly title: string
  readonly answer: Pick<Answer<Page<T>>, 'value' | 'error' | 'isLoading'>
  readonly actions?: ComponentChildren
  readonly paging?: Paging
  readonly empty?: string
  readonly class?: string
  readonly row: (item: T) => ComponentChildren
}) {
  const { title, answer, paging, empty, row } = props
  const { items = [], gaps, gapCauses, next } = answer.value ?? {}
  const { cursors = [] } = paging ?? {}
  const isEmpty = items.length + cursors.length === 0 && next === undefined
  if (empty === undefined && isEmpty && answer.error === undefined) return null
  return (
    <Panel title={title} actions={props.actions}>
      <Waiting error={answer.error} isQuiet={answer.value !== undefined} />
      <Gaps {...{ gaps, gapCauses }} />
      {items.length > 0 && <ul class={props.class ?? 'items'}>{items.map(row)}</ul>}
      {answer.value !== undefined && isEmpty && <p class="empty">{empty}</p>}
      {paging !== undefined && <CursorPager label={title} {...{ paging, next }} />}
    </Panel>
  )
}

/** One entry: a sentence, details below it, and buttons or a state beside it. */
export function Item(props: {
  readonly text: ComponentChildren
  readonly details?: ComponentChildren
  readonly children?: ComponentChildren
}) {
  return (
    <li>
      <div>
        <div>{props.text}</div>
        <div class="details">{props.details}</div>
      </div>
      <div class="list">{props.children}</div>
    </li>
  )
}
