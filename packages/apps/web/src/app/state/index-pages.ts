/**
 * Lists of the index, page by page.
 * @module
 */
import type { IndexGap, IndexPage, PageFilter } from '@bcos-ts/protocol/ports'
import type { Client } from '@bcos-ts/sdk'
import { Audit, GapList } from '@bcos-ts/sdk/internal/audit'
import { useEffect, useMemo, useState } from 'preact/hooks'
import { useChain } from './chain.ts'
import { useAnswer } from './use-answer.ts'

const PAGE_ITEMS = 25

export type Query<TFilter, T> = (filter?: TFilter) => Promise<IndexPage<T>>

export interface IndexPages<T> {
  /** The items of the shown page; `undefined` before the first answer. */
  readonly items: readonly T[] | undefined
  readonly gaps: readonly IndexGap[]
  readonly error: unknown
  /** Whether the page is not full yet, and the search goes on. */
  readonly isSearching: boolean
  /** The number of the shown page, from 1. */
  readonly number: number
  readonly hasNext: boolean
  readonly move: (step: -1 | 1) => void
}

interface Found<T> {
  readonly items: readonly T[]
  readonly gaps: readonly IndexGap[]
  /** The cursor of the next page; `null` at the end of the list, and absent while the search goes on. */
  readonly next?: string | null
}

/** Reads a list of the index page by page. The first page follows new blocks. The filter must stay the same while the component is shown. */
export function useIndexPages<TFilter extends PageFilter, T>(
  query: Query<TFilter, T>,
  filter: NoInfer<TFilter>,
  size = PAGE_ITEMS,
): IndexPages<T> {
  const { height } = useChain()
  const [cursors, setCursors] = useState<readonly string[]>([])
  const [, setTurn] = useState(0)
  const search = useMemo<{ isOver: boolean; soFar?: Found<T> }>(
    () => ({ isOver: false }),
    [cursors],
  )
  useEffect(() => () => void (search.isOver = true), [search])
  const load = async (): Promise<Found<T>> => {
    const items: T[] = []
    const gaps = new GapList()
    for (let cursor = cursors.at(-1); ;) {
      const page = await query({ ...filter, cursor, limit: size - items.length })
      items.push(...page.items)
      gaps.add(page.gaps)
      if (page.next === null || items.length >= size || search.isOver)
        return { items, gaps: gaps.all, next: page.next }
      cursor = page.next
      search.soFar = { items: [...items], gaps: gaps.all }
      setTurn((before) => before + 1)
    }
  }
  const { value, error } = useAnswer(load, [search], [cursors.length === 0 && height])
  const { items, gaps = [], next } = value ?? search.soFar ?? {}
  return {
    items,
    gaps,
    error,
    isSearching: value === undefined && error === undefined,
    number: cursors.length + 1,
    hasNext: typeof next === 'string',
    move: (step) => {
      if (step < 0) setCursors(cursors.slice(0, -1))
      else if (typeof next === 'string') setCursors([...cursors, next])
    },
  }
}

const audits = new WeakMap<Client, Audit>()

/** The one `Audit` of a client, which keeps what the tokens of its group say about themselves. */
export function auditOf(client: Client): Audit {
  const audit = audits.get(client) ?? new Audit(client)
  audits.set(client, audit)
  return audit
}

export function useTokenDetails(address: string) {
  const { client } = useChain()
  return useAnswer(() => auditOf(client).token(address), [client, address]).value
}
