/**
 * Provides the other lanes: threads in a node, none in a browser.
 * @module
 */

/** A segment for several lanes. */
export interface LaneJob {
  /** All data for a lane, packed. See `runLaneJob`. */
  readonly bytes: Uint8Array<ArrayBuffer>
  readonly unitCount: number
}

/** A running job. All lanes, including this one, take units until none is left. */
export interface LaneWork {
  /** The next unit for the caller's own lane; `undefined` when none is left. */
  take(): number | undefined
  /** Waits for the other lanes and returns their packed results. A failed lane returns nothing. */
  finish(): readonly Uint8Array[]
}

/** The other threads that execute shares of a block. The node supplies them. */
export interface LanePool {
  /** Number of other lanes that are ready. The first call starts them, so later calls may return more. */
  ready(): number
  /** Starts the job. Synchronous, like execution. */
  begin(job: LaneJob): LaneWork
}
