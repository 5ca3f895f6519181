/**
 * What one block has replaced: the former rows of every key of the state that it wrote.
 *
 * `mark | entry …`, with an entry as `table | key | length | undo`. An empty table is that of the entry before. Integers
 * are little-endian base 128, and texts are a length and their bytes. The notes of the block's execution are the
 * key of an entry without rows, in a table that no state has.
 * @module
 */
import { bytesToText, type ByteText } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName } from '@bcos-ts/protocol/internal'
import { CellCursor, type PackedCells, packedOf } from '@bcos-ts/protocol/internal/cells'
import type { KeyWrite, StoredRow, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'
import { ByteCursor } from '../bytes/byte-cursor.ts'
import { ByteWriter } from '../bytes/byte-writer.ts'
import type { Scratch } from '../bytes/scratch.ts'

/** The former rows of a key. For a key with many rows, only their difference to the later ones. */
export type Undo =
  | { readonly rows: readonly StoredRow[] }
  | { readonly added: number; readonly changed: ReadonlyMap<number, StoredRow> }

/** The rows of a key before a block, given those after it. */
export function undone(rows: readonly StoredRow[], undo: Undo): readonly StoredRow[] {
  if ('rows' in undo) return undo.rows
  return rows.slice(0, rows.length - undo.added).map((row, at) => undo.changed.get(at) ?? row)
}

/** Whether blocks write a table by execution. The others list the blocks themselves. */
export const isState = (table: string): boolean =>
  table !== SystemTableName.numberToHash && SYSTEM_TABLES.get(table)?.isHashed !== false

const NOTES = '\0notes'
const LENGTH_BYTES = 4
const CELL_FIELDS = 2

/** Encodes records into reused memory. */
export class UndoEncoder {
  readonly #scratch: Scratch
  readonly #out: ByteWriter
  #key: ByteText = ''

  /** The record starts at `start`. */
  constructor(scratch: Scratch, start: number) {
    this.#scratch = scratch
    this.#out = new ByteWriter(scratch)
    this.#out.at = start
  }

  /** Encodes the record of what a batch replaces. `storage` has the state before the batch. */
  encode(mark: string, batch: WriteBatch, storage: Pick<TableStorage, 'select'>): Uint8Array {
    const { rows, cells } = packedOf(batch)
    this.#out.text(mark)
    let [seen, written, isKept] = ['', '', false]
    for (const write of rows) {
      const { table } = write
      if (table !== seen) [seen, isKept] = [table, isState(table)]
      if (!isKept) continue
      this.#out.text(table === written ? '' : table)
      written = table
      this.#entry(write, storage)
    }
    if (cells !== undefined) this.#cells(cells)
    if (batch.notes !== undefined) {
      this.#out.text(NOTES)
      this.#entry({ table: NOTES, key: batch.notes, rows: [], before: [] }, storage)
    }
    return this.#out.written()
  }

  #entry({ table, key, delta, before }: KeyWrite, storage: Pick<TableStorage, 'select'>): void {
    this.#key = key
    this.#out.text(key)
    const start = (this.#out.at += LENGTH_BYTES)
    const isRead = delta === undefined || delta.changed.size > 0
    const rows = before ?? (isRead ? storage.select(table, key) : [])
    if (delta === undefined) {
      this.#out.integer(2 * rows.length)
      for (const row of rows) this.#row(row)
    } else {
      this.#out.integer(2 * delta.changed.size + 1)
      this.#out.integer(delta.added.length)
      for (const position of delta.changed.keys()) {
        this.#out.integer(position)
        this.#row(rows[position]!)
      }
    }
    this.#endEntry(start)
  }

  #cells(cells: PackedCells): void {
    const out = this.#out
    let written = ''
    for (const cell = new CellCursor(cells); cell.next();) {
      const { name } = cell.table
      out.text(name === written ? '' : name)
      written = name
      out.slice(cell.bytes, cell.keyAt, cell.valueAt)
      const start = (out.at += LENGTH_BYTES)
      out.integer(cell.blockBefore < 0 ? 0 : 2)
      if (cell.blockBefore >= 0) this.#rowBefore(cell)
      this.#endEntry(start)
    }
  }

  #rowBefore({ table, id, blockBefore, bytes, beforeAt, end }: CellCursor): void {
    const out = this.#out
    out.integer(id)
    out.integer(blockBefore)
    out.integer(2 * CELL_FIELDS)
    for (let field = 0; field < CELL_FIELDS; field++) {
      const isKey = (field === 0) === table.isKeyFirst
      out.text(isKey ? table.keyField : table.valueField)
      out.integer(isKey ? 1 : 0)
      if (!isKey) out.slice(bytes, beforeAt, end)
    }
  }

  #endEntry(start: number): void {
    const length = this.#out.at - start
    const { bytes } = this.#scratch
    for (let i = 0; i < LENGTH_BYTES; i++) bytes[start - LENGTH_BYTES + i] = length >>> (8 * i)
  }

  #row({ id, blockNumber, isRemoved, fields }: StoredRow): void {
    this.#out.integer(id)
    this.#out.integer(blockNumber)
    this.#out.integer(2 * fields.size + (isRemoved ? 1 : 0))
    fields.forEach(this.#field)
  }

  /** Writes a field. A value that equals the key is only flagged: every row repeats its key, which is most of a contract's row. */
  readonly #field = (value: ByteText, name: string): void => {
    const isKey = value === this.#key
    this.#out.text(name)
    this.#out.integer(isKey ? 1 : 0)
    if (!isKey) this.#out.text(value)
  }
}

