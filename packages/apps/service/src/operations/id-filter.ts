/** Size of the Bloom filter. With ten million ids, its false-positive rate is 20 %. */
const BITS = 2 ** 25
/**
 * The Bloom filter is loaded only after this many lookups of unknown operation ids, so that an idle service or a single
 * command never has to read all ids.
 */
const MISSES_BEFORE_LOAD = 1000
/**
 * Offsets into an operation id. Ids are hashes already, so the parts at these offsets serve as the Bloom filter's hash
 * functions.
 */
const STARTS = [0, 8, 16]

const bitOf = (id: string, start: number): number =>
  Number.parseInt(id.slice(start, start + 8), 16) % BITS

/**
 * A Bloom filter of the operation ids in the journal. Each new operation first looks up its id, which is not there yet.
 * Many such misses make LevelDB compact its files, at a cost that grows with the journal. The filter answers them from
 * memory.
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

  /** Counts a lookup of an absent id, and loads the filter after enough of them. If loading fails, the filter stays unused. */
  async noteMiss(): Promise<void> {
    if (++this.#misses !== MISSES_BEFORE_LOAD) return
    this.#bits = new Uint8Array(BITS / 8)
    for await (const ids of this.#readAll()) for (const id of ids) this.add(id)
    this.#isComplete = true
  }
}
