/**
 * Provides the other lanes: threads in a node, none in a browser.
 * @module
 */

/** A segment for several lanes. */
export interface LaneJob {
  /** All data for a lane, packed. See `runLaneJob`. */
  readonly bytes: Uint8Array<ArrayBuffer>
  /** Number of batches. A lane takes one as a unit of work. */
  readonly unitCount: number
}

/** A running job. All lanes, including this one, take units until none is left. */
export interface LaneWork {
  /** The next unit for the caller's own lane; `undefined` when none is left. */
  take(): number | undefined
  /** Waits for the other lanes and returns their packed results. A failed lane returns nothing. */
  finish(): readonly Uint8Array[]
}

/** The other threads that execute batches of a block. The node supplies them. */
export interface LanePool {
  /** Number of other lanes that plans may count on. @default 1 */
  readonly size?: number
  /** Number of other lanes that are ready. It starts up to `wanted`, by default all, so later calls may return more. */
  ready(wanted?: number): number
  /** Starts the job. Synchronous, like execution. */
  begin(job: LaneJob): LaneWork
}
