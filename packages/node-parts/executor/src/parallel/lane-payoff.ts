/**
 * Parallel execution pays off if it takes at most this fraction of the serial time. A slower run means that the other
 * cores are busy.
 */
export const PAYS_BELOW = 0.85
/** Every n-th block that could run in parallel runs serially, to keep the measured serial cost up to date. */
const SAMPLED = 16
/**
 * Number of blocks that run serially after parallel execution has not paid off. The number starts low, because the
 * serial cost may be outdated, and doubles every time.
 */
const REST_FIRST = 2
const REST_MAX = 4096

/**
 * Decides from measured times whether parallel execution currently pays off. A plan assumes idle cores, but when
 * several nodes share a machine, more threads only add work.
 */
export class LanePayoff {
  #resting = 0
  #rest = REST_FIRST
  #tries = 0

  /**
   * Whether to execute the next block in parallel. Call this once per block, because it counts the
   * blocks.
   */
  mayTry(): boolean {
    if (this.#resting > 0) {
      this.#resting -= 1
      return false
    }
    this.#tries += 1
    return this.#tries % SAMPLED !== 0
  }

  /** Records the result of a parallel block: its expected serial time and its actual time, in any unit. */
  note(serial: number, took: number): void {
    if (took <= PAYS_BELOW * serial) {
      this.#rest = REST_FIRST
      return
    }
    this.#resting = this.#rest
    this.#rest = Math.min(2 * this.#rest, REST_MAX)
  }
}
