/**
 * Chooses the time for which a leader collects transactions, when the operator has not set one.
 * @module
 */
import type { BlockBudget } from '@bcos-ts/protocol/internal/ports'

/**
 * Each pending transaction adds this much to the leader's wait. Few pending transactions show a quiet group, in which waiting would not
 * fill the block.
 */
export const TRANSACTION_MS = 25
/**
 * Shortest average time between partly filled blocks. Each block costs all nodes time, and brings pending transactions closer to their
 * block limit.
 */
export const SUSTAINED_MS = 150
/** After a quiet period, blocks may be this far ahead of that average: 230 blocks. So 500 blocks take at least 40 seconds. */
const BURST_MS = 230 * SUSTAINED_MS
/** How long a leader waits after the first pending transaction, so that others that were sent with it can arrive. */
const BATCH_MS = 3

/** The facts from which a leader chooses its time. */
export interface PaceView {
  readonly nowMs: number
  /** Number of the last block. */
  readonly height: number
  /** Time of the last commit or view change. */
  readonly lastConsensusMs: number
  /** Number of transactions in the pool. */
  readonly pending: number
}

/** When a partly filled block may be closed. */
export interface PacedTimes {
  /** The wait after the last commit. It does not apply after a view change. */
  readonly waitMs: number
  readonly notBeforeMs: number
}

/**
 * Chooses how long a leader collects transactions. Uses only the clock and the pool of this node, so no member can shorten the wait by what
 * it claims.
 */
export class Pace {
  #height = -1
  /** When the next block is due at the sustained rate. */
  #dueMs = -Infinity
  /** When the next block is due without a burst. A busy group keeps to this time, so its blocks are evenly spaced. */
  #busyDueMs = -Infinity
  /** When this node first saw transactions for the next block. */
  #pendingSinceMs: number | undefined

  /** Notes a block. Leaders that take turns must note every block, or their times drift apart. */
  onHeight(height: number, atMs: number): void {
    if (height === this.#height) return
    const stepMs = SUSTAINED_MS * (height - this.#height)
    const latestMs = atMs + SUSTAINED_MS
    this.#dueMs = Math.min(Math.max(this.#dueMs + stepMs, atMs - BURST_MS), latestMs)
    this.#busyDueMs = Math.min(Math.max(this.#busyDueMs + stepMs, atMs), latestMs)
    this.#height = height
    this.#pendingSinceMs = undefined
  }

  timesFor({ nowMs, height, lastConsensusMs, pending }: PaceView): PacedTimes {
    this.onHeight(height, lastConsensusMs)
    this.#pendingSinceMs = pending === 0 ? undefined : (this.#pendingSinceMs ?? nowMs)
    const fillMs = Math.min(TRANSACTION_MS * pending, this.#busyDueMs - lastConsensusMs)
    return {
      waitMs: Math.max(0, this.#dueMs - lastConsensusMs, fillMs),
      notBeforeMs: (this.#pendingSinceMs ?? -Infinity) + BATCH_MS,
    }
  }
}

/**
 * The number of pending transactions that shows how busy a group is. Heavy ones are left out, because a flood of them must not make the
 * others wait.
 */
export function pacedCount(pending: number, budget: BlockBudget | undefined): number {
  return pending === 0 ? 0 : Math.max(1, pending - (budget?.heavyCount() ?? 0))
}
