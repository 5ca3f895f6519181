import type { ChainIndex, IndexGap, IndexPage, PageFilter } from '@bcos-ts/protocol/ports'

/** Gaps of these kinds concern only the items of their page. */
const OF_ITEMS = new Set(['hidden-amounts', 'negative-balance', 'undecoded'])

/** An index whose lists come as one page. A real page ends after a time, so on a busy machine it can end anywhere. */
export function withAllPages<TIndex extends ChainIndex>(index: TIndex): TIndex {
  return {
    ...index,
    transactions: allPages(index.transactions),
    events: allPages(index.events),
    transfers: allPages(index.transfers),
    balances: allPages(index.balances),
    tokens: allPages(index.tokens),
    contracts: allPages(index.contracts),
    rowChanges: allPages(index.rowChanges),
  }
}

function allPages<T>(query: (filter?: PageFilter) => Promise<IndexPage<T>>) {
  return async (filter: PageFilter = {}): Promise<IndexPage<T>> => {
    const items: T[] = []
    const gaps = new Map<string, IndexGap>()
    let page: IndexPage<T> | undefined
    do {
      page = await query({ ...filter, cursor: page?.next ?? undefined })
      items.push(...page.items)
      for (const gap of page.gaps ?? [])
        gaps.set(OF_ITEMS.has(gap.kind) ? gap.kind : JSON.stringify(gap), gap)
    } while (page.next !== null)
    return { ...page, items, ...(gaps.size > 0 && { gaps: [...gaps.values()] }) }
  }
}
