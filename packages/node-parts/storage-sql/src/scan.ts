/**
 * Reads all rows of a database in pages of a few megabytes. Tables are read in the order of their ids: the index of keys
 * in MySQL has no usable order, because it holds prefixes and ignores case and trailing spaces.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { CorruptStorageError } from '@bcos-ts/storage-crud'
import type { ScanPage } from '@bcos-ts/storage-crud/internal/server'
import type { ResultRows, SqlConnection, SqlDialect, TableLayout } from './dialect.ts'
import type { KnownTables } from './known-tables.ts'
import { OWN, recordOfKey } from './names.ts'
import { rowsOfRecord } from './odd-rows.ts'
import { findRecords, readRecords, recordsOf } from './records.ts'
import { readStatement, rowsByKey } from './statements.ts'

export const PAGE_BYTES: number = 4 * 1024 * 1024
const ROW_BYTES = 200
/** Rows of the first page of a table, and of any page. The number adapts to their size. */
const FIRST_COUNT = 100
const COUNT_MAX = 400
/** Tables that are looked up together. */
const TABLES_AT_ONCE = 200
const ROWS = 'rows '

export interface ScanPosition {
  /** Index in the list of tables. The records follow the last one. */
  readonly table: number
  /** The last id or the name of the last record; `undefined` at the start. */
  readonly after?: string | undefined
  readonly count?: number
}

/** Scans one database. */
export class Scanner {
  readonly #tables: KnownTables
  #names: readonly ByteText[] = []
  /** Ids in the current table whose keys were on earlier pages. Without them, such keys would be read for each page. */
  #passed = new IdSet()
  #current = -1

  constructor(tables: KnownTables) {
    this.#tables = tables
  }

  /** First the tables, then the records. */
  async page(
    connection: SqlConnection,
    position: ScanPosition | undefined,
    without: readonly string[] = [],
  ): Promise<ScanPage<ScanPosition>> {
    if (position === undefined) this.#names = await tablesOf(connection, this.#tables)
    const at = position ?? { table: 0 }
    const table = this.#names[at.table]
    if (table === undefined) {
      return this.#tables.odd.size > 0 ? recordPage(connection, at) : { rows: [], next: undefined }
    }
    if (at.after === undefined || at.table !== this.#current) this.#passed = new IdSet()
    this.#current = at.table
    const layout = await this.#layoutOf(connection, at.table)
    if (layout === undefined || without.includes(table)) {
      return { rows: [], next: { table: at.table + 1 } }
    }
    return this.#tablePage(connection, layout, at)
  }

  async #layoutOf(connection: SqlConnection, index: number): Promise<TableLayout | undefined> {
    const { layouts, odd, isOfOtherNode } = this.#tables
    const table = this.#names[index] ?? ''
    const count = index % TABLES_AT_ONCE === 0 ? TABLES_AT_ONCE : 1
    const layout = (await layouts.of(this.#names.slice(index, index + count), connection)).get(
      table,
    )
    if (layout === undefined && isOfOtherNode && !odd.has(table) && !SYSTEM_TABLES.has(table)) {
      const reason = 'a C++ node has created it, but the server shows no table of this exact name'
      throw new CorruptStorageError(table, reason)
    }
    return layout
  }

  /** A key belongs to the page with its lowest id. */
  async #tablePage(
    connection: SqlConnection,
    layout: TableLayout,
    { table, after = '-1', count = FIRST_COUNT }: ScanPosition,
  ): Promise<ScanPage<ScanPosition>> {
    const [listed = []] = await connection.run(
      `SELECT _id_,${layout.key.sql} FROM ${layout.sql} WHERE _id_ > ${after} ORDER BY _id_ LIMIT ${count}`,
    )
    const firsts = this.#newKeys(listed)
    const keys = await keysOfPage(connection, this.#tables.dialect, layout, [...firsts.keys()])
    const taken = [...firsts.values()][keys.length] ?? listed.length
    const last = listed[taken - 1]?.[0] ?? after
    const found = await this.#rowsOf(connection, layout, keys)
    for (const { rows } of found) {
      for (const { id } of rows) if (id > Number(last)) this.#passed.add(id)
    }
    const isEnd = taken === listed.length && listed.length < count
    return {
      rows: found.filter(({ rows }) => (rows[0]?.id ?? -1) > Number(after)),
      next: isEnd ? { table: table + 1 } : { table, after: last, count: nextCount(taken) },
    }
  }

  /** Each with the index of its first row. */
  #newKeys(listed: ResultRows): ReadonlyMap<ByteText, number> {
    const firsts = new Map<ByteText, number>()
    for (const [index, [id, key]] of listed.entries()) {
      if (typeof key !== 'string' || firsts.has(key) || this.#passed.has(Number(id))) continue
      firsts.set(key, index)
    }
    return firsts
  }

  /** Without the keys that have a record, which is what a node reads. */
  async #rowsOf(
    connection: SqlConnection,
    layout: TableLayout,
    keys: readonly ByteText[],
  ): Promise<readonly RowsOfKey[]> {
    if (keys.length === 0) return []
    const { dialect, odd } = this.#tables
    const table = layout.name
    const statements = [
      `${readStatement(dialect, layout, keys)} AND ${isOneOf(dialect, layout, keys)}`,
      ...(odd.has(table) ? [findRecords(keys.map((key) => recordOfKey(table, key)))] : []),
    ]
    const [result = [], names = []] = await connection.run(statements.join(';'))
    const records = new Set(names.map(([name]) => name))
    return Array.from(rowsByKey(layout, result), ([key, rows]) => ({ table, key, rows })).filter(
      ({ key }) => records.size === 0 || !records.has(recordOfKey(table, key)),
    )
  }
}

