import type { ByteText } from '@bcos-ts/common'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import { placeOf } from '../drivers/place.ts'

/** The rows of a key, and their approximate memory. */
export interface CacheEntry {
  readonly rows: readonly StoredRow[]
  readonly bytes: number
}

/** The keys with many rows that were used last. They have a share of their own, so that they displace no short rows. */
export class LongLists {
  readonly #bytesMax: number
  /** The cached lists, the least recently used one first. */
  readonly #entries = new Map<ByteText, CacheEntry>()
  #bytes = 0

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  get(table: string, key: ByteText): CacheEntry | undefined {
    const entry = this.remove(table, key)
    if (entry !== undefined) this.add(table, key, entry)
    return entry
  }

  /** Adds the rows of a key, which must not be in the cache yet. */
  add(table: string, key: ByteText, entry: CacheEntry): void {
    if (entry.bytes > this.#bytesMax) return
    this.#entries.set(placeOf(table, key), entry)
    this.#bytes += entry.bytes
    for (const [place, { bytes }] of this.#entries) {
      if (this.#bytes <= this.#bytesMax) return
      this.#entries.delete(place)
      this.#bytes -= bytes
    }
  }

  remove(table: string, key: ByteText): CacheEntry | undefined {
    if (this.#entries.size === 0) return undefined
    const place = placeOf(table, key)
    const entry = this.#entries.get(place)
    this.#entries.delete(place)
    this.#bytes -= entry?.bytes ?? 0
    return entry
  }

  clear(): void {
    this.#entries.clear()
    this.#bytes = 0
  }
}
