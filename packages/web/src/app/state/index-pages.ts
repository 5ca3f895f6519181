/**
 * Lists of the index, page by page.
 * @module
 */
import type { IndexGap, IndexPage, PageFilter } from '@bcos-ts/protocol/ports'
import type { Client, TokenDetails } from '@bcos-ts/sdk'
import { Audit, GapList } from '@bcos-ts/sdk/internal/audit'
import { useEffect, useState } from 'preact/hooks'
import { useChain } from './chain.ts'
import { useAnswer } from './use-answer.ts'

const PAGE_ITEMS = 25

export type Query<TFilter, T> = (filter?: TFilter) => Promise<IndexPage<T>>

export interface IndexPages<T> {
  /** `undefined` before the first answer. */
  readonly items: readonly T[] | undefined
  readonly gaps: readonly IndexGap[]
  readonly error: unknown
  /** Whether the page is not full yet, and the search goes on. */
  readonly isSearching: boolean
  /** From 1. */
  readonly number: number
  readonly hasNext: boolean
  readonly move: (step: -1 | 1) => void
}

interface Shown<T> {
  readonly key: string
  readonly items?: readonly T[]
  readonly gaps?: readonly IndexGap[]
  readonly next?: string | null
  readonly error?: unknown
}

/** The first page follows new blocks. The filter must stay the same while the component is shown. */
export function useIndexPages<TFilter extends PageFilter, T>(
  query: Query<TFilter, T>,
  filter: NoInfer<TFilter>,
  size = PAGE_ITEMS,
): IndexPages<T> {
  const { height } = useChain()
  const [cursors, setCursors] = useState<readonly string[]>([])
  const [shown, setShown] = useState<Shown<T>>({ key: '' })
  const [loading, setLoading] = useState({ isBusy: true, height })
  const key = cursors.join()
  // A search is not started again for a new block before it has ended.
  const wantedHeight = cursors.length > 0 || loading.isBusy ? loading.height : height
  useEffect(() => {
    let isCurrent = true
    const isRefresh = shown.key === key && shown.items !== undefined
    const load = async (): Promise<void> => {
      const items: T[] = []
      const gaps = new GapList()
      let cursor = cursors.at(-1)
      do {
        const page = await query({ ...filter, cursor, limit: size - items.length })
        if (!isCurrent) return
        items.push(...page.items)
        gaps.add(page.gaps)
        cursor = page.next ?? undefined
        const isDone = cursor === undefined || items.length >= size
        if (isDone || !isRefresh)
          setShown({ key, items: [...items], gaps: gaps.all, ...(isDone && { next: page.next }) })
      } while (cursor !== undefined && items.length < size)
    }
    setLoading({ isBusy: true, height: wantedHeight })
    void load()
      .catch((error: unknown) => isCurrent && setShown({ key, error }))
      .finally(() => isCurrent && setLoading({ isBusy: false, height: wantedHeight }))
    return () => {
      isCurrent = false
    }
  }, [key, wantedHeight])
  const { items, gaps = [], next, error } = shown
  return {
    items,
    gaps,
    error,
    isSearching: shown.key !== key || (next === undefined && error === undefined),
    number: cursors.length + 1,
    hasNext: typeof next === 'string',
    move: (step) => {
      if (shown.key !== key) return
      setCursors(step < 0 || typeof next !== 'string' ? cursors.slice(0, -1) : [...cursors, next])
    },
  }
}

const audits = new WeakMap<Client, Audit>()

/** Keeps what the tokens of a group say about themselves. */
export function auditOf(client: Client): Audit {
  const audit = audits.get(client) ?? new Audit(client)
  audits.set(client, audit)
  return audit
}

export function useTokenDetails(address: string): TokenDetails | undefined {
  const { client } = useChain()
  const { value } = useAnswer(
    async () => ({ address, ...(await auditOf(client).token(address)) }),
    [client, address],
  )
  return value?.address === address ? value : undefined
}
