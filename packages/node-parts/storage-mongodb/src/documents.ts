/**
 * Rows as documents. `docs/protocol/storage-engines.md` describes the format.
 * @module
 */
import { Buffer, isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { bytesToText, type ByteText } from '@bcos-ts/common'
import type { StoredRow, TableKey } from '@bcos-ts/protocol/ports'

/** The collection of all tables. */
export const ROWS = 'rows'

/** Text when the bytes are UTF-8. */
export type Value = string | Uint8Array

export interface RowDocument {
  readonly id: number
  readonly block: number
  readonly removed?: true
  readonly fields: Readonly<Record<string, Value>>
}

/** Some rows of a key in other documents than its head. */
export interface Page {
  /** Id of its first row. */
  readonly from: number
  /** Number of its first document. */
  readonly number: number
  /** More than one for a row in pieces. */
  readonly count: number
}

/** The head of a key has `rows` or `pages`. The document of a page has `rows` or `piece`. */
export interface KeyDocument {
  readonly _id: string
  readonly table: Value
  readonly key: Value
  readonly rows?: readonly RowDocument[]
  readonly pages?: readonly Page[]
  /** Rows in pages with a lower block number have this one. */
  readonly raisedTo?: number
  readonly piece?: Uint8Array
}

const TABLE_BYTES_MAX = 256
const KEY_BYTES_MAX = 768
/** No byte has this code. */
const LONG_MARK = '\u0100'

/** The document of such a key has only the start of its names. Its first row has the whole ones. */
export const isLong = ({ table, key }: TableKey): boolean =>
  table.length > TABLE_BYTES_MAX || key.length > KEY_BYTES_MAX
export const isLongId = (id: string): boolean => id.includes(LONG_MARK)

/** The id of a head without the hash that long names add. */
export const shortIdOf = ({ table, key }: TableKey): string =>
  `${escapeName(table.slice(0, TABLE_BYTES_MAX))}/${key.slice(0, KEY_BYTES_MAX)}`

/** Whether both ids are long, and their names begin with the same bytes. */
export const differOnlyInHash = (a: string, b: string): boolean =>
  isLongId(b) && a.startsWith(b.slice(0, b.indexOf(LONG_MARK) + 1))

/** The ids of one table are adjacent, and have the order of their keys. */
export function headIdOf(place: TableKey): string {
  const { table, key } = place
  const id = shortIdOf(place)
  if (!isLong(place)) return id
  return (
    id + LONG_MARK + createHash('sha256').update(`${table.length} ${table}${key}`).digest('hex')
  )
}

/** The ids of a table's heads are from the first text on, and below the second. */
export function idsOfTable(table: string): { readonly from: string; readonly to: string } {
  const name = escapeName(table.slice(0, TABLE_BYTES_MAX))
  return { from: `${name}/`, to: `${name}0` }
}

/** All ids of pages are below this text, and all ids of heads above it. */
export const HEADS_FROM = '$'

export function pageIdsOf(headId: string, { number, count }: Page): string[] {
  return Array.from({ length: count }, (_, index) => `#${number + index}/${headId}`)
}

/** The members that every document of a key has. */
export function labelOf({ table, key }: TableKey): Pick<KeyDocument, 'table' | 'key'> {
  return {
    table: valueOf(table.slice(0, TABLE_BYTES_MAX)),
    key: valueOf(key.slice(0, KEY_BYTES_MAX)),
  }
}

const ASCII = /^[\0-\x7f]*$/

function valueOf(text: ByteText): Value {
  if (ASCII.test(text)) return text
  const bytes = Buffer.from(text, 'latin1')
  return isUtf8(bytes) ? bytes.toString('utf8') : bytes
}

export function textOf(value: Value): ByteText {
  if (typeof value !== 'string') return bytesToText(value)
  return ASCII.test(value) ? value : Buffer.from(value, 'utf8').toString('latin1')
}

/** Everything that MongoDB, its driver or JavaScript could interpret in a name. */
const SPECIAL = /[^\w@-]|^(?:_(?=_proto__$|bsontype$)|t(?=oBSON$))/g

function escapeName(name: ByteText): string {
  if (name.search(SPECIAL) < 0) return name
  return name.replace(SPECIAL, (one) => `%${one.charCodeAt(0).toString(16).padStart(2, '0')}`)
}

function unescapeName(name: string): ByteText {
  return name.replace(/%(..)/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
}

export function documentOfRow({
  id,
  blockNumber: block,
  isRemoved,
  fields,
}: StoredRow): RowDocument {
  const values: Record<string, Value> = {}
  for (const [name, value] of fields) values[escapeName(name)] = valueOf(value)
  return isRemoved ? { id, block, removed: true, fields: values } : { id, block, fields: values }
}

export function rowOfDocument(
  { id, block, removed, fields }: RowDocument,
  raisedTo = 0,
): StoredRow {
  const values = new Map<string, ByteText>()
  for (const [name, value] of Object.entries(fields)) values.set(unescapeName(name), textOf(value))
  return { id, blockNumber: Math.max(block, raisedTo), isRemoved: removed === true, fields: values }
}

/** The document of a row is never larger. */
export function bytesOfRow({ fields }: StoredRow): number {
  let bytes = 80
  for (const [name, value] of fields) bytes += 3 * name.length + value.length + 8
  return bytes
}
