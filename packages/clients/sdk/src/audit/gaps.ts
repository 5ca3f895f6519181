import type { IndexGap } from '@bcos-ts/protocol/ports'

/** What the pages of a list lack together. */
export class GapList {
  readonly #gaps = new Map<string, IndexGap>()

  /** Adds the gaps of a page. Each page repeats the gaps of its period. Gaps that concern only the page's own items are joined by kind. */
  add(gaps: readonly IndexGap[] = []): void {
    for (const gap of gaps) {
      const { kind, fromBlock, toBlock, transactionHash } = gap
      const key = OF_ITEMS.has(kind) ? kind : `${kind} ${fromBlock} ${transactionHash}`
      const known = this.#gaps.get(key) ?? gap
      this.#gaps.set(key, {
        ...gap,
        fromBlock: Math.min(known.fromBlock, fromBlock),
        toBlock: Math.max(known.toBlock, toBlock),
      })
    }
  }

  get all(): readonly IndexGap[] {
    return [...this.#gaps.values()]
  }

  /** One line for each gap. */
  get lines(): readonly string[] {
    return this.all.map(({ fromBlock, toBlock, transactionHash, reason }) => {
      const blocks =
        fromBlock === toBlock ? `block ${toBlock}` : `blocks ${fromBlock} to ${toBlock}`
      const transaction = transactionHash === undefined ? '' : `, transaction ${transactionHash}`
      return `INCOMPLETE in ${blocks}${transaction}: ${reason}`
    })
  }
}

const OF_ITEMS: ReadonlySet<string> = new Set([
  'hidden-amounts',
  'negative-balance',
  'undecoded',
  'behind',
])
