import { withoutBidi } from '@bcos-ts/common/internal'
import type { Page } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import type { Answer } from '../../state/use-answer.ts'
import { Panel } from '../layout.tsx'
import { CursorPager, type Cursors, useCursors } from '../table.tsx'
import { Cause, Waiting } from './cause.tsx'
import { useWords } from './words.ts'

export function usePaging(limit: number) {
  const paging = useCursors()
  return { ...paging, query: { limit, cursor: paging.cursor } }
}

/** Shows a warning for each gap in an answer of the service. */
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
  readonly paging?: Cursors<string>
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
