/**
 * Reads the rows of tables from a byte store.
 * @module
 */
import { bytesToText, type ByteText, compareBytes, isStackOverflow } from '@bcos-ts/common/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { ByteRange, ByteReader, RowsOfKey, StoredRow } from '@bcos-ts/protocol/ports'
import { WITHOUT_BLOCKS } from '../block-files/entries.ts'
import { CorruptStorageError } from '../errors.ts'
import { isStorablePlace } from '../tables/byte-text.ts'
import { placeOf, splitPlace } from './place.ts'
import { FIRST_TABLE, placeBytes, PlaceWriter, rangeOfTable } from './places.ts'
import { blockOfOnlyRow } from './row-codec.ts'
import { readRows, rowsOfValue } from './rows-at.ts'
import {
  FIRST_PACKED,
  hashAt,
  packedFrom,
  packedPlace,
  TRANSACTIONS,
  unpackRows,
} from './transaction-places.ts'

/** Maximum length of a key that uses the shared buffer. A longer key gets memory of its own, which is freed again. */
const SHORT_KEY = 1024
const places = new PlaceWriter()

export function selectFrom(
  store: Pick<ByteReader, 'get'>,
  table: string,
  key: ByteText,
): readonly StoredRow[] {
  if (!isStorablePlace(table, key)) return []
  try {
    const packed = packedPlace(table, key)
    const value = packed && store.get(packed)
    if (packed === undefined || value === undefined)
      return readRows(
        store,
        key.length + table.length > SHORT_KEY ? placeBytes(table, key) : places.at(table, key),
      )
    return unpackRows(key, value) ?? rowsOfValue(store, packed, value)
  } catch (error) {
    throw withTable(error, table)
  }
}

function intact<T>(table: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw withTable(error, table)
  }
}

/** Adds the name of the damaged table to the error. */
function withTable(error: unknown, table: string): unknown {
  // A deep recursion of a contract can end in a read. That says nothing about the rows.
  if (isStackOverflow(error)) return error instanceof CorruptStorageError ? error.cause : error
  if (error instanceof CorruptStorageError)
    return new CorruptStorageError(table, error.details.reason, error)
  return error instanceof RangeError ? new CorruptStorageError(table, error.message, error) : error
}

/** All rows, or those outside of some tables, which are not read. They have no order if the store has none. */
export async function* scanView(
  view: ByteReader,
  without: readonly string[] = [],
  since = -1,
): AsyncIterable<RowsOfKey> {
  for (const range of rangesWithout(without)) yield* rowsIn(view, range, since)
}

/** The places of all rows outside of these tables, in ascending order. */
export function* rangesWithout(tables: readonly string[]): Iterable<ByteRange> {
  let from = FIRST_TABLE
  for (const range of tables.map(rangeOfTable).toSorted((a, b) => compareBytes(a.from, b.from))) {
    yield { from, to: range.from }
    from = range.to
  }
  yield { from }
}

/** The rows outside of some tables, for a store without an order. Each range would read all of it, so there is only one. */
export async function* scanUnordered(
  view: ByteReader,
  without: readonly string[],
  since = -1,
): AsyncIterable<RowsOfKey> {
  const range = without.includes(SystemTableName.hashToBlock)
    ? WITHOUT_BLOCKS
    : { from: FIRST_TABLE }
  for await (const one of rowsIn(view, range, since)) if (!without.includes(one.table)) yield one
}

/** The rows outside of some tables by ascending table and key, for a store with an order. */
export async function* scanInOrder(
  view: ByteReader,
  without: readonly string[],
): AsyncIterable<RowsOfKey> {
  let isDue = !without.includes(TRANSACTIONS)
  const later = placeOf(TRANSACTIONS, '')
  for await (const one of scanView(view, [...new Set([...without, TRANSACTIONS])])) {
    if (isDue && placeOf(one.table, '') > later) {
      isDue = false
      yield* scanTable(view, TRANSACTIONS, '')
    }
    yield one
  }
  if (isDue) yield* scanTable(view, TRANSACTIONS, '')
}

/** The rows in a range. Keys whose only row is not newer than the block `since` are left out, without being decoded. */
async function* rowsIn(
  view: ByteReader,
  range: ByteRange,
  since = -1,
): AsyncGenerator<RowsOfKey, undefined> {
  for await (const [place, value] of view.range(range)) {
    if (since >= 0 && blockOfOnlyRow(value) <= since) continue
    const { table, key: text } = splitPlace(bytesToText(place))
    const hash = table === TRANSACTIONS ? hashAt(place) : undefined
    const newer = packedPlace(table, text)
    if (newer !== undefined && view.get(newer) !== undefined) continue
    const read = () =>
      (hash === undefined ? undefined : unpackRows(hash, value)) ?? rowsOfValue(view, place, value)
    yield { table, key: hash ?? text, rows: intact(table, read) }
  }
}

/** The keys of a table from `first` on, ascending. */
export async function* scanTable(
  view: ByteReader,
  table: string,
  first: ByteText,
): AsyncIterable<RowsOfKey> {
  const { to } = rangeOfTable(table)
  const from = placeBytes(table, first)
  if (table !== TRANSACTIONS) return yield* rowsIn(view, { from, to })
  const texts = rowsIn(view, { from, to: FIRST_PACKED })
  try {
    let text = (await texts.next()).value
    for await (const packed of rowsIn(view, { from: packedFrom(first), to })) {
      for (; text !== undefined && text.key < packed.key; text = (await texts.next()).value) {
        yield text
      }
      if (packed.key >= first) yield packed
    }
    if (text !== undefined) yield text
    yield* texts
  } finally {
    await texts.return(undefined)
  }
}
