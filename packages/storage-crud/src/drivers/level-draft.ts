/**
 * Fills an embedded database from another program's rows, in several sittings and without an object for each row.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { ByteWrite, RowsOfKey, StoreCipher, StoredRow } from '@bcos-ts/protocol/ports'
import { createLevelByteStore } from '../bytes/level-store.ts'
import { ByteTables } from './byte-tables.ts'
import { withLayers } from './layers.ts'
import { COMMITTED_KEY, placeBytes, writeCommitted } from './places.ts'
import { type RawRow, RowEncoder } from './row-codec.ts'
import { RowWriter } from './rows-at.ts'

/** An embedded database that has no block until it is finished. `createLevelStorage` refuses it before, and opens it afterwards. */
export interface LevelDraft {
  start(): Promise<void>
  stop(): Promise<void>
  /** Writes a batch durably and atomically. It replaces the rows of its keys. */
  write(batch: DraftBatch): Promise<void>
  /** Whether the draft has a key. For the key of a block, the block's file is not read. */
  has(table: string, key: ByteText): boolean
  select(table: string, key: ByteText): readonly StoredRow[]
  scan(): AsyncIterable<RowsOfKey>
  /** Makes the rows the state after this block. */
  finish(blockNumber: number): Promise<void>
}

/** Opens or creates a draft when it is started. */
export function createLevelDraft(path: string, cipher?: StoreCipher): LevelDraft {
  const level = createLevelByteStore({ path, cacheBytes: 8_388_608 })
  const store = withLayers(level, { path, cipher })
  const tables = new ByteTables(store)
  return {
    start: () => tables.start(),
    stop: () => tables.stop(),
    write: (batch) => store.write(batch.writes()),
    has: (table, key) => {
      const place = placeBytes(table, key)
      return level.get(cipher?.hide(place) ?? place) !== undefined
    },
    select: (table, key) => tables.select(table, key),
    scan: () => tables.scan(),
    finish: (block) => store.write([{ key: COMMITTED_KEY, value: writeCommitted(block) }]),
  }
}

/** The encoded rows of one write to a draft. It can be used again after that write has ended. */
export class DraftBatch {
  #table = ''
  #prefix = placeBytes('', '')
  /** Keys and values, one after the other. */
  readonly #encoder = new RowEncoder()
  readonly #writer = new RowWriter({ get: () => undefined }, 0)
  /** For each entry: the start of its key, the start of its value, and its end. */
  #blocks: number[] = []
  #others: number[] = []

  /** Number of entries. */
  get keys(): number {
    return (this.#blocks.length + this.#others.length) / 3
  }

  get bytes(): number {
    return this.#encoder.length
  }

  clear(): void {
    this.#encoder.clear()
    this.#blocks = []
    this.#others = []
  }

  add(one: RowsOfKey): void {
    for (const { key, value } of this.#writer.write(placeBytes(one.table, one.key), one)) {
      const [start, middle] = [this.bytes, this.#encoder.append(key)]
      this.#listOf(one.table).push(start, middle, this.#encoder.append(value!))
    }
  }

  /** Adds a key with its only row. */
  addRow(table: string, key: Uint8Array, row: RawRow): void {
    const start = this.bytes
    if (table !== this.#table) [this.#table, this.#prefix] = [table, placeBytes(table, '')]
    this.#encoder.append(this.#prefix)
    const middle = this.#encoder.append(key)
    this.#listOf(table).push(start, middle, this.#encoder.appendRow(row))
  }

  /** The writes of the batch, with blocks first, so that large ones go to files. */
  *writes(): Iterable<ByteWrite> {
    const bytes = this.#encoder.appended()
    for (const list of [this.#blocks, this.#others]) {
      for (let i = 0; i < list.length; i += 3) {
        const middle = list[i + 1]
        yield { key: bytes.subarray(list[i], middle), value: bytes.subarray(middle, list[i + 2]) }
      }
    }
  }

  #listOf(table: string): number[] {
    return table === SystemTableName.hashToBlock ? this.#blocks : this.#others
  }
}
