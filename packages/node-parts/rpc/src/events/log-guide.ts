/**
 * Leads a search for logs through the chain. It asks the index of the group which receipts match, so the search reads
 * whole blocks only where the index cannot tell. Ethereum's methods and the event filters of 2.x both use it.
 * @module
 */
import { InvariantViolation, LruMap } from '@bcos-ts/common/internal'
import type { LogPattern, ReceiptPlace } from '@bcos-ts/protocol/internal'
import type { GroupService } from '@bcos-ts/protocol/ports'

/** Number of latest blocks for which the index is not asked. They are usually in memory, and may not be in the index yet. */
const RECENT_BLOCKS = 3
/** Minimum number of blocks in a useful answer of the index. With fewer, the index is behind or the logs are frequent. */
const USEFUL_BLOCKS = 8
/** Number of blocks that a search reads without the index after an answer that was not useful, before it asks again. */
const UNGUIDED_BLOCKS = 64
/** The cost of reading one receipt from the parts of a block, in receipts of a block that is read whole. */
const PART_COST = 16
/** Maximum number of receipts in the cached answers of the index, for all searches together: about 10 MB. */
const KEPT_RECEIPTS = 65_536

type IndexedGroup = Pick<GroupService, 'chain' | 'locateLogs'>

/** What the index has said about these blocks. */
interface Answer {
  readonly from: number
  readonly to: number
  /** The matching receipts that the search has not passed yet, in reverse order. */
  readonly receipts: ReceiptPlace[]
  readonly weight: number
}

/** The last answer of each search. A node can have thousands of filters, so a search may lose its answer, and asks again. */
const answers = new LruMap<symbol, Answer>(KEPT_RECEIPTS, ({ weight }) => weight)

/** Guides one search for logs through ascending blocks, with the help of the index. */
export class LogGuide {
  readonly #pattern: LogPattern
  readonly #key = Symbol('search')
  /** The last block that the latest answer of the index covers. */
  #knownTo = -1
  #askAt: number

  constructor(pattern: LogPattern) {
    this.#pattern = pattern
    const hasCondition = [pattern.addresses, ...pattern.topics].some(({ size }) => size > 0)
    this.#askAt = hasCondition ? 0 : Infinity
  }

  /** Asks the index about the blocks from `next` on if that is due. Wait for the promise, if there is one. */
  prepare(group: IndexedGroup, next: number, to: number): Promise<void> | undefined {
    // If the cache has evicted this search's answer of the index, the search reads some blocks before it asks again. It therefore makes
    // progress however many other searches compete for the cache.
    if (next <= this.#knownTo && !answers.has(this.#key))
      [this.#knownTo, this.#askAt] = [-1, next + USEFUL_BLOCKS]
    const height = group.chain.height()
    const isDue = next >= this.#askAt && next <= height - RECENT_BLOCKS
    return isDue && group.locateLogs ? this.#ask(group, next, Math.min(to, height)) : undefined
  }

  async #ask(group: IndexedGroup, from: number, to: number): Promise<void> {
    const found = await group.locateLogs?.(this.#pattern, from, to).catch((error: unknown) => {
      // A failure of the index is ignored: the blocks have the same logs, and the status of the index reports its problem.
      if (error instanceof InvariantViolation) throw error
    })
    const last = (this.#knownTo = Math.max(found?.lastBlock ?? -1, from - 1))
    const receipts = found?.receipts.toReversed() ?? []
    answers.set(this.#key, { from, to: last, receipts, weight: receipts.length + 2 })
    const isUseful = last === to || last + 1 - from >= USEFUL_BLOCKS
    this.#askAt = last + 1 + (isUseful ? 0 : UNGUIDED_BLOCKS)
  }

  /** The first block from `next` on that may have a matching log. */
  skip(next: number): number {
    const answer = this.#answerFrom(next)
    return answer === undefined ? next : (answer.receipts.at(-1)?.block ?? answer.to + 1)
  }

  /** The matching receipts of a block. `undefined` when the index has not told them. */
  placesIn(number: number): readonly ReceiptPlace[] | undefined {
    const receipts = this.#answerFrom(number)?.receipts
    return receipts?.slice(receipts.findLastIndex(({ block }) => block > number) + 1).toReversed()
  }

  /** The answer that covers a block, without the receipts before it. */
  #answerFrom(number: number): Answer | undefined {
    const answer = number <= this.#knownTo ? answers.get(this.#key) : undefined
    if (answer === undefined || number < answer.from) return undefined
    while ((answer.receipts.at(-1)?.block ?? Infinity) < number) answer.receipts.pop()
    return answer
  }
}

/**
 * Whether these receipts are cheaper to read one by one than their whole block. `block.count` costs a read, so it is not used for a single
 * receipt.
 */
export function areFew(
  { length }: readonly ReceiptPlace[],
  block: { readonly count: number },
): boolean {
  return length <= 1 || PART_COST * (length - 1) < block.count
}
