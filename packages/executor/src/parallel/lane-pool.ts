/**
 * The interface to the additional threads (lanes) of parallel execution. A node has worker threads, and a browser has
 * none.
 * @module
 */

/** A segment of a block, encoded for execution by several lanes. */
export interface LaneJob {
  /** All data for a lane, packed. See `runLaneJob`. */
  readonly bytes: Uint8Array<ArrayBuffer>
  /** Number of batches. A lane takes one as a unit of work. */
  readonly unitCount: number
}

/** A running job. All lanes, including the caller's own thread, take batches until none is left. */
export interface LaneWork {
  /** Claims the next batch for the caller's own thread; `undefined` when none is left. */
  take(): number | undefined
  /** Waits for the other lanes and returns their packed results. A failed lane returns nothing. */
  finish(): readonly Uint8Array[]
}

/** The other threads that execute batches of a block. The node supplies them. */
export interface LanePool {
  /** Number of other lanes that plans may count on. @default 1 */
  readonly size?: number
  /** Starts up to `wanted` other lanes, by default all, and returns how many are ready. Later calls may return more. */
  ready(wanted?: number): number
  /** Hands a job to the other lanes. Synchronous, like block execution. */
  begin(job: LaneJob): LaneWork
}