const nextCount = (taken: number): number => Math.min(2 * taken, COUNT_MAX)

function isOneOf(dialect: SqlDialect, { key }: TableLayout, keys: readonly ByteText[]): string {
  return dialect.isExactly(
    key.sql,
    keys.map((one) => dialect.text(one)),
  )
}

/** The first keys, whose rows fit into a page. The first key is always one of them. */
export async function keysOfPage(
  connection: SqlConnection,
  dialect: SqlDialect,
  layout: TableLayout,
  keys: readonly ByteText[],
): Promise<readonly ByteText[]> {
  const sums = ['COUNT(*)', ...layout.values.map(({ sql }) => `SUM(OCTET_LENGTH(${sql}))`)]
  let some = keys
  while (some.length > 1) {
    const [result] = await connection.run(
      `SELECT ${sums.join()} FROM ${layout.sql} WHERE ${isOneOf(dialect, layout, some)}`,
    )
    const [rows = 0, ...lengths] = (result?.[0] ?? []).map(Number)
    const bytes = lengths.reduce((sum, length) => sum + length, rows * ROW_BYTES)
    if (bytes <= PAGE_BYTES) break
    some = some.slice(0, Math.max(1, Math.floor(some.length * Math.min(0.5, PAGE_BYTES / bytes))))
  }
  return some
}

/** The names of all tables, the system tables first. Those of some are in records. */
export async function tablesOf(
  connection: SqlConnection,
  { odd }: KnownTables,
): Promise<readonly ByteText[]> {
  const [rows = []] = await connection.run(`SELECT table_name FROM ${Name.tables} ORDER BY _id_`)
  const names = new Set([...SYSTEM_TABLES.keys(), ...rows.map(([name]) => name ?? '')])
  if (odd.has(Name.tables)) {
    for await (const { key } of recordsOfTable(connection, Name.tables)) names.add(key)
  }
  return [...names]
}

/** Reads all records, because their names are hashes. */
export async function* recordsOfTable(
  connection: SqlConnection,
  table: ByteText,
): AsyncIterable<RowsOfKey> {
  for (let at: ScanPosition | undefined = { table: 0 }; at !== undefined;) {
    const { rows, next }: ScanPage<ScanPosition> = await recordPage(connection, at)
    yield* rows.filter((one) => one.table === table)
    at = next
  }
}

async function recordPage(
  connection: SqlConnection,
  { table, after = ROWS, count = FIRST_COUNT }: ScanPosition,
): Promise<ScanPage<ScanPosition>> {
  const [parts = []] = await connection.run(
    `SELECT name, OCTET_LENGTH(data) FROM ${OWN}data_ WHERE name > '${after}' AND name LIKE '${ROWS}%' ` +
      `ORDER BY name, part LIMIT ${count}`,
  )
  let bytes = 0
  const taken = parts.filter(([, length]) => (bytes += Number(length)) <= PAGE_BYTES)
  const names = [...new Set(taken.map(([name]) => name ?? ''))]
  if (names.length === 0) return { rows: [], next: undefined }
  const [records] = await connection.run(readRecords(names))
  const rows = Array.from(recordsOf(records).values(), rowsOfRecord)
  return {
    rows: rows.filter((one) => one.rows.length > 0),
    next: { table, after: names.at(-1), count: nextCount(taken.length) },
  }
}

const CHUNK_IDS = 8192

/** One bit for each id. The ids of a ledger are counted, so they lie close together. */
class IdSet {
  readonly #chunks = new Map<number, Uint8Array>()

  add(id: number): void {
    const [chunk, bit] = [Math.floor(id / CHUNK_IDS), id % CHUNK_IDS]
    const bits = this.#chunks.get(chunk) ?? new Uint8Array(CHUNK_IDS / 8)
    bits[bit >> 3] = (bits[bit >> 3] ?? 0) | (1 << (bit & 7))
    this.#chunks.set(chunk, bits)
  }

  has(id: number): boolean {
    const bit = id % CHUNK_IDS
    const byte = this.#chunks.get(Math.floor(id / CHUNK_IDS))?.[bit >> 3] ?? 0
    return (byte & (1 << (bit & 7))) !== 0
  }
}
