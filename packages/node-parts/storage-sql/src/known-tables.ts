import { bytesToText, type ByteText } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { RowsOfKey, StoredRow, TableKey } from '@bcos-ts/protocol/ports'
import type { SqlConnection, SqlDialect, TableLayout } from './dialect.ts'
import { fits, Layouts } from './layouts.ts'
import { OWN, recordOfKey } from './names.ts'
import { rowsOfRecord } from './odd-rows.ts'
import { findRecords, listRecords, readRecords, recordsOf } from './records.ts'
import { KEYS_PER_STATEMENT, portions, readStatement, rowsByKey, slices } from './statements.ts'

const TABLES = 'table '
const NAMES_AT_ONCE = 1000
/** A script is a transaction, which locks its tables. Every server has room for these. */
const READS_AT_ONCE = 50

/** What is known about the tables of an open database, and how their rows are read. */
export class KnownTables {
  readonly dialect: SqlDialect
  readonly layouts: Layouts
  /** The longest value of a column. */
  readonly valueBytesMax: number
  /** Tables with keys whose rows are in records. */
  readonly odd: Set<ByteText> = new Set()
  /** Whether a C++ node has written the last block. */
  isOfOtherNode = false
  /** The last block that bcos-ts has written. */
  ownBlock = -1
  /** The highest id of all rows, if it is known. */
  lastId: number | undefined

  constructor(
    dialect: SqlDialect,
    {
      foldsNames,
      statementBytesMax,
    }: { readonly foldsNames: boolean; readonly statementBytesMax: number },
  ) {
    this.dialect = dialect
    // Values are written with two digits for each byte.
    this.valueBytesMax = Math.floor(statementBytesMax / 2) - 65_536
    this.layouts = new Layouts(dialect, {
      foldsNames,
      readCatalogue: async (table, connection) => {
        const [found] = await this.read(connection, [{ table: Name.tables, key: table }])
        return found?.rows ?? []
      },
    })
  }

  /** Returns the last block, -1 for an empty database. The counter of the chain is newer when a C++ node wrote last. */
  async load(connection: SqlConnection): Promise<number> {
    const valueOf = (key: string): string => {
      const isKey = this.dialect.isExactly(this.dialect.quote('key'), [`'${key}'`])
      return `SELECT value FROM ${Name.currentState} WHERE ${isKey}`
    }
    const [own, number, lastId] = await connection.run(
      `SELECT block FROM ${OWN}state_; ${valueOf('current_number')}; ${valueOf('current_id')}`,
    )
    this.ownBlock = Number(own?.[0]?.[0])
    const block = Math.max(this.ownBlock, Number(number?.[0]?.[0] ?? -1))
    this.isOfOtherNode = block > this.ownBlock
    const last = lastId?.[0]?.[0] ?? (block < 0 ? 0 : undefined)
    this.lastId = last === undefined ? undefined : Number(last)
    await this.loadOdd(connection)
    if (this.odd.has(Name.currentState)) this.lastId = undefined
    return block
  }

  async loadOdd(connection: SqlConnection): Promise<void> {
    const tables = await listOddTables(connection)
    this.odd.clear()
    for (const table of tables) this.odd.add(table)
  }

  /** Those keys whose rows are in a record. What their table has of them are only copies for readers with SQL. */
  async inRecords<T extends TableKey>(
    connection: SqlConnection,
    places: readonly T[],
  ): Promise<ReadonlySet<T>> {
    const odd = places.filter(({ table }) => this.odd.has(table))
    const found = new Set<T>()
    for (const some of slices(odd, NAMES_AT_ONCE)) {
      const names = some.map(({ table, key }) => recordOfKey(table, key))
      const [rows = []] = await connection.run(findRecords(names))
      const existing = new Set(rows.map(([name]) => name))
      for (const [index, place] of some.entries()) if (existing.has(names[index])) found.add(place)
    }
    return found
  }

  /** The rows of some keys, in the same order. */
  async read(
    connection: SqlConnection,
    places: readonly TableKey[],
  ): Promise<readonly RowsOfKey[]> {
    const keys = keysByTable(places)
    const layouts = await this.layouts.of(keys.keys(), connection)
    const statements: string[] = []
    const asked: TableLayout[] = []
    for (const [table, ofTable] of keys) {
      const layout = layouts.get(table)
      const possible = layout === undefined ? [] : ofTable.filter((key) => fits(key, layout.key))
      if (layout === undefined) continue
      for (const some of slices(possible, KEYS_PER_STATEMENT)) {
        asked.push(layout)
        statements.push(readStatement(this.dialect, layout, some))
      }
    }
    const odd = places.filter(({ table }) => this.odd.has(table))
    const names = new Set(odd.map(({ table, key }) => recordOfKey(table, key)))
    for (const some of slices([...names], NAMES_AT_ONCE)) statements.push(readRecords(some))
    const results = []
    for (const some of slices(statements, READS_AT_ONCE)) {
      for (const script of portions(some, ';')) results.push(...(await connection.run(script)))
    }
    const found = new Map<ByteText, Map<ByteText, StoredRow[]>>()
    for (const [index, layout] of asked.entries()) {
      const rows = rowsByKey(layout, results[index] ?? [])
      const known = found.get(layout.name)
      if (known === undefined) found.set(layout.name, rows)
      else for (const [key, ofKey] of rows) known.set(key, ofKey)
    }
    const records = recordsOf(results.slice(asked.length).flat())
    return places.map(({ table, key }) => {
      const record = records.size === 0 ? undefined : records.get(recordOfKey(table, key))
      if (record !== undefined) return rowsOfRecord(record)
      return { table, key, rows: found.get(table)?.get(key) ?? [] }
    })
  }
}

/** The tables with rows in records. */
export async function listOddTables(connection: SqlConnection): Promise<readonly ByteText[]> {
  const tables: ByteText[] = []
  for (let after: string | undefined = TABLES; after !== undefined;) {
    const [names = []] = await connection.run(listRecords(TABLES, after, NAMES_AT_ONCE))
    const list = names.map(([name]) => name ?? '')
    after = list.at(-1)
    if (after === undefined) break
    const [rows] = await connection.run(readRecords(list))
    for (const bytes of recordsOf(rows).values()) tables.push(bytesToText(bytes))
  }
  return tables
}

function keysByTable(places: readonly TableKey[]): ReadonlyMap<ByteText, ByteText[]> {
  const keys = new Map<ByteText, ByteText[]>()
  for (const { table, key } of places) {
    // Their rows in MySQL are descriptions that other engines do not have.
    if (table === Name.tables && SYSTEM_TABLES.has(key)) continue
    const known = keys.get(table)
    if (known === undefined) keys.set(table, [key])
    else known.push(key)
  }
  return keys
}
