/**
 * Encodes the writes of a block as a list that can be sent in parts, and computes its state root (protocol/state §4).
 * @module
 */
import { bytesToText, concatBytes, textToBytes } from '@bcos-ts/common'
import {
  encodeBytes,
  encodeInteger,
  encodeList,
  type RlpList,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import type { HashedRow, HashedRows } from '@bcos-ts/protocol/internal/ports'

/**
 * An entry in the list of written rows. `row` is `undefined` for a table that is part of the state root although none
 * of its rows was written.
 */
export interface ListedRow {
  readonly table: string
  readonly keyField: string
  readonly row: HashedRow | undefined
  readonly isOnlyRead?: boolean
}

const HEAD_ITEMS = 2
/** Encoded in place of a row's removed flag (0 or 1), to mark a table that the block has only read. */
const ONLY_READ = 2
const FIELD_ITEMS_MAX = 2048

export function listRows(tables: readonly HashedRows[]): ListedRow[] {
  return tables.flatMap(({ table, keyField, rows, isOnlyRead }): ListedRow[] =>
    rows.length === 0
      ? [{ table, keyField, row: undefined, ...(isOnlyRead === true && { isOnlyRead }) }]
      : rows.map((row) => ({ table, keyField, row })),
  )
}

export function tablesOf(rows: readonly ListedRow[]): HashedRows[] {
  const tables = new Map<string, HashedRows & { readonly rows: HashedRow[] }>()
  for (const { table, keyField, row, isOnlyRead } of rows) {
    const fresh = { table, keyField, rows: [], ...(isOnlyRead === true && { isOnlyRead }) }
    const known = tables.get(table) ?? fresh
    tables.set(table, known)
    if (row !== undefined) known.rows.push(row)
  }
  return [...tables.values()]
}

/** Computes the state root from the rows that a block wrote. The root of an empty list is the zero hash. */
export function stateRootOf(
  tables: readonly HashedRows[],
  hash: (message: Uint8Array) => Uint8Array,
): Uint8Array {
  if (tables.length === 0) return ZERO_HASH
  const hashes = tables.map(({ rows, isOnlyRead }) => {
    if (isOnlyRead === true) return ZERO_HASH
    const parts = rows.flatMap(({ fields, isRemoved }) => [
      ...fields.flat(),
      isRemoved ? '\u0001' : '\u0000',
    ])
    return hash(textToBytes(parts.join('')))
  })
  return hash(concatBytes(...hashes))
}

/** Encodes the RLP list `[table, key field]`, followed by `removed, name, value, name, value, …` if there is a row. */
export function encodeListedRow({ table, keyField, row, isOnlyRead }: ListedRow): Uint8Array {
  const head = [encodeText(table), encodeText(keyField)]
  if (isOnlyRead === true) return encodeList([...head, encodeInteger(ONLY_READ)])
  if (row === undefined) return encodeList(head)
  return encodeList([
    ...head,
    encodeInteger(row.isRemoved ? 1 : 0),
    ...row.fields.flat().map(encodeText),
  ])
}

/** Decodes the entry at `index` of a list of rows. Throws `PROTOCOL_INVALID_RLP`. */
export function decodeListedRow(rows: RlpList, index: number): ListedRow {
  const list = rows.list(index, FIELD_ITEMS_MAX)
  const text = (item: number): string => bytesToText(list.bytes(item))
  const head = { table: text(0), keyField: text(1) }
  if (list.length === HEAD_ITEMS) return { ...head, row: undefined }
  const mark = list.number(HEAD_ITEMS)
  if (mark === ONLY_READ) return { ...head, row: undefined, isOnlyRead: true }
  const fields: (readonly [string, string])[] = []
  for (let item = HEAD_ITEMS + 1; item < list.length; item += 2) {
    fields.push([text(item), text(item + 1)])
  }
  return { ...head, row: { fields, isRemoved: mark === 1 } }
}

const encodeText = (text: string): Uint8Array => encodeBytes(textToBytes(text))
