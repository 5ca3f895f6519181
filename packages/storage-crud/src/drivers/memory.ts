import { type ByteText, compareText } from '@bcos-ts/common/internal'
import type { RowsOfKey, StoredRow, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'
import { BlockGapError, StorageNotOpenError } from '../errors.ts'
import { assertStrings, assertWrites } from '../tables/byte-text.ts'
import { copyRow, ownBatch } from './own-batch.ts'

/** Tables in memory, for tests, examples and simulators. Keeps its data after `stop`. */
export function createMemoryStorage(): TableStorage {
  return new MemoryStorage()
}

class MemoryStorage implements TableStorage {
  readonly #tables = new Map<string, Map<ByteText, readonly StoredRow[]>>()
  /** For each table that was listed: its sorted keys, and the keys that were added since. A sorted list is replaced, never changed. */
  readonly #orders = new Map<string, { sorted: readonly ByteText[]; added: ByteText[] }>()
  #committed: number | undefined
  #isOpen = false

  start(): void {
    this.#isOpen = true
  }

  stop(): void {
    this.#isOpen = false
  }

  select(table: string, key: ByteText): readonly StoredRow[] {
    this.#assertOpen()
    assertStrings(table, key)
    return this.#tables.get(table)?.get(key)?.map(copyRow) ?? []
  }

  async commit(batch: WriteBatch): Promise<void> {
    this.#assertOpen()
    const expected = (this.#committed ?? -1) + 1
    if (batch.blockNumber !== expected) throw new BlockGapError(expected, batch.blockNumber)
    assertWrites(batch.writes)
    for (const { table, key, rows } of ownBatch(batch).writes) {
      const keys = this.#tables.get(table)
      if (keys?.has(key) !== true) this.#orders.get(table)?.added.push(key)
      if (keys === undefined) this.#tables.set(table, new Map([[key, rows]]))
      else keys.set(key, rows)
    }
    this.#committed = batch.blockNumber
  }

  committedBlock(): number | undefined {
    this.#assertOpen()
    return this.#committed
  }

  async *scan(): AsyncIterable<RowsOfKey> {
    this.#assertOpen()
    for (const [table, keys] of this.#tables) {
      for (const [key, rows] of keys) yield { table, key, rows: rows.map(copyRow) }
    }
  }

  async *rowsOf(table: string, from: ByteText): AsyncIterable<RowsOfKey> {
    this.#assertOpen()
    const keys = this.#sortedKeys(table)
    for (let at = countBelow(keys, from); at < keys.length; at++) {
      const key = keys[at]!
      yield { table, key, rows: this.select(table, key) }
    }
  }

  #sortedKeys(table: string): readonly ByteText[] {
    const keys = this.#tables.get(table)
    if (keys === undefined) return []
    const { sorted, added } = this.#orders.get(table) ?? { sorted: [], added: [...keys.keys()] }
    if (added.length === 0) return sorted
    const merged = [...sorted, ...added].toSorted(compareText)
    this.#orders.set(table, { sorted: merged, added: [] })
    return merged
  }

  #assertOpen(): void {
    if (!this.#isOpen) throw new StorageNotOpenError('memory')
  }
}

function countBelow(sorted: readonly ByteText[], key: ByteText): number {
  let [low, high] = [0, sorted.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if (sorted[middle]! < key) low = middle + 1
    else high = middle
  }
  return low
}
