/**
 * Rows of a key as bytes: `length | table and key | length | rows`, with rows as in the database.
 * @module
 */
import { allocBytes, bytesToText } from '@bcos-ts/common'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { ByteCursor } from '../bytes/byte-cursor.ts'
import { splitPlace } from '../drivers/place.ts'
import { placeBytes } from '../drivers/places.ts'
import { decodeRows, type RowEncoder } from '../drivers/row-codec.ts'

export const LENGTH_BYTES = 4

export function lengthBytes(length: number): Uint8Array {
  const bytes = new Uint8Array(LENGTH_BYTES)
  writeLength(bytes, 0, length)
  return bytes
}

/** Writes a length at `at`, and returns the position after it. */
function writeLength(to: Uint8Array, at: number, length: number): number {
  for (let byte = 0; byte < LENGTH_BYTES; byte++) to[at + byte] = length >>> (24 - 8 * byte)
  return at + LENGTH_BYTES
}

/** Writes a record at the start of `to`, and returns the position of its value. */
export function writeRecord(to: Uint8Array, place: Uint8Array, value: Uint8Array): number {
  to.set(place, writeLength(to, 0, place.length))
  const valueAt = writeLength(to, LENGTH_BYTES + place.length, value.length)
  to.set(value, valueAt)
  return valueAt
}

export function recordLength(place: Uint8Array, value: Uint8Array): number {
  return 2 * LENGTH_BYTES + place.length + value.length
}

export function encodeRecord({ table, key, rows }: RowsOfKey, encoder: RowEncoder): Uint8Array {
  const place = placeBytes(table, key)
  const value = encoder.encode(rows)
  const record = allocBytes(recordLength(place, value))
  writeRecord(record, place, value)
  return record
}

/** Decodes records into the rows of their keys. Throws a RangeError for damaged bytes. */
export function decodeRecords(bytes: Uint8Array): readonly RowsOfKey[] {
  const cursor = new ByteCursor(bytes)
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const slice = (): Uint8Array => {
    return cursor.take(view.getUint32(cursor.skip(LENGTH_BYTES)))
  }
  const records: RowsOfKey[] = []
  while (!cursor.isAtEnd) {
    const place = splitPlace(bytesToText(slice()))
    records.push({ ...place, rows: decodeRows(slice()) })
  }
  return records
}
