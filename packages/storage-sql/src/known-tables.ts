import { bytesToText, type ByteText } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol'
import type { RowsOfKey, TableKey } from '@bcos-ts/protocol/ports'
import type { SqlConnection, SqlDialect, TableLayout } from './dialect.ts'
import { fits, Layouts } from './layouts.ts'
import { OWN, recordOfKey } from './names.ts'
import { rowsOfRecord } from './odd-rows.ts'
import { listRecords, readRecords, recordsOf } from './records.ts'
import { readStatement, rowsByKey } from './statements.ts'

const TABLES = 'table '
const NAMES_AT_ONCE = 1000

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
    await this.#loadOdd(connection)
    return block
  }

  async #loadOdd(connection: SqlConnection): Promise<void> {
    this.odd.clear()
    for (let after: string | undefined = TABLES; after !== undefined;) {
      const [names = []] = await connection.run(listRecords(TABLES, after, NAMES_AT_ONCE))
      const list = names.map(([name]) => name ?? '')
      after = list.at(-1)
      if (after === undefined) return
      const [rows] = await connection.run(readRecords(list))
      for (const bytes of recordsOf(rows).values()) this.odd.add(bytesToText(bytes))
    }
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
      if (layout === undefined || possible.length === 0) continue
      asked.push(layout)
      statements.push(readStatement(this.dialect, layout, possible))
    }
    const odd = places.filter(({ table }) => this.odd.has(table))
    if (odd.length > 0) {
      statements.push(readRecords(odd.map(({ table, key }) => recordOfKey(table, key))))
    }
    const results = statements.length === 0 ? [] : await connection.run(statements.join(';'))
    const found = new Map(
      asked.map((layout, index) => [layout.name, rowsByKey(layout, results[index] ?? [])]),
    )
    const records = odd.length > 0 ? recordsOf(results.at(-1)) : undefined
    return places.map(({ table, key }) => {
      const record = records?.get(recordOfKey(table, key))
      if (record !== undefined) return rowsOfRecord(record)
      return { table, key, rows: found.get(table)?.get(key) ?? [] }
    })
  }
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
