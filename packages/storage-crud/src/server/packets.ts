/**
 * Rows between the threads: a few large buffers, because copies of many small objects are slow.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import type { RowsOfKey, StoredRow } from '@bcos-ts/protocol/ports'
import { decodeRows, RowEncoder } from '../drivers/row-codec.ts'

export interface RowsPacket {
  readonly tables: readonly string[]
  readonly keys: readonly ByteText[]
  /** End of the rows of each key in `bytes`. */
  readonly ends: readonly number[]
  readonly bytes: Uint8Array<ArrayBuffer>
}

const FIRST_BYTES = 65_536

export function packRows(list: Iterable<RowsOfKey>): RowsPacket {
  const encoder = new RowEncoder()
  const tables: string[] = []
  const keys: ByteText[] = []
  const ends: number[] = []
  let bytes = new Uint8Array(FIRST_BYTES)
  let at = 0
  for (const { table, key, rows } of list) {
    const encoded = encoder.encode(rows)
    if (at + encoded.length > bytes.length) {
      const larger = new Uint8Array(2 * (at + encoded.length))
      larger.set(bytes.subarray(0, at))
      bytes = larger
    }
    bytes.set(encoded, at)
    at += encoded.length
    tables.push(table)
    keys.push(key)
    ends.push(at)
  }
  return { tables, keys, ends, bytes: bytes.subarray(0, at) }
}

export function* unpackRows({ tables, keys, ends, bytes }: RowsPacket): Generator<RowsOfKey> {
  let start = 0
  for (const [index, end] of ends.entries()) {
    const rows: readonly StoredRow[] = decodeRows(bytes.subarray(start, end))
    yield { table: tables[index] ?? '', key: keys[index] ?? '', rows }
    start = end
  }
}
