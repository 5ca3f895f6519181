/**
 * A restore can abandon blocks, and later blocks then get their numbers. These checks keep a subscription on one chain.
 * @module
 */
import { AbandonedBlockError } from '../errors.ts'
import { type EventPosition, shortHash } from './position.ts'
import type { SharedBlock, SharedReads } from './shared-reads.ts'

/** The number of blocks whose hashes a trail keeps. A node that is further behind makes a subscription read again from its last event. */
const TRAIL_BLOCKS = 1000

/** Whether the node has the block of a position. False while the node is behind it. Throws `SDK_ABANDONED_BLOCK` when it has another block there. */
export async function hasReached(
  reads: SharedReads,
  { blockNumber, blockHash }: EventPosition,
): Promise<boolean> {
  if (blockHash === undefined) return true
  if ((await reads.height()) < blockNumber) return false
  if (shortHash(await reads.hash(blockNumber)) === shortHash(blockHash)) return true
  throw new AbandonedBlockError(blockNumber)
}

/** The hashes of the latest blocks that a subscription has read, with or without events. */
export class Trail {
  readonly #hashes = new Map<number, string>()
  #last = -1

  add(number: number, hash: string): void {
    this.#hashes.set(number, hash)
    this.#hashes.delete(number - TRAIL_BLOCKS)
    this.#last = number
  }

  /**
   * Whether the node's block before `number` is still the one that the subscription has read. Nothing else reveals a restore between two
   * requests.
   */
  async continuesWith(block: SharedBlock, number: number): Promise<boolean> {
    const hash = this.#hashes.get(number - 1)
    return hash === undefined || hash === (await block.previousHash())
  }

  /**
   * The next block to read, if the node's chain agrees with the trail up to `height` or the trail's end. Otherwise the trail is cleared,
   * and the result is `undefined`.
   */
  async next(reads: SharedReads, height: number): Promise<number | undefined> {
    const number = Math.min(height, this.#last)
    const hash = this.#hashes.get(number)
    const isShared = hash !== undefined && hash === (await reads.hash(number))
    if (!isShared) this.#hashes.clear()
    return isShared ? number + 1 : undefined
  }
}
