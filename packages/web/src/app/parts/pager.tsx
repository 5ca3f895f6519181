/**
 * The pages of lists: the buttons, and where a list stands.
 * @module
 */
import { useState } from 'preact/hooks'
import { useText } from '../state/language.ts'
import { Pager } from './table.tsx'

/** Shows a list that is in memory a page at a time. `first` is the position of the first shown item. */
export function usePages<T>(label: string, items: readonly T[], size: number) {
  const t = useText()
  const [first, setFirst] = useState(0)
  const to = Math.min(first + size, items.length)
  const pager = (
    <Pager
      label={label}
      hasPrevious={first > 0}
      hasNext={to < items.length}
      onMove={(step) => setFirst(first + step * size)}
      text={t('range', { from: first + 1, to, all: items.length })}
    />
  )
  return { shown: items.slice(first, to), first, pager }
}

/** The place in a list whose pages name where the next one starts. */
export interface Cursors<T> {
  /** Where the shown page starts; `undefined` for the first page. */
  readonly cursor: T | undefined
  /** Those of all pages up to the shown one, for the way back. */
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
