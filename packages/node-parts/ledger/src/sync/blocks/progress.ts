const LINE_MS = 10_000

/** Progress of synchronisation. */
export interface ProgressLine {
  readonly number: number
  readonly known: number
  /** Download rate since the previous log message. */
  readonly blocksPerSecond: number
  /** Estimated seconds to the end. */
  readonly leftSeconds: number
}

/** Logs the progress of synchronisation at intervals. */
export class SyncProgress {
  #number = 0
  #atMs = 0

  begin(number: number, nowMs: number): void {
    this.#number = number
    this.#atMs = nowMs
  }

  isDue(nowMs: number): boolean {
    return nowMs - this.#atMs >= LINE_MS
  }

  /**
   * Records the current height. Returns the figures for a progress message if one is due, and
   * otherwise `undefined`.
   */
  note(now: {
    readonly number: number
    readonly known: number
    readonly nowMs: number
  }): ProgressLine | undefined {
    const { number, known, nowMs } = now
    if (!this.isDue(nowMs)) return undefined
    const passedMs = nowMs - this.#atMs
    const rate = (1000 * (number - this.#number)) / passedMs
    this.begin(number, nowMs)
    return {
      number,
      known,
      blocksPerSecond: Math.round(10 * rate) / 10,
      leftSeconds: rate > 0 ? Math.round(Math.max(0, known - number) / rate) : 0,
    }
  }
}