/** Memory of one key in the index of a record. */
const INDEX_BYTES = 100

/** A record with an index of its keys. */
export class UndoRecord {
  /** The mark that identifies the block of this record and its state. */
  readonly mark: string
  /** The approximate memory of the record, in bytes. */
  readonly weight: number
  readonly #bytes: Uint8Array
  /** All bytes as one string, of which texts are slices. A call into native code for each text would cost more than all else. */
  readonly #all: ByteText
  readonly #places = new Map<string, Map<ByteText, number>>()

  /** Reads and indexes a record. Throws a RangeError for invalid bytes. */
  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.#all = bytesToText(bytes)
    const cursor = new ByteCursor(bytes)
    this.mark = this.#text(cursor)
    let keys = new Map<ByteText, number>()
    let count = 0
    for (; !cursor.isAtEnd; count++) {
      const table = this.#text(cursor)
      if (table !== '') this.#places.set(table, (keys = this.#places.get(table) ?? new Map()))
      const key = this.#text(cursor)
      let length = 0
      for (let i = 0; i < LENGTH_BYTES; i++) length += cursor.byte() * 256 ** i
      keys.set(key, cursor.skip(length))
    }
    this.weight = 2 * bytes.length + (count + this.#places.size + 10) * INDEX_BYTES
  }

  /** The notes of the block's execution. A stored record can lack them. */
  get notes(): string | undefined {
    return this.#places.get(NOTES)?.keys().next().value
  }

  /** The tables that the block wrote, with their keys. */
  tables(): Iterable<readonly [table: string, keys: Pick<ReadonlyMap<ByteText, unknown>, 'keys'>]> {
    return this.#places
  }

  /** The former rows of a key; `undefined` when the block did not write the key. */
  undoOf(table: string, key: ByteText): Undo | undefined {
    const at = this.#places.get(table)?.get(key)
    if (at === undefined) return undefined
    const cursor = new ByteCursor(this.#bytes, at)
    const head = cursor.varint()
    const count = { length: Math.floor(head / 2) }
    if (head % 2 === 0) return { rows: Array.from(count, () => this.#row(cursor, key)) }
    const added = cursor.varint()
    const changed = Array.from(count, () => [cursor.varint(), this.#row(cursor, key)] as const)
    return { added, changed: new Map(changed) }
  }

  #row(cursor: ByteCursor, key: ByteText): StoredRow {
    const [id, blockNumber, head] = [cursor.varint(), cursor.varint(), cursor.varint()]
    const fields = new Map<string, ByteText>()
    for (let left = Math.floor(head / 2); left > 0; left--) {
      fields.set(this.#text(cursor), cursor.byte() === 1 ? key : this.#text(cursor))
    }
    return { id, blockNumber, isRemoved: head % 2 === 1, fields }
  }

  #text(cursor: ByteCursor): ByteText {
    return this.#all.slice(cursor.skip(cursor.varint()), cursor.at)
  }
}
