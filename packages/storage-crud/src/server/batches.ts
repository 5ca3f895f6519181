/**
 * Cuts any number of rows into writes that a server takes in one transaction.
 * @module
 */
import { randomUUID } from 'node:crypto'
import { type FileHandle, open, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { concatBytes } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName } from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { decodeRecords, encodeRecord } from '../backup/records.ts'
import { placeOf } from '../drivers/place.ts'
import { RowEncoder } from '../drivers/row-codec.ts'
import { sizeOf } from '../snapshot/sorted-rows.ts'

const KEYS_MAX = 2000
const BYTES_MAX = 4 * 1024 * 1024
/** Maximum number of tables in one batch. Servers lock each table that a transaction creates or writes. */
const TABLES_MAX = 100

type Rows = AsyncIterable<RowsOfKey> | Iterable<RowsOfKey>

/** Cuts rows into batches, in their order. A batch has each key once, with its latest rows. */
export async function* batchesOf(rows: Rows): AsyncIterable<readonly RowsOfKey[]> {
  const batch = new Map<string, RowsOfKey>()
  const tables = new Set<string>()
  let bytes = 0
  for await (const one of rows) {
    batch.set(placeOf(one.table, one.key), one)
    tables.add(one.table === SystemTableName.tables ? one.key : one.table)
    bytes += sizeOf(one)
    if (batch.size < KEYS_MAX && bytes < BYTES_MAX && tables.size < TABLES_MAX) continue
    yield [...batch.values()]
    batch.clear()
    tables.clear()
    bytes = 0
  }
  if (batch.size > 0) yield [...batch.values()]
}

/**
 * Reorders rows so that each comes after the definition of its table. The tables whose rows come too early wait in a file in `folder`,
 * which has no name and so ends with the process.
 */
export async function* definitionsFirst(rows: Rows, folder: string): AsyncIterable<RowsOfKey> {
  const defined = new Set<string>(SYSTEM_TABLES.keys())
  const late = new Set<string>()
  const waiting = new RowFile(folder)
  try {
    for await (const one of rows) {
      if (one.table === SystemTableName.tables && !late.has(one.key)) defined.add(one.key)
      if (defined.has(one.table)) yield one
      else {
        late.add(one.table)
        await waiting.add(one)
      }
    }
    yield* waiting.rows()
  } finally {
    await waiting.close()
  }
}

class RowFile {
  readonly #folder: string
  readonly #encoder = new RowEncoder()
  /** The lengths of the parts in the file. */
  readonly #lengths: number[] = []
  #file: FileHandle | undefined
  #records: Uint8Array[] = []
  #bytes = 0

  constructor(folder: string) {
    this.#folder = folder
  }

  async add(one: RowsOfKey): Promise<void> {
    const record = encodeRecord(one, this.#encoder)
    this.#records.push(record)
    this.#bytes += record.length
    if (this.#bytes < BYTES_MAX && this.#records.length < KEYS_MAX) return
    if (this.#file === undefined) {
      const path = join(this.#folder, `rows-${randomUUID()}`)
      this.#file = await open(path, 'wx+', 0o600)
      await rm(path)
    }
    await this.#file.writeFile(concatBytes(...this.#records))
    this.#lengths.push(this.#bytes)
    this.#records = []
    this.#bytes = 0
  }

  async *rows(): AsyncIterable<RowsOfKey> {
    let position = 0
    for (const length of this.#lengths) {
      const bytes = new Uint8Array(length)
      await this.#file?.read(bytes, 0, length, position)
      position += length
      yield* decodeRecords(bytes)
    }
    yield* decodeRecords(concatBytes(...this.#records))
  }

  async close(): Promise<void> {
    await this.#file?.close()
  }
}
