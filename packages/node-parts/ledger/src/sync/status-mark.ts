/**
 * Lets bcos-ts nodes recognise each other before they have seen a vote. A node *marks* its status message by deriving
 * the milliseconds of its time from a hash. C++ nodes correct their clocks only by minutes, so a change below a second
 * does not affect them.
 * @module
 */
import { concatBytes, fromHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/protocol'
import type { NodeStatus } from './packet.ts'

const SECOND_MS = 1000
/**
 * A peer counts as a bcos-ts node after this many consecutive statuses whose time has the bcos-ts
 * mark. One is not enough, because one in a thousand times has the mark by chance.
 */
const MARKS_NEEDED = 3

type Hash = Pick<CryptoSuite, 'hash'>

/** Marks a status as coming from bcos-ts, which changes its time by less than a second. */
export function markStatus(status: NodeStatus, suite: Hash): NodeStatus {
  const second = Math.floor(status.timeMs / SECOND_MS)
  return { ...status, timeMs: SECOND_MS * second + markOf(status, second, suite) }
}

/**
 * Counts how many consecutive status messages of one peer carry the mark by which bcos-ts nodes
 * recognise each other.
 */
export class MarkedPeer {
  #marks = 0
  #lastMs = 0

  /**
   * Records a peer's status. Returns whether its last three statuses with different times all
   * carried the mark of a bcos-ts node.
   */
  note(status: NodeStatus, suite: Hash): boolean {
    const { timeMs } = status
    if (timeMs !== this.#lastMs) {
      const second = Math.floor(timeMs / SECOND_MS)
      const isMarked = timeMs % SECOND_MS === markOf(status, second, suite)
      this.#marks = isMarked ? this.#marks + 1 : 0
      this.#lastMs = timeMs
    }
    return this.isMarked
  }

  /** Whether the peer's latest status carried the mark of a bcos-ts node. */
  get hasMark(): boolean {
    return this.#marks > 0
  }

  get isMarked(): boolean {
    return this.#marks >= MARKS_NEEDED
  }
}

function markOf({ number, latestHash }: NodeStatus, second: number, { hash }: Hash): number {
  const bytes = new Uint8Array(16)
  const view = new DataView(bytes.buffer)
  view.setBigUint64(0, BigInt(second))
  view.setBigUint64(8, BigInt(number))
  const digest = hash(concatBytes(bytes, fromHex(latestHash)))
  return new DataView(digest.buffer, digest.byteOffset).getUint32(0) % SECOND_MS
}
