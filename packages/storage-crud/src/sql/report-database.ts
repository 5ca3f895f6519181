import { utf8ToText } from '@bcos-ts/common'
import type { ReportDatabase, ReportTable, ReportType, ReportValue } from '@bcos-ts/protocol/ports'
import type { DatabaseAddress } from '../server/index.ts'
import { connect } from './connect.ts'
import type { DatabaseSystem, SqlDialect } from './dialect.ts'
import { Link } from './link.ts'
import { loadDialect } from './load-dialect.ts'

/** Far below the smallest limit of a server. */
const STATEMENT_BYTES = 500_000
/** A connection is given back after this time, so that the node gets the last one of a small pool. */
const CONNECTION_MS = 5000
/** MySQL has no longer numbers. */
const MYSQL_DIGITS = 65
/** The end of the year 9999. */
const TIME_MAX = 253_402_300_799_999

const TYPES: Readonly<Record<DatabaseSystem, Readonly<Record<ReportType, string>>>> = {
  mysql: {
    integer: 'BIGINT',
    boolean: 'BOOLEAN',
    time: 'DATETIME(3)',
    amount: `DECIMAL(${MYSQL_DIGITS},0)`,
    word: 'VARCHAR(80) CHARACTER SET ascii',
    text: 'MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin',
  },
  postgres: {
    integer: 'bigint',
    boolean: 'boolean',
    time: 'timestamptz',
    amount: 'numeric(78,0)',
    word: 'varchar(80) COLLATE "C"',
    text: 'text',
  },
}

/** Tables for reporting tools in MySQL, MariaDB or PostgreSQL. Times are in UTC. */
export function sqlReports(system: DatabaseSystem, address: DatabaseAddress): ReportDatabase {
  let isClosed = false
  const link = new Link(async () => {
    const connection = await connect(await loadDialect(system, address), address, {
      createsDatabase: true,
    })
    if (isClosed) connection.destroy()
    setTimeout(() => void link.release(), CONNECTION_MS).unref()
    return connection
  })
  const run = async (scriptsOf: (dialect: SqlDialect) => readonly string[]) => {
    const scripts = scriptsOf(await loadDialect(system, address))
    return link.use(async (connection) => {
      const results = []
      for (const script of scripts) results.push(...(await connection.run(script)))
      return results
    })
  }
  return {
    create: async (tables) =>
      void (await run((dialect) => tables.map((table) => creation(dialect, table)))),
    greatest: async ({ name }, column) => {
      const [rows] = await run((dialect) => [`SELECT MAX(${dialect.quote(column)}) FROM ${name}`])
      const cell = rows?.[0]?.[0] ?? null
      return cell === null ? undefined : Number(cell)
    },
    write: async (table, rows) => void (await run((dialect) => insertions(dialect, table, rows))),
    remove: async ({ name, columns }, values) =>
      void (await run((dialect) => {
        const conditions = Object.entries(values).map(
          ([column, value]) =>
            `${dialect.quote(column)} = ${literal(dialect, columns[column]!, value)}`,
        )
        return [`DELETE FROM ${name} WHERE ${conditions.join(' AND ')}`]
      })),
    close: async () => {
      isClosed = true
      link.close()
    },
  }
}

function creation(dialect: SqlDialect, { name, columns, keyLength, indexed }: ReportTable): string {
  const types = TYPES[dialect.system]
  const key = Object.keys(columns)
    .slice(0, keyLength)
    .map((column) => dialect.quote(column))
  const parts = Object.entries(columns).map(
    ([column, type]) => `${dialect.quote(column)} ${types[type]}`,
  )
  const start = `CREATE TABLE IF NOT EXISTS ${name} (${parts.join()}, PRIMARY KEY (${key.join()})`
  // In MySQL, an index of its own would need a further right.
  if (dialect.system === 'mysql') {
    return `${start}${indexed.map((column) => `, KEY (${dialect.quote(column)})`).join('')}) ENGINE=InnoDB`
  }
  const indexes = indexed.map(
    (column) =>
      `;CREATE INDEX IF NOT EXISTS ${name}_${column} ON ${name} (${dialect.quote(column)})`,
  )
  return `${start})${indexes.join('')}`
}

function insertions(
  dialect: SqlDialect,
  table: ReportTable,
  rows: readonly (readonly ReportValue[])[],
): readonly string[] {
  const names = Object.keys(table.columns).map((column) => dialect.quote(column))
  const types = Object.values(table.columns)
  const end = dialect.replacing(
    names.slice(0, table.keyLength).join(),
    names.slice(table.keyLength),
  )
  const lists: string[] = []
  for (const row of rows) {
    const values = `(${row.map((value, at) => literal(dialect, types[at]!, value)).join()})`
    const hasRoom = lists.length > 0 && lists.at(-1)!.length + values.length < STATEMENT_BYTES
    lists.push(hasRoom ? `${lists.pop()},${values}` : values)
  }
  return lists.map((list) => `INSERT INTO ${table.name} (${names.join()}) VALUES ${list}${end}`)
}

/** A value that the server cannot hold becomes NULL, so that no transaction stops the reports. */
function literal(dialect: SqlDialect, type: ReportType, value: ReportValue): string {
  const isMysql = dialect.system === 'mysql'
  if (value === null) return 'NULL'
  if (typeof value === 'boolean') return String(value)
  if (type === 'time') {
    if (Number(value) > TIME_MAX) return 'NULL'
    return `'${new Date(value).toISOString().slice(0, -1)}${isMysql ? '' : 'Z'}'`
  }
  if (typeof value === 'number') return String(value)
  if (type === 'amount')
    return isMysql && value.length > MYSQL_DIGITS ? 'NULL' : String(BigInt(value))
  if (/^\w*$/.test(value)) return `'${value}'`
  // PostgreSQL has no text with this character.
  return dialect.text(utf8ToText(value.replaceAll('\0', '\uFFFD')))
}
