/**
 * Rows of a key as bytes: `length | table and key | length | rows`, with rows as in the database.
 * @module
 */
import { bytesToText, concatBytes } from '@bcos-ts/common'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { ByteCursor } from '../bytes/byte-cursor.ts'
import { splitPlace } from '../drivers/place.ts'
import { placeBytes } from '../drivers/places.ts'
import { decodeRows, type RowEncoder } from '../drivers/row-codec.ts'

export const LENGTH_BYTES = 4

export function lengthBytes(length: number): Uint8Array {
  const bytes = new Uint8Array(LENGTH_BYTES)
  new DataView(bytes.buffer).setUint32(0, length)
  return bytes
}

export function encodeRecord({ table, key, rows }: RowsOfKey, encoder: RowEncoder): Uint8Array {
  const place = placeBytes(table, key)
  const value = encoder.encode(rows)
  return concatBytes(lengthBytes(place.length), place, lengthBytes(value.length), value)
}

/** Throws a RangeError for damaged bytes. */
export function decodeRecords(bytes: Uint8Array): readonly RowsOfKey[] {
  const cursor = new ByteCursor(bytes)
  const slice = (): Uint8Array => {
    const head = cursor.take(LENGTH_BYTES)
    return cursor.take(new DataView(head.buffer, head.byteOffset).getUint32(0))
  }
  const records: RowsOfKey[] = []
  while (!cursor.isAtEnd) {
    const place = splitPlace(bytesToText(slice()))
    records.push({ ...place, rows: decodeRows(slice()) })
  }
  return records
}
