/** The size that a request may always collect, so that large requests of other clients cannot make it fail. */
const SMALL_BYTES = 1_048_576

/** Adds to what a request has collected. `false` when it must collect no more. */
export type Collect = (bytes: number) => boolean

/**
 * Limits the total size of the results that unfinished requests have collected. The oldest large request is exempt, so only its own limits
 * apply to it.
 */
export class SharedLimit {
  readonly #bytesMax: number
  /** The large requests in progress, in the order in which they became large. */
  readonly #large = new Set<Collect>()
  #bytes = 0

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  async run<T>(request: (collect: Collect) => Promise<T>): Promise<T> {
    let own = 0
    const collect: Collect = (bytes) => {
      own += bytes
      this.#bytes += bytes
      if (own <= SMALL_BYTES) return true
      const [oldest] = this.#large.add(collect)
      return oldest === collect || this.#bytes <= this.#bytesMax
    }
    try {
      return await request(collect)
    } finally {
      this.#large.delete(collect)
      this.#bytes -= own
    }
  }
}
