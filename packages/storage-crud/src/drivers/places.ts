/**
 * Keys in a byte store: for the rows of each table and key, for their pages, and for the number of the last block.
 * Entries other than rows use an empty table name, which no table has.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { Scratch } from '../bytes/scratch.ts'
import { CorruptStorageError } from '../errors.ts'
import { placeOf } from './place.ts'

const INDEX_BYTES = 4

/** Encodes byte text, one byte per character. Faster than the encodings of the database. */
export function placeBytes(table: string, key: ByteText): Uint8Array {
  // oxlint-disable-next-line no-restricted-globals -- pooled allocation and native latin1 writing
  return Buffer.from(placeOf(table, key), 'latin1')
}

/** Encodes the places of the keys of a batch, which is ordered by table. Reuses one buffer to avoid allocations. */
export class PlaceWriter {
  readonly #scratch = new Scratch()
  #table: string | undefined
  #start = 0

  /** The place of a key. The bytes are valid until the next call. */
  at(table: string, key: ByteText): Uint8Array {
    if (table !== this.#table) {
      this.#table = table
      this.#start = this.#write(placeOf(table, ''), 0)
    }
    return this.#scratch.first(this.#write(key, this.#start))
  }

  #write(text: ByteText, at: number): number {
    const end = at + text.length
    const bytes = this.#scratch.reserve(end)
    for (let i = 0; i < text.length; i++) bytes[at + i] = text.charCodeAt(i)
    return end
  }
}

/** The places of all keys of a table. */
export function rangeOfTable(table: string): {
  readonly from: Uint8Array
  readonly to: Uint8Array
} {
  const to = placeBytes(table, '')
  to[to.length - 1]! += 1
  return { from: placeBytes(table, ''), to }
}

/** Start of the rows of tables. Other entries come before. */
export const FIRST_TABLE: Uint8Array = new Uint8Array([0, 1])

export const COMMITTED_KEY: Uint8Array = placeBytes('', 'committed')

const PAGES = placeBytes('', 'rows')

/** Key of a page of rows. */
export function pagePlace(place: Uint8Array, index: number): Uint8Array {
  const bytes = new Uint8Array(PAGES.length + place.length + INDEX_BYTES)
  bytes.set(PAGES)
  bytes.set(place, PAGES.length)
  new DataView(bytes.buffer).setUint32(bytes.length - INDEX_BYTES, index)
  return bytes
}

export function writeCommitted(blockNumber: number): Uint8Array {
  const bytes = new Uint8Array(8)
  new DataView(bytes.buffer).setBigUint64(0, BigInt(blockNumber))
  return bytes
}

export function readCommitted(bytes: Uint8Array): number {
  if (bytes.length !== 8) throw new CorruptStorageError('(head)', `${bytes.length} bytes`)
  return Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0))
}
