/**
 * The interface to the additional threads (lanes) of parallel execution. A node has worker threads, and a browser has
 * none.
 * @module
 */

/**
 * A range of a block's transactions, encoded so that several threads (lanes) can execute it in
 * parallel.
 */
export interface LaneJob {
  /** The encoded transactions and state that each thread needs. Pass them to `runLaneJob`. */
  readonly bytes: Uint8Array<ArrayBuffer>
  /** Number of batches of transactions in the job. A thread takes one batch at a time. */
  readonly unitCount: number
}

/**
 * A running job of parallel execution. All threads, including the caller's own, take batches of
 * transactions until none is left.
 */
export interface LaneWork {
  /**
   * Returns the index of the next batch of transactions for the caller's own thread to execute, or
   * `undefined` when none is left.
   */
  take(): number | undefined
  /**
   * Waits for the other threads and returns their encoded results. A thread that has failed returns
   * nothing.
   */
  finish(): readonly Uint8Array[]
}

/** The other threads that execute batches of a block. The node supplies them. */
export interface LanePool {
  /**
   * Number of threads, beside the caller's own, that can be expected for parallel execution.
   * @default 1
   */
  readonly size?: number
  /**
   * Starts up to `wanted` other threads, by default all, and returns how many are ready. Later
   * calls may return more.
   */
  ready(wanted?: number): number
  /**
   * Hands transactions to the other threads, which start executing them. Synchronous, like block
   * execution.
   */
  begin(job: LaneJob): LaneWork
}
