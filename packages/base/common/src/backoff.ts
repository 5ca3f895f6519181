/** The shortest and the longest pause of a {@link Backoff}. */
interface BackoffLimits {
  readonly firstMs: number
  readonly maxMs: number
}

/** Exponential backoff: each pause between two attempts is twice as long as the previous one, up to a maximum. */
export class Backoff {
  readonly #limits: BackoffLimits
  #pauseMs: number

  constructor(limits: BackoffLimits) {
    this.#limits = limits
    this.#pauseMs = limits.firstMs
  }

  /** Returns the pause before the next attempt, and doubles the pause after that attempt. */
  next(): number {
    const pauseMs = this.#pauseMs
    this.#pauseMs = Math.min(2 * pauseMs, this.#limits.maxMs)
    return pauseMs
  }

  /** Returns to the shortest pause, usually after a success. */
  reset(): void {
    this.#pauseMs = this.#limits.firstMs
  }
}
