/**
 * Encodes the rows of one key as one value. Only used locally, never on the network.
 *
 * `version | count | row …`, with a row as `id | block | removed | fields | (name, value) …`. Integers are
 * little-endian base 128, and texts are a length and their bytes.
 * @module
 */
import { bytesToText, type ByteText } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { BlockWrite, CellCursor } from '@bcos-ts/protocol/internal/cells'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import { ByteCursor } from '../bytes/byte-cursor.ts'
import { ByteWriter } from '../bytes/byte-writer.ts'
import { Scratch } from '../bytes/scratch.ts'

const VERSION = 1
const INTEGER_BYTES_MAX = 8

/** A row whose names and values are ranges of some bytes. */
export interface RawRow extends Omit<StoredRow, 'fields'> {
  readonly bytes: Uint8Array
  readonly fieldCount: number
  /** For each field: start and end of its name, start and end of its value. */
  readonly spans: readonly number[]
}

/** Encodes the rows of many keys into one buffer. */
export class RowEncoder {
  readonly #out: ByteWriter

  constructor(scratch: Scratch = new Scratch()) {
    this.#out = new ByteWriter(scratch)
  }

  /** Encodes the rows of one key. The result is valid until the next call. */
  encode(rows: readonly StoredRow[]): Uint8Array {
    const out = this.#out
    out.at = 0
    out.integer(VERSION)
    out.integer(rows.length)
    for (const row of rows) {
      out.integer(row.id)
      out.integer(row.blockNumber)
      out.integer(row.isRemoved ? 1 : 0)
      out.integer(row.fields.size)
      row.fields.forEach(this.#field)
    }
    return out.written()
  }

  /** Encodes integers. The result is valid until the next call. */
  encodeIntegers(...values: readonly number[]): Uint8Array {
    return this.encodeList(values)
  }

  /** Encodes a list of integers, which may be longer than the arguments of a call can be. */
  encodeList(values: readonly number[]): Uint8Array {
    this.clear()
    for (const value of values) this.#out.integer(value)
    return this.appended()
  }

  /** The number of bytes that were appended. */
  get length(): number {
    return this.#out.at
  }

  clear(): void {
    this.#out.at = 0
  }

  /** The bytes that were appended. They are valid until the next change. */
  appended(): Uint8Array {
    return this.#out.written()
  }

  /** Appends bytes, and returns the new length. */
  append(bytes: Uint8Array): number {
    this.#out.copy(bytes, 0, bytes.length)
    return this.length
  }

  /** Appends the value of a key with one row. Returns the new length. */
  appendRow({ id, blockNumber, isRemoved, bytes, fieldCount, spans }: RawRow): number {
    const out = this.#out
    beginOnlyRow(out, id, blockNumber, isRemoved)
    out.integer(fieldCount)
    for (let at = 0; at < 4 * fieldCount; at += 2) out.slice(bytes, spans[at]!, spans[at + 1]!)
    return out.at
  }

  readonly #field = (value: ByteText, name: string): void => {
    this.#out.text(name)
    this.#out.text(value)
  }
}

function beginOnlyRow(out: ByteWriter, id: number, blockNumber: number, isRemoved = false): void {
  out.integer(VERSION)
  out.integer(1)
  out.integer(id)
  out.integer(blockNumber)
  out.integer(isRemoved ? 1 : 0)
}

/** Writes the value of a cell. */
export function writeCellRow(out: ByteWriter, cell: CellCursor, blockNumber: number): void {
  const { table, bytes, keyAt, valueAt, beforeAt } = cell
  beginOnlyRow(out, cell.id, blockNumber)
  out.integer(2)
  for (let field = 0; field < 2; field++) {
    const isKey = (field === 0) === table.isKeyFirst
    out.text(isKey ? table.keyField : table.valueField)
    out.slice(bytes, isKey ? keyAt : valueAt, isKey ? valueAt : beforeAt)
  }
}

