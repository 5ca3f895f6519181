/**
 * Leads a search for logs through the chain. It asks the index of the group which receipts match, so the search reads
 * whole blocks only where the index cannot tell. Ethereum's methods and the event filters of 2.x both use it.
 * @module
 */
import { InvariantViolation } from '@bcos-ts/common/internal'
import type { LogPattern } from '@bcos-ts/protocol/internal'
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
  /** Pairs of a block and a position, without those that the search has passed. */
  #receipts: Uint32Array = new Uint32Array()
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
    this.#receipts = found?.receipts ?? new Uint32Array()
    const isUseful = last === to || last + 1 - from >= USEFUL_BLOCKS
    this.#askAt = last + 1 + (isUseful ? 0 : UNGUIDED_BLOCKS)
  }

  /** The first block from `next` on that may have a matching log. */
  skip(next: number): number {
    if (!this.#knows(next)) return next
    let passed = 0
    while ((this.#receipts[passed] ?? Infinity) < next) passed += 2
    if (passed > 0) this.#receipts = this.#receipts.subarray(passed)
    return this.#receipts[0] ?? this.#known.to + 1
  }

  /** The positions of the matching receipts of a block. `undefined` when the index has not told them. */
  positionsIn(number: number): readonly number[] | undefined {
    if (!this.#knows(number)) return undefined
    this.skip(number)
    const positions = []
    for (let at = 0; this.#receipts[at] === number; at += 2) positions.push(this.#receipts[at + 1]!)
    return positions
  }

  #knows(number: number): boolean {
    return number >= this.#known.from && number <= this.#known.to
  }
}

/** Whether these receipts are cheaper to read one by one than their whole block of `count` transactions. */
export function areFew(positions: readonly number[], count: number): boolean {
  return PART_COST * (positions.length - 1) < count
}
