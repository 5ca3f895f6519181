/**
 * Rows by table and key, in two generations like those of `LruMap`. The maps are nested, because a single key of table and key would have
 * to be built and hashed for each read. That would cost a view function that reads many slots a tenth of its time.
 * @module
 */
import type { StoredRow } from '@bcos-ts/protocol/ports'
import { capacityOf } from '../tables/row.ts'

/** The memory of a key or a row, without its text. */
const OVERHEAD_BYTES = 200

type Generation = Map<string, Map<string, readonly StoredRow[]>>

export class CachedRows {
  readonly #generationBytes: number
  #young: Generation = new Map()
  #old: Generation = new Map()
  /** The size of all rows that the young generation has taken, also of those that were deleted again. */
  #bytes = 0

  constructor(bytesMax: number) {
    this.#generationBytes = bytesMax / 2
  }

  get isEmpty(): boolean {
    return this.#young.size === 0 && this.#old.size === 0
  }

  get(table: string, key: string): readonly StoredRow[] | undefined {
    const young = this.#young.get(table)?.get(key)
    if (young !== undefined) return young
    const old = this.#old.get(table)?.get(key)
    if (old !== undefined) this.set(table, key, old)
    return old
  }

  set(table: string, key: string, rows: readonly StoredRow[]): void {
    let bytes = OVERHEAD_BYTES + table.length + key.length
    for (const { fields } of rows) bytes += OVERHEAD_BYTES + capacityOf(fields)
    if (this.#bytes + bytes > this.#generationBytes && this.#bytes > 0) this.#begin(this.#young)
    this.#bytes += bytes
    this.#young.getOrInsertComputed(table, () => new Map()).set(key, rows)
  }

  delete(table: string, key: string): void {
    this.#young.get(table)?.delete(key)
    this.#old.get(table)?.delete(key)
  }

  clear(): void {
    this.#begin(new Map())
  }

  #begin(old: Generation): void {
    this.#old = old
    this.#young = new Map()
    this.#bytes = 0
  }
}
