/**
 * Chooses the time for which a leader collects transactions, when the operator has not set one.
 * @module
 */

/** Few pending transactions show a quiet group, in which waiting would not fill the block. */
const TRANSACTION_MS = 25
/** Shortest average time between partly filled blocks. Each block costs all nodes time, and transactions their validity. */
const SUSTAINED_MS = 200
/** After a quiet period, blocks may be this far ahead of that average: 300 blocks. */
const BURST_MS = 60_000

/** The facts from which a leader chooses its time. */
export interface PaceView {
  /** Number of the last block. */
  readonly height: number
  /** Time of the last commit or view change. */
  readonly lastConsensusMs: number
  /** Number of transactions in the pool. */
  readonly pending: number
}

/** Uses only the clock and the pool of this node, so no member can shorten the wait by what it claims. */
export class Pace {
  #height = 0
  /** When the next block is due at the sustained rate. */
  #dueMs = -Infinity

  /** Time after the last commit at which a partly filled block may be closed. */
  waitMs({ height, lastConsensusMs, pending }: PaceView): number {
    const dueMs = this.#dueMs + SUSTAINED_MS * (height - this.#height)
    const aheadMs = Math.min(Math.max(dueMs - lastConsensusMs, -BURST_MS), SUSTAINED_MS)
    this.#height = height
    this.#dueMs = lastConsensusMs + aheadMs
    return Math.max(aheadMs, TRANSACTION_MS * pending)
  }
}
