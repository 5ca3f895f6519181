/** Size of the Bloom filter. With ten million ids, its false-positive rate is 20 %. */
const BITS = 2 ** 25
/** An idle service, or that of a single command, never reads all ids. */
const MISSES_BEFORE_LOAD = 1000
/** Ids are hashes, so these parts of one serve as the hash functions. */
const STARTS = [0, 8, 16]

const bitOf = (id: string, start: number): number =>
  Number.parseInt(id.slice(start, start + 8), 16) % BITS

/**
 * A Bloom filter of the ids in the journal. Each new operation looks for an absent id, and LevelDB compacts the files that such
 * reads pass, at a cost that grows with the journal.
 */
export class IdFilter {
  readonly #readAll: () => AsyncIterable<readonly string[]>
  #bits: Uint8Array | undefined
  #isComplete = false
  #misses = 0

  constructor(readAll: () => AsyncIterable<readonly string[]>) {
    this.#readAll = readAll
  }

  isAbsent(id: string): boolean {
    const bits = this.#bits
    if (bits === undefined || !this.#isComplete) return false
    return STARTS.some((start) => {
      const bit = bitOf(id, start)
      return ((bits[bit >> 3] ?? 0) & (1 << (bit & 7))) === 0
    })
  }

  add(id: string): void {
    const bits = this.#bits
    if (bits === undefined) return
    for (const start of STARTS) {
      const bit = bitOf(id, start)
      bits[bit >> 3] = (bits[bit >> 3] ?? 0) | (1 << (bit & 7))
    }
  }

  /** Resolves when the filter is in use, if this miss has started its load. After a failure it stays unused. */
  async noteMiss(): Promise<void> {
    if (++this.#misses !== MISSES_BEFORE_LOAD) return
    this.#bits = new Uint8Array(BITS / 8)
    for await (const ids of this.#readAll()) for (const id of ids) this.add(id)
    this.#isComplete = true
  }
}
