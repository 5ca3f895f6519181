import { concatBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { decodeRecords, encodeRecord } from '../backup/records.ts'
import { RowEncoder } from '../drivers/row-codec.ts'
import { canonicalRows } from './canonical.ts'

/** A key with its rows is never split, so a piece can be larger. */
const PIECE_BYTES = 1_048_576

/**
 * The state as pieces of about a megabyte. `rows` must be in the order of a database without encryption. Nodes with the
 * same state get the same pieces.
 */
export async function* snapshotPieces(rows: AsyncIterable<RowsOfKey>): AsyncIterable<Uint8Array> {
  const encoder = new RowEncoder()
  let records: Uint8Array[] = []
  let bytes = 0
  for await (const one of rows) {
    const canonical = canonicalRows(one)
    if (canonical === undefined) continue
    const record = encodeRecord(canonical, encoder)
    records.push(record)
    bytes += record.length
    if (bytes < PIECE_BYTES) continue
    yield concatBytes(...records)
    records = []
    bytes = 0
  }
  if (records.length > 0) yield concatBytes(...records)
}

/** Throws a RangeError for invalid bytes. */
export function rowsOfPiece(piece: Uint8Array): readonly RowsOfKey[] {
  return decodeRecords(bytesArgument(piece, 'piece'))
}
