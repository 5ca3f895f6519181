/**
 * Rows that the columns of their table cannot contain: several with one id, names or values that are not valid text,
 * very long ones, and rows of tables that the database system cannot create. Each key has one record with all its rows.
 * @module
 */
import { bytesToText, concatBytes, textToBytes } from '@bcos-ts/common'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import {
  decodeRows,
  placeOf,
  RowEncoder,
  splitPlace,
  withDelta,
} from '@bcos-ts/storage-crud/internal/driver'
import { recordOfKey } from './names.ts'
import type { DataRecord } from './records.ts'
import type { PlannedWrite } from './statements.ts'

const LENGTH_BYTES = 4

export function recordOfRows({ table, key, rows }: RowsOfKey): DataRecord {
  const place = textToBytes(placeOf(table, key))
  const length = new Uint8Array(LENGTH_BYTES)
  new DataView(length.buffer).setUint32(0, place.length)
  const bytes = concatBytes(length, place, new RowEncoder().encode(rows))
  return { name: recordOfKey(table, key), bytes }
}

export function rowsOfRecord(bytes: Uint8Array): RowsOfKey {
  const end = LENGTH_BYTES + new DataView(bytes.buffer, bytes.byteOffset).getUint32(0)
  const place = splitPlace(bytesToText(bytes.subarray(LENGTH_BYTES, end)))
  return { ...place, rows: decodeRows(bytes.subarray(end)) }
}

/** The complete list for a write that has only changed and added rows. */
export function completed(
  { rows, isRaised }: PlannedWrite,
  before: RowsOfKey['rows'],
  blockNumber: number,
): RowsOfKey['rows'] {
  if (isRaised === undefined) return rows
  const positions = new Map(before.map(({ id }, index) => [id, index]))
  const changed = new Map(
    rows.flatMap((row) => {
      const index = positions.get(row.id)
      return index === undefined ? [] : [[index, row] as const]
    }),
  )
  const added = rows.filter(({ id }) => !positions.has(id))
  return withDelta(before, { changed, added }, blockNumber) ?? [...before, ...added]
}
