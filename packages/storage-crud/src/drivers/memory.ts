import type { ByteText } from '@bcos-ts/common'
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

  #assertOpen(): void {
    if (!this.#isOpen) throw new StorageNotOpenError('memory')
  }
}