/** Writes the value of a block's key. */
export function writeBlockRow(out: ByteWriter, block: BlockWrite, blockNumber: number): void {
  beginOnlyRow(out, block.id, blockNumber)
  out.integer(2)
  out.text('value')
  block.encode((length) => {
    out.integer(length)
    return out.room(length)
  })
  out.text('hash')
  out.text(block.hash)
}

/** Where the field `value` is in the value of a key with one row. Throws a RangeError for any other value. */
export function blockInRow(value: Uint8Array): { readonly at: number; readonly length: number } {
  if (blockOfOnlyRow(value) === Infinity) throw new RangeError('it is not one row')
  const cursor = new ByteCursor(value, 2)
  const [, , isRemoved] = Array.from({ length: 4 }, () => cursor.varint())
  if (isRemoved !== 0) throw new RangeError('the row is removed')
  while (bytesToText(cursor.slice()) !== 'value') cursor.slice()
  const length = cursor.varint()
  return { at: cursor.skip(length), length }
}

/** The first numbers of a value. Throws a RangeError when there are fewer. */
export function decodeIntegers(value: Uint8Array, count: number): readonly number[] {
  const cursor = new ByteCursor(value)
  return Array.from({ length: count }, () => cursor.varint())
}

/** The block number of the only row in a value; `Infinity` for a value that is not exactly one row. */
export function blockOfOnlyRow(value: Uint8Array): number {
  if (value[0] !== VERSION || value[1] !== 1) return Infinity
  const cursor = new ByteCursor(value, 2)
  // The id comes first.
  cursor.varint()
  return cursor.varint()
}

export interface DecodeOptions {
  /** List to which the rows are added. @default a new list */
  readonly into?: StoredRow[]
  /** The lowest block number in the result: rows of earlier blocks get this number. @default 0 */
  readonly raisedTo?: number
}

/** Decodes the rows of one key. Throws a RangeError for invalid bytes. */
export function decodeRows(
  value: Uint8Array,
  { into, raisedTo = 0 }: DecodeOptions = {},
): readonly StoredRow[] {
  const cursor = new RowCursor(bytesArgument(value, 'value'))
  if (cursor.byte() !== VERSION) throw new RangeError('unknown encoding of rows')
  let rows = into
  for (let left = cursor.varint(); left > 0; left--) {
    const row = cursor.row(raisedTo)
    // The list starts as a literal with the first row. Pushing onto an empty array would reserve room for 17 rows, and most keys have one.
    if (rows === undefined) rows = [row]
    else rows.push(row)
  }
  if (!cursor.isAtEnd) throw new RangeError('unexpected bytes after the rows')
  return rows ?? []
}

/** The field names of the last decoded rows. Most rows have the fields of the one before, so equal names share one string with a computed hash. */
const recentNames = Array.from({ length: 32 }, () => '')
const NAME_BYTES_MAX = 127

class RowCursor extends ByteCursor {
  /** All bytes as one string, of which texts are slices. A call into native code for each text would cost more than all else. */
  readonly #all = bytesToText(this.bytes)

  override varint(): number {
    const start = this.at
    const value = super.varint()
    if (this.at - start > INTEGER_BYTES_MAX) throw new RangeError('a number is too long')
    return value
  }

  row(raisedTo: number): StoredRow {
    const id = this.varint()
    const blockNumber = Math.max(this.varint(), raisedTo)
    const isRemoved = this.byte() === 1
    const fields = new Map<string, ByteText>()
    for (let field = 0, count = this.varint(); field < count; field++) {
      fields.set(this.#name(field), this.#all.slice(this.skip(this.varint()), this.at))
    }
    return { id, blockNumber, isRemoved, fields }
  }

  #name(field: number): string {
    const length = this.varint()
    const start = this.skip(length)
    const known = recentNames[field]
    if (known === undefined || length > NAME_BYTES_MAX) return this.#all.slice(start, this.at)
    if (known.length === length && this.#all.startsWith(known, start)) return known
    // The name is a new string, because a slice would keep the whole value in memory.
    return (recentNames[field] = bytesToText(this.bytes.subarray(start, this.at)))
  }
}
