/**
 * Encodes the rows of one key as one value. Only used locally, never on the network.
 *
 * `version | count | row …`, with a row as `id | block | removed | fields | (name, value) …`. Integers are
 * little-endian base 128, and texts are a length and their bytes.
 * @module
 */
import { bytesToText, type ByteText } from '@bcos-ts/common'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import { ByteCursor } from '../byte-cursor.ts'
import { Scratch } from '../scratch.ts'

const VERSION = 1
const ID_BYTES_MAX = 8

const INTEGER_BYTES = 8
/** For shorter text a loop is faster than a call into native code. */
const NATIVE_FROM = 128

/** A row whose names and values are ranges of some bytes. */
export interface RawRow extends Omit<StoredRow, 'fields'> {
  readonly bytes: Uint8Array
  readonly fieldCount: number
  /** For each field: start and end of its name, start and end of its value. */
  readonly spans: readonly number[]
}

/** Encodes the rows of many keys into one buffer. */
export class RowEncoder {
  readonly #scratch: Scratch
  #at = 0

  constructor(scratch: Scratch = new Scratch()) {
    this.#scratch = scratch
  }

  /** Valid until the next call. */
  encode(rows: readonly StoredRow[]): Uint8Array {
    this.#at = 0
    this.#integer(VERSION)
    this.#integer(rows.length)
    for (const row of rows) {
      this.#integer(row.id)
      this.#integer(row.blockNumber)
      this.#integer(row.isRemoved ? 1 : 0)
      this.#integer(row.fields.size)
      row.fields.forEach(this.#field)
    }
    return this.#scratch.first(this.#at)
  }

  /** Valid until the next call. */
  encodeIntegers(...values: readonly number[]): Uint8Array {
    this.#at = 0
    for (const value of values) this.#integer(value)
    return this.#scratch.first(this.#at)
  }

  /** Of what was appended. */
  get length(): number {
    return this.#at
  }

  clear(): void {
    this.#at = 0
  }

  /** Valid until the next change. */
  appended(): Uint8Array {
    return this.#scratch.first(this.#at)
  }

  /** Returns the new length. */
  append(bytes: Uint8Array): number {
    this.#scratch.reserve(this.#at + bytes.length).set(bytes, this.#at)
    return (this.#at += bytes.length)
  }

  /** Appends the value of a key with one row. Returns the new length. */
  appendRow({ id, blockNumber, isRemoved, bytes, fieldCount, spans }: RawRow): number {
    this.#integer(VERSION)
    this.#integer(1)
    this.#integer(id)
    this.#integer(blockNumber)
    this.#integer(isRemoved ? 1 : 0)
    this.#integer(fieldCount)
    for (let span = 0; span < 4 * fieldCount; span += 2) {
      const start = spans[span]!
      const length = spans[span + 1]! - start
      this.#integer(length)
      const at = this.#at
      const into = this.#scratch.reserve(at + length)
      if (length < NATIVE_FROM) for (let i = 0; i < length; i++) into[at + i] = bytes[start + i]!
      else into.set(bytes.subarray(start, start + length), at)
      this.#at += length
    }
    return this.#at
  }

  readonly #field = (value: ByteText, name: string): void => {
    this.#text(name)
    this.#text(value)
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
    if (length < NATIVE_FROM) {
      for (let i = 0; i < length; i++) bytes[at + i] = value.charCodeAt(i)
    } else {
      // oxlint-disable-next-line no-restricted-globals -- native latin1 writing
      Buffer.from(bytes.buffer).write(value, at, length, 'latin1')
    }
    this.#at += length
  }
}

/** The first numbers of a value. Throws a RangeError when there are fewer. */
export function decodeIntegers(value: Uint8Array, count: number): readonly number[] {
  const cursor = new ByteCursor(value)
  return Array.from({ length: count }, () => cursor.varint())
}

export interface DecodeOptions {
  /** List to which the rows are added. @default a new list */
  readonly into?: StoredRow[]
  /** Rows of earlier blocks get this block number. @default 0 */
  readonly raisedTo?: number
}

/** Throws a RangeError for invalid bytes. */
export function decodeRows(
  value: Uint8Array,
  { into: rows = [], raisedTo = 0 }: DecodeOptions = {},
): readonly StoredRow[] {
  // Texts are slices of one string, because a call into native code per text would cost more than everything else.
  const all = bytesToText(value)
  let at = 0
  const byte = (): number => {
    const next = value[at++]
    if (next === undefined) throw new RangeError('the value is truncated')
    return next
  }
  const integer = (): number => {
    let result = 0
    let factor = 1
    for (let i = 0; i < ID_BYTES_MAX; i++) {
      const next = byte()
      result += (next & 127) * factor
      if (next < 128) return result
      factor *= 128
    }
    throw new RangeError('a number is too long')
  }
  const text = (): ByteText => {
    const length = integer()
    const start = at
    at += length
    if (at > value.length) throw new RangeError('the value is truncated')
    return all.slice(start, at)
  }
  // Most rows have the same fields, so equal names share one string with a computed hash.
  const names: string[] = []
  const nameOf = (field: number): string => {
    const known = names[field] ?? ''
    const { length } = known
    if (length > 0 && length < 128 && value[at] === length && all.startsWith(known, at + 1)) {
      at += 1 + length
      return known
    }
    return (names[field] = text())
  }
  if (byte() !== VERSION) throw new RangeError('unknown encoding of rows')
  for (let left = integer(); left > 0; left--) {
    const id = integer()
    const blockNumber = Math.max(integer(), raisedTo)
    const isRemoved = byte() === 1
    const fields = new Map<string, ByteText>()
    const fieldCount = integer()
    for (let field = 0; field < fieldCount; field++) {
      const name = nameOf(field)
      fields.set(name, text())
    }
    rows.push({ id, blockNumber, isRemoved, fields })
  }
  if (at !== value.length) throw new RangeError('unexpected bytes after the rows')
  return rows
}
