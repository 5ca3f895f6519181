/**
 * Reads all rows of a database in pages, for exports and comparisons.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol'
import type { ScanPage } from '@bcos-ts/storage-crud/server'
import type { SqlConnection, SqlDialect, TableLayout } from './dialect.ts'
import type { Layouts } from './layouts.ts'
import { rowsOfRecord } from './odd-rows.ts'
import { listRecords, readRecords, recordsOf } from './records.ts'
import { readStatement, rowsByKey } from './statements.ts'

const PAGE_KEYS = 500
const ROWS = 'rows '

export interface Scanner {
  readonly dialect: SqlDialect
  readonly layouts: Layouts
  /** Result of {@link tablesOf}. */
  readonly tables: readonly ByteText[]
}

export interface ScanPosition {
  readonly table: number
  /** Highest key so far; `undefined` at the start of a table. */
  readonly key?: ByteText | undefined
}

/** First the tables, then the records. */
export async function scanPage(
  connection: SqlConnection,
  scanner: Scanner,
  { table: index, key: after }: ScanPosition,
): Promise<ScanPage<ScanPosition>> {
  const table = scanner.tables[index]
  if (table === undefined) return recordPage(connection, index, after)
  const layout = (await scanner.layouts.of([table], connection)).get(table)
  if (layout === undefined) return { rows: [], next: { table: index + 1 } }
  const keys = await keysAfter(connection, { layout, after, dialect: scanner.dialect })
  const last = keys.at(-1)
  if (last === undefined) return { rows: [], next: { table: index + 1 } }
  const [rows = []] = await connection.run(readStatement(scanner.dialect, layout, keys))
  const found = Array.from(rowsByKey(layout, rows), ([key, ofKey]) => ({ table, key, rows: ofKey }))
  return { rows: found, next: { table: index, key: last } }
}

/** The names of all tables. Those of some are in records. */
export async function tablesOf(
  connection: SqlConnection,
  hasRecords: boolean,
): Promise<readonly ByteText[]> {
  const [rows = []] = await connection.run(`SELECT table_name FROM ${Name.tables} ORDER BY _id_`)
  const names = new Set([...SYSTEM_TABLES.keys(), ...rows.map(([name]) => name ?? '')])
  for (let after: string | undefined = hasRecords ? ROWS : undefined; after !== undefined;) {
    const { rows: found, next } = await recordPage(connection, 0, after)
    for (const { table, key } of found) if (table === Name.tables) names.add(key)
    after = next?.key
  }
  return [...names]
}

async function keysAfter(
  connection: SqlConnection,
  {
    layout,
    after,
    dialect,
  }: {
    readonly layout: TableLayout
    readonly after: ByteText | undefined
    readonly dialect: SqlDialect
  },
): Promise<readonly ByteText[]> {
  const { sql, key } = layout
  const where = after === undefined ? '' : ` WHERE ${key.sql} > ${dialect.text(after)}`
  const [rows = []] = await connection.run(
    `SELECT DISTINCT ${key.sql} FROM ${sql}${where} ORDER BY ${key.sql} LIMIT ${PAGE_KEYS}`,
  )
  return rows.flatMap(([one]) => (one === null || one === undefined ? [] : [one]))
}

async function recordPage(
  connection: SqlConnection,
  index: number,
  after = ROWS,
): Promise<ScanPage<ScanPosition>> {
  const [names = []] = await connection.run(listRecords(ROWS, after, PAGE_KEYS))
  const list = names.map(([name]) => name ?? '')
  const last = list.at(-1)
  if (last === undefined) return { rows: [], next: undefined }
  const [parts] = await connection.run(readRecords(list))
  const rows = Array.from(recordsOf(parts).values(), rowsOfRecord)
  return { rows, next: { table: index, key: last } }
}
