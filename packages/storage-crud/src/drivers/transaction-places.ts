/**
 * The table that finds a transaction by its hash, in a quarter of the bytes of other rows. It grows with every
 * transaction, and its keys are random, so a database rewrites each entry many times.
 *
 * A key is `0xff | hash` within the range of the table. A value is `4 | id | block of the row | block | index`, or the
 * usual one for other rows. Entries of format 4 and older have the hash as text, and are read when no packed one exists.
 * @module
 */
import { type ByteText, concatBytes, fromHex, rangeToHex, writeHex } from '@bcos-ts/common/internal'
import { SystemTableName } from '@bcos-ts/protocol/internal'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import { placeBytes } from './places.ts'
import { decodeIntegers, type RowEncoder } from './row-codec.ts'

export const TRANSACTIONS: string = SystemTableName.txHashToBlock

/** The first byte of a packed value. Other values start with 1 to 3. */
export const PACKED = 4
export const HASH_BYTES = 32
const HASH = /^[0-9a-f]{64}$/

/** The start of the packed entries, which come after all other entries of the table. */
export const FIRST_PACKED: Uint8Array = placeBytes(TRANSACTIONS, '\u00FF')

/** Memory for one packed key. */
export const emptyPlace = (): Uint8Array =>
  placeBytes(TRANSACTIONS, '\u00FF'.repeat(1 + HASH_BYTES))

const shared = emptyPlace()

/**
 * The packed key of a transaction's hash, valid until the next call with the same memory. `undefined` for other tables, and for a key that
 * is no hash.
 */
export function packedPlace(
  table: string,
  key: ByteText,
  into: Uint8Array = shared,
): Uint8Array | undefined {
  if (table !== TRANSACTIONS || !HASH.test(key)) return undefined
  writeHex(into, FIRST_PACKED.length, key)
  return into
}

/** A place before those of all hashes from `first` on. */
export function packedFrom(first: ByteText): Uint8Array {
  const [digits = ''] = /^(?:[0-9a-f]{2})*/.exec(first) ?? []
  return concatBytes(FIRST_PACKED, fromHex(digits))
}

/** The key of an entry of the table, if it is packed. */
export function hashAt(bytes: Uint8Array): ByteText | undefined {
  const isPacked = bytes.length === shared.length && bytes[FIRST_PACKED.length - 1] === 0xff
  return isPacked ? rangeToHex(bytes, FIRST_PACKED.length, bytes.length) : undefined
}

/** The packed value for the row of a transaction, valid until the next use of the encoder. `undefined` when the rows are not what a block writes. */
export function packRows(
  hash: ByteText,
  rows: readonly StoredRow[],
  encoder: RowEncoder,
): Uint8Array | undefined {
  const [row] = rows
  if (rows.length !== 1 || row?.isRemoved !== false) return undefined
  const { id, blockNumber, fields } = row
  const block = countOf(fields.get('value'))
  const index = countOf(fields.get('index'))
  if (block < 0 || index < 0 || fields.size !== 3 || fields.get('hash') !== hash) return undefined
  return encoder.encodeIntegers(PACKED, id, blockNumber, block, index)
}

/** The integer in a text, or -1 if the integer would not give the same text back. */
function countOf(text: ByteText | undefined): number {
  const count = Number(text)
  return Number.isSafeInteger(count) && String(count) === text ? count : -1
}

/** The row in a packed value; `undefined` for a value that is not packed. Throws a RangeError for invalid bytes. */
export function unpackRows(hash: ByteText, value: Uint8Array): readonly StoredRow[] | undefined {
  if (value[0] !== PACKED) return undefined
  const [, id = 0, blockNumber = 0, block, index] = decodeIntegers(value, 5)
  const fields = new Map([
    ['value', `${block}`],
    ['index', `${index}`],
    ['hash', hash],
  ])
  return [{ id, blockNumber, isRemoved: false, fields }]
}
