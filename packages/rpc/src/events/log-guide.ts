/**
 * Leads a search for logs through the chain. It asks the index of the group which receipts match, so the search reads
 * whole blocks only where the index cannot tell. Ethereum's methods and the event filters of 2.x both use it.
 * @module
 */
import { InvariantViolation } from '@bcos-ts/common/internal'
import type { LogPattern, ReceiptPlace } from '@bcos-ts/protocol/internal'
import type { GroupService } from '@bcos-ts/protocol/ports'

/** So many of the latest blocks are usually in memory, and may not be in the index yet. */
const RECENT_BLOCKS = 3
/** After an answer for fewer blocks than this, the index is behind or the logs are frequent. */
const USEFUL_BLOCKS = 8
/** The search then reads so many blocks before it asks again. */
const UNGUIDED_BLOCKS = 64
/** One receipt from the parts of a block costs as much as so many of a whole block. */
const PART_COST = 16

type IndexedGroup = Pick<GroupService, 'chain' | 'locateLogs'>

/** One search, whose blocks ascend. */
export class LogGuide {
  readonly #pattern: LogPattern
  /** The blocks of the last answer. */
  #known = { from: 0, to: -1 }
  /** Those that the search has not passed, the next one last. */
  #receipts: ReceiptPlace[] = []
  #askAt: number

  constructor(pattern: LogPattern) {
    this.#pattern = pattern
    const hasCondition = [pattern.addresses, ...pattern.topics].some(({ size }) => size > 0)
    this.#askAt = hasCondition ? 0 : Infinity
  }

  /** Asks the index about the blocks from `next` on if that is due. Wait for the promise, if there is one. */
  prepare(group: IndexedGroup, next: number, to: number): Promise<void> | undefined {
    const height = group.chain.height()
    const isDue = next >= this.#askAt && next <= height - RECENT_BLOCKS
    return isDue && group.locateLogs ? this.#ask(group, next, Math.min(to, height)) : undefined
  }

  async #ask(group: IndexedGroup, from: number, to: number): Promise<void> {
    const found = await group.locateLogs?.(this.#pattern, from, to).catch((error: unknown) => {
      // The blocks have the same logs, and the status of the index reports its problem.
      if (error instanceof InvariantViolation) throw error
    })
    const last = Math.max(found?.lastBlock ?? -1, from - 1)
    this.#known = { from, to: last }
    this.#receipts = found?.receipts.toReversed() ?? []
    const isUseful = last === to || last + 1 - from >= USEFUL_BLOCKS
    this.#askAt = last + 1 + (isUseful ? 0 : UNGUIDED_BLOCKS)
  }

  /** The first block from `next` on that may have a matching log. */
  skip(next: number): number {
    if (!this.#knows(next)) return next
    while ((this.#receipts.at(-1)?.block ?? Infinity) < next) this.#receipts.pop()
    return this.#receipts.at(-1)?.block ?? this.#known.to + 1
  }

  /** The matching receipts of a block. `undefined` when the index has not told them. */
  placesIn(number: number): readonly ReceiptPlace[] | undefined {
    if (!this.#knows(number)) return undefined
    this.skip(number)
    const later = this.#receipts.findLastIndex(({ block }) => block > number)
    return this.#receipts.slice(later + 1).toReversed()
  }

  #knows(number: number): boolean {
    return number >= this.#known.from && number <= this.#known.to
  }
}

/** Whether these receipts are cheaper to read one by one than their whole block. Its `count` costs a read. */
export function areFew(
  { length }: readonly ReceiptPlace[],
  block: { readonly count: number },
): boolean {
  return length <= 1 || PART_COST * (length - 1) < block.count
}
