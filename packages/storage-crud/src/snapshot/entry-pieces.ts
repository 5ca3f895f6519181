/**
 * The pieces of a snapshot straight from the entries of an embedded database. Most entries differ from their record at
 * most in the order of their fields, so they need no objects.
 * @module
 */
import { bytesToText, compareBytes } from '@bcos-ts/common/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { ByteReader, RowsOfKey, StorageSnapshot } from '@bcos-ts/protocol/ports'
import { recordLength, writeRecord } from '../backup/records.ts'
import { ByteCursor } from '../bytes/byte-cursor.ts'
import { orderedEntriesOf } from '../drivers/level-reader.ts'
import { splitPlace } from '../drivers/place.ts'
import { placeBytes } from '../drivers/places.ts'
import { rangesWithout } from '../drivers/read-tables.ts'
import { rowsOfValue } from '../drivers/rows-at.ts'
import { BLOCK_TABLES } from './canonical.ts'
import { PieceWriter } from './pieces.ts'

const OF_CURRENT_STATE = placeBytes(SystemTableName.currentState, '')

/**
 * The same pieces as `snapshotPieces` makes of `first`, followed by all rows outside of `BLOCK_TABLES`. `undefined` for a
 * view of another storage, or of an encrypted one.
 */
export function piecesOfEntries(
  view: StorageSnapshot,
  first: Iterable<RowsOfKey>,
): AsyncIterable<Uint8Array> | undefined {
  const entries = orderedEntriesOf(view)
  return entries && piecesOf(entries, first)
}

async function* piecesOf(
  entries: ByteReader,
  first: Iterable<RowsOfKey>,
): AsyncIterable<Uint8Array> {
  const writer = new PieceWriter()
  for (const one of first) {
    writer.add(one)
    if (writer.isFull) yield writer.take()
  }
  for (const range of rangesWithout(BLOCK_TABLES)) {
    for await (const [place, value] of entries.range(range)) {
      if (hasOwnRows(place) || !addSingleRow(writer, place, value))
        writer.add({ ...splitPlace(bytesToText(place)), rows: rowsOfValue(entries, place, value) })
      if (writer.isFull) yield writer.take()
    }
  }
  if (!writer.isEmpty) yield writer.take()
}

function hasOwnRows(place: Uint8Array): boolean {
  for (let at = 0; at < OF_CURRENT_STATE.length; at++)
    if (place[at] !== OF_CURRENT_STATE[at]) return false
  return true
}

/** Adds a value that is one row with two fields, like a slot of a contract, to a piece. Returns `false` for any other value. See `row-codec.ts`. */
function addSingleRow(writer: PieceWriter, place: Uint8Array, value: Uint8Array): boolean {
  if (value[0] !== 1 || value[1] !== 1) return false
  const cursor = new ByteCursor(value, 2)
  // Skips the id, the block, and whether the row is removed.
  for (let number = 0; number < 3; number++) cursor.varint()
  if (cursor.varint() !== 2) return false
  const firstAt = cursor.at
  const firstName = cursor.slice()
  cursor.skip(cursor.varint())
  const secondAt = cursor.at
  const isSorted = compareBytes(firstName, cursor.slice()) < 0
  const record = writer.room(recordLength(place, value))
  const valueAt = writeRecord(record, place, value)
  if (isSorted) return true
  record.set(value.subarray(secondAt), valueAt + firstAt)
  record.set(value.subarray(firstAt, secondAt), valueAt + firstAt + value.length - secondAt)
  return true
}
