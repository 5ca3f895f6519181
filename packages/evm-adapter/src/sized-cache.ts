interface CacheEntry<TValue> {
  readonly value: TValue
  bytes: number
  /** Whether the entry was used since it was last considered for removal. */
  isRecent: boolean
}

/**
 * A cache with a limit in bytes that drops entries without recent use. Reading an entry only sets a flag, so it costs
 * no more than in a plain map. Flagged entries get a second chance when memory is needed.
 */
export class SizedCache<TKey, TValue> {
  readonly #held = new Map<TKey, CacheEntry<TValue>>()
  readonly #bytesMax: number
  #bytes = 0

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  get bytes(): number {
    return this.#bytes
  }

  get(key: TKey): TValue | undefined {
    const held = this.#held.get(key)
    if (held === undefined) return undefined
    held.isRecent = true
    return held.value
  }

  /** Stores a value, whose current memory size is `bytes`. Values larger than the cache are not stored. */
  set(key: TKey, value: TValue, bytes: number): void {
    const held = this.#held.get(key)
    if (held?.value === value && bytes <= this.#bytesMax) {
      this.#bytes += bytes - held.bytes
      held.bytes = bytes
    } else {
      this.#remove(key)
      if (bytes > this.#bytesMax) return
      this.#held.set(key, { value, bytes, isRecent: false })
      this.#bytes += bytes
    }
    if (this.#bytes > this.#bytesMax) this.#makeRoom()
  }

  #makeRoom(): void {
    for (const [oldest, held] of this.#held) {
      if (this.#bytes <= this.#bytesMax) return
      this.#held.delete(oldest)
      if (held.isRecent) this.#held.set(oldest, { ...held, isRecent: false })
      else this.#bytes -= held.bytes
    }
  }

  #remove(key: TKey): void {
    const held = this.#held.get(key)
    if (held === undefined) return
    this.#held.delete(key)
    this.#bytes -= held.bytes
  }
}
