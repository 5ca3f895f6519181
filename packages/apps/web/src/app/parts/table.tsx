import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { useText } from '../state/language.ts'
import { Button } from './buttons.tsx'

export interface Column {
  readonly title: string
  /** The style of the column. `number`: aligned to the right. `minor`: hidden on narrow screens. `action`: buttons, whose title is not shown. */
  readonly kind?: 'number' | 'minor' | 'minor number' | 'action' | undefined
}

export interface Row {
  readonly key: string | number
  /** The content of the row for each column. A column is left out if all its cells are `false`. */
  readonly cells: readonly ComponentChildren[]
}

function isWide(columns: readonly Column[]): boolean {
  const shown = columns.filter(({ kind }) => kind?.startsWith('minor') !== true)
  return shown.length > 4 || shown.filter(({ kind }) => kind !== 'number').length > 2
}

/** A table with a name for screen readers. It scrolls sideways by itself, also with the keyboard. */
export function Table(props: {
  readonly label: string
  readonly columns: readonly Column[]
  readonly rows: readonly Row[]
  readonly empty?: string
  /** Whether each row is a card on a phone. Default: if its columns would not fit. */
  readonly hasCards?: boolean
}) {
  const t = useText()
  const { label, columns, rows, empty = t('nothingHere') } = props
  const { hasCards = isWide(columns) } = props
  if (rows.length === 0) return <p class="empty">{empty}</p>
  const isUsed = columns.map((_, at) => rows.some(({ cells }) => cells[at] !== false))
  return (
    <div class={hasCards ? 'scroll cards' : 'scroll'} role="group" aria-label={label} tabIndex={0}>
      <table>
        <caption class="hidden">{label}</caption>
        <thead>
          <tr>
            {columns.map(
              ({ title, kind }, index) =>
                isUsed[index] && (
                  <th key={title} scope="col" class={kind}>
                    {kind === 'action' ? <span class="hidden">{title}</span> : title}
                  </th>
                ),
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ key, cells }) => (
            <tr key={key}>
              {cells.map(
                (cell, index) =>
                  isUsed[index] && (
                    <td key={index} class={columns[index]?.kind} data-title={columns[index]?.title}>
                      {cell}
                    </td>
                  ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

export type ItemColumn<T> = readonly [
  title: string,
  cellOf: (item: T) => ComponentChildren,
  kind?: Column['kind'],
]

/** A table with a row for each item, in which each column says what it shows of one. By default, a row has its position as its key. */
export function ItemTable<T>(
  props: Omit<Parameters<typeof Table>[0], 'columns' | 'rows'> & {
    readonly items: readonly T[]
    readonly keyOf?: (item: T, at: number) => Row['key']
    readonly columns: readonly ItemColumn<NoInfer<T>>[]
  },
) {
  const { items, keyOf = (_, at) => at, columns, ...others } = props
  const rows = items.map((item, at) => ({
    key: keyOf(item, at),
    cells: columns.map(([, cellOf]) => cellOf(item)),
  }))
  return (
    <Table {...others} columns={columns.map(([title, , kind]) => ({ title, kind }))} rows={rows} />
  )
}

/** Buttons for the pages of a list. `onEnd` moves to the first or the last page, if the list can do that. */
export function Pager(props: {
  readonly label: string
  readonly hasPrevious: boolean
  readonly hasNext: boolean
  readonly onMove: (step: -1 | 1) => void
  readonly onEnd?: ((end: 'first' | 'last') => void) | undefined
  readonly text: string
}) {
  const t = useText()
  const { label, hasPrevious, hasNext, onMove, onEnd, text } = props
  if (!hasPrevious && !hasNext) return null
  const end = (name: 'first' | 'last', isPossible: boolean) =>
    onEnd !== undefined && (
      <Button
        text={name === 'first' ? '⇤' : '⇥'}
        disabled={!isPossible}
        aria-label={name === 'first' ? t('firstPage') : t('lastPage')}
        onClick={() => onEnd(name)}
      />
    )
  return (
    <nav class="pager" aria-label={label}>
      {end('first', hasPrevious)}
      <button type="button" disabled={!hasPrevious} onClick={() => onMove(-1)}>
        ← {t('previous')}
      </button>
      <span role="status">{text}</span>
      <button type="button" disabled={!hasNext} onClick={() => onMove(1)}>
        {t('next')} →
      </button>
      {end('last', hasNext)}
    </nav>
  )
}

/** Shows a list that is in memory a page at a time. `first` is the position of the first shown item. The list may shrink. */
export function usePages<T>(label: string, items: readonly T[], size: number, hasEnds = false) {
  const t = useText()
  const [wanted, setFirst] = useState(0)
  const last = Math.max(0, Math.floor((items.length - 1) / size) * size)
  const first = Math.min(wanted, last)
  const to = Math.min(first + size, items.length)
  const pager = (
    <Pager
      label={label}
      hasPrevious={first > 0}
      hasNext={to < items.length}
      onMove={(step) => setFirst(first + step * size)}
      onEnd={hasEnds ? (end) => setFirst(end === 'first' ? 0 : last) : undefined}
      text={t('range', { from: first + 1, to, all: items.length })}
    />
  )
  return { shown: items.slice(first, to), first, pager }
}

/** The place in a list whose pages name where the next one starts. */
export interface Cursors<T> {
  /** Where the shown page starts; `undefined` for the first page. */
  readonly cursor: T | undefined
  /** The cursors of all pages up to the shown one, for the way back. */
  readonly cursors: readonly T[]
  readonly setCursors: (cursors: readonly T[]) => void
}

export function useCursors<T = string>(): Cursors<T> {
  const [cursors, setCursors] = useState<readonly T[]>([])
  return { cursor: cursors.at(-1), cursors, setCursors }
}

export function CursorPager<T>(props: {
  readonly label: string
  readonly paging: Cursors<T>
  readonly next: T | null | undefined
}) {
  const t = useText()
  const { label, paging, next = null } = props
  const { cursors, setCursors } = paging
  const move = (step: -1 | 1): void => {
    if (step < 0) setCursors(cursors.slice(0, -1))
    else if (next !== null && !cursors.includes(next)) setCursors([...cursors, next])
  }
  return (
    <Pager
      label={label}
      hasPrevious={cursors.length > 0}
      hasNext={next !== null}
      onMove={move}
      text={t('pageNumber', { n: cursors.length + 1 })}
    />
  )
}
