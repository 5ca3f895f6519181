/**
 * What one block has replaced: the former rows of every key of the state that it wrote.
 *
 * `mark | entry …`, with an entry as `table | key | length | undo`. An empty table is that of the entry before. Integers
 * are little-endian base 128, and texts are a length and their bytes. The notes of the block's execution are the
 * key of an entry without rows, in a table that no state has.
 * @module
 */
import { bytesToText, type ByteText } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName } from '@bcos-ts/protocol'
import type { KeyWrite, StoredRow, TableStorage, WriteBatch } from '@bcos-ts/protocol/ports'
import { ByteCursor } from '../byte-cursor.ts'
import type { Scratch } from '../scratch.ts'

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
const INTEGER_BYTES = 8
/** For shorter text a loop is faster than a call into native code. */
const NATIVE_FROM = 128

/** Encodes records into reused memory. */
export class UndoEncoder {
  readonly #scratch: Scratch
  #at: number
  #key: ByteText = ''

  /** The record starts at `start`. */
  constructor(scratch: Scratch, start: number) {
    this.#scratch = scratch
    this.#at = start
  }

  /** `storage` has the state before the batch. */
  encode(mark: string, batch: WriteBatch, storage: Pick<TableStorage, 'select'>): Uint8Array {
    this.#text(mark)
    let [seen, written, isKept] = ['', '', false]
    for (const write of batch.writes) {
      const { table } = write
      if (table !== seen) [seen, isKept] = [table, isState(table)]
      if (!isKept) continue
      this.#text(table === written ? '' : table)
      written = table
      this.#entry(write, storage)
    }
    if (batch.notes !== undefined) {
      this.#text(NOTES)
      this.#entry({ table: NOTES, key: batch.notes, rows: [], before: [] }, storage)
    }
    return this.#scratch.bytes.subarray(0, this.#at)
  }

  #entry({ table, key, delta, before }: KeyWrite, storage: Pick<TableStorage, 'select'>): void {
    this.#key = key
    this.#text(key)
    const start = (this.#at += LENGTH_BYTES)
    const isRead = delta === undefined || delta.changed.size > 0
    const rows = before ?? (isRead ? storage.select(table, key) : [])
    if (delta === undefined) {
      this.#integer(2 * rows.length)
      for (const row of rows) this.#row(row)
    } else {
      this.#integer(2 * delta.changed.size + 1)
      this.#integer(delta.added.length)
      for (const position of delta.changed.keys()) {
        this.#integer(position)
        this.#row(rows[position]!)
      }
    }
    const length = this.#at - start
    const { bytes } = this.#scratch
    for (let i = 0; i < LENGTH_BYTES; i++) bytes[start - LENGTH_BYTES + i] = length >>> (8 * i)
  }

  #row({ id, blockNumber, isRemoved, fields }: StoredRow): void {
    this.#integer(id)
    this.#integer(blockNumber)
    this.#integer(2 * fields.size + (isRemoved ? 1 : 0))
    fields.forEach(this.#field)
  }

  /** Every row repeats its key, which is most of a contract's row. */
  readonly #field = (value: ByteText, name: string): void => {
    const isKey = value === this.#key
    this.#text(name)
    this.#integer(isKey ? 1 : 0)
    if (!isKey) this.#text(value)
  }

  #integer(value: number): void {
    const bytes = this.#scratch.reserve(this.#at + INTEGER_BYTES)
    let rest = value
    for (; rest >= 128; rest = Math.floor(rest / 128)) bytes[this.#at++] = (rest % 128) | 128
    bytes[this.#at++] = rest
  }

  #text(value: ByteText): void {
    const { length } = value
    this.#integer(length)
    const at = this.#at
    const bytes = this.#scratch.reserve(at + length)
    if (length < NATIVE_FROM) for (let i = 0; i < length; i++) bytes[at + i] = value.charCodeAt(i)
    // oxlint-disable-next-line no-restricted-globals -- native latin1 writing
    else Buffer.from(bytes.buffer).write(value, at, length, 'latin1')
    this.#at += length
  }
}

/** Memory of one key in the index of a record. */
const INDEX_BYTES = 100

/** A record with an index of its keys. */
export class UndoRecord {
  /** Names the block and its state. */
  readonly mark: string
  /** Approximate memory. */
  readonly weight: number
  readonly #bytes: Uint8Array
  /** Texts are slices of one string, because a call into native code for each would cost more than all else. */
  readonly #all: ByteText
  readonly #places = new Map<string, Map<ByteText, number>>()

  /** Throws a RangeError for invalid bytes. */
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

  /** `undefined` in a record of an earlier release. */
  get notes(): string | undefined {
    return this.#places.get(NOTES)?.keys().next().value
  }

  /** The tables that the block wrote, with their keys. */
  tables(): Iterable<readonly [table: string, keys: Pick<ReadonlyMap<ByteText, unknown>, 'keys'>]> {
    return this.#places
  }

  /** `undefined` when the block did not write the key. */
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
