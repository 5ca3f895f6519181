/**
 * Reads one table in ascending order of the bytes of its keys, for `table.keys` and the web console.
 * @module
 */
import { type ByteText, compareText } from '@bcos-ts/common/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import type { SqlConnection, SqlDialect, TableLayout } from './dialect.ts'
import type { KnownTables } from './known-tables.ts'
import { isValidUtf8 } from './names.ts'
import { keysOfPage, PAGE_BYTES, recordsOfTable } from './scan.ts'

/** One more than the longest page of `getTableRows`. */
const PAGE_KEYS = 1001
/** 255 characters of four bytes. */
const KEY_BYTES_MAX = 1020

export interface Listed {
  readonly connection: SqlConnection
  readonly tables: KnownTables
  readonly system: string
}

/** The next keys from a key on. No keys mean the end. */
export async function listRows(
  listed: Listed,
  table: ByteText,
  first: ByteText,
): Promise<readonly RowsOfKey[]> {
  const { connection, tables } = listed
  const layout = (await tables.layouts.of([table], connection)).get(table)
  for (let from = first; ;) {
    const inTable = layout === undefined ? [] : await keysInTable(listed, layout, from)
    const inRecords = tables.odd.has(table) ? await keysInRecords(connection, table, from) : []
    // Each list is complete only up to its last key.
    const [end] = [inTable.at(-1), inRecords.at(-1)]
      .filter((key) => key !== undefined)
      .toSorted(compareText)
    if (end === undefined) return []
    const keys = [...new Set([...inTable, ...inRecords])].filter((key) => key <= end)
    const places = keys.toSorted(compareText).map((key) => ({ table, key }))
    const found = (await tables.read(connection, places)).filter(({ rows }) => rows.length > 0)
    if (found.length > 0) return found
    from = `${end}\u0000`
  }
}

async function keysInTable(
  { connection, tables: { dialect }, system }: Listed,
  layout: TableLayout,
  from: ByteText,
): Promise<readonly ByteText[]> {
  const { sql } = layout.key
  // MySQL has no index in this order, and reads all keys of the table.
  const key = system === 'mysql' ? `CAST(${sql} AS BINARY)` : sql
  const isLater =
    system === 'mysql'
      ? `${key} >= ${dialect.bytes(from)}`
      : `${key} >= ${textBefore(dialect, from)} AND convert_to(${key},'UTF8') >= ${dialect.bytes(from)}`
  const [rows = []] = await connection.run(
    `SELECT DISTINCT ${key} FROM ${layout.sql} WHERE ${isLater} ORDER BY 1 LIMIT ${PAGE_KEYS}`,
  )
  const keys = rows.map(([one]) => one ?? '')
  return keysOfPage(connection, dialect, layout, keys)
}

/** The longest start of some bytes that is text. */
function textBefore(dialect: SqlDialect, bytes: ByteText): string {
  let [text = ''] = bytes.slice(0, KEY_BYTES_MAX).split('\u0000')
  while (!isValidUtf8(text)) text = text.slice(0, -1)
  return dialect.text(text)
}

async function keysInRecords(
  connection: SqlConnection,
  table: ByteText,
  from: ByteText,
): Promise<readonly ByteText[]> {
  let found: { readonly key: ByteText; readonly bytes: number }[] = []
  const least = () => found.toSorted((a, b) => compareText(a.key, b.key)).slice(0, PAGE_KEYS)
  for await (const { key, rows } of recordsOfTable(connection, table)) {
    if (key < from) continue
    const values = rows.flatMap(({ fields }) => Array.from(fields.values()))
    found.push({ key, bytes: values.reduce((sum, value) => sum + value.length, 0) })
    if (found.length === 2 * PAGE_KEYS) found = least()
  }
  let total = 0
  return least()
    .filter(({ bytes }, index) => (total += bytes) <= PAGE_BYTES || index === 0)
    .map(({ key }) => key)
}
