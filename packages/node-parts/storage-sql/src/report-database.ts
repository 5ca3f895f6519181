import { utf8ToText } from '@bcos-ts/common'
import type {
  ReportDatabase,
  ReportTable,
  ReportType,
  ReportValue,
} from '@bcos-ts/protocol/internal/ports'
import type { DatabaseAddress } from '@bcos-ts/storage-crud/server'
import { connect } from './connect.ts'
import type { DatabaseSystem, SqlConnection, SqlDialect } from './dialect.ts'
import { Link } from './link.ts'
import { loadDialect } from './load-dialect.ts'

/** Far below the smallest limit of a server. */
const STATEMENT_BYTES = 500_000
/** A connection is given back after this time, so that the node gets the last one of a small pool. */
const CONNECTION_MS = 5000
/** For fewer rows, the round trips of `COPY` cost more than it saves. */
const COPY_ROWS_MIN = 16
/** MySQL has no longer numbers. */
const MYSQL_DIGITS = 65
/** The end of the year 9999. */
const TIME_MAX = 253_402_300_799_999

/** In the text format of `COPY`. No other character has a meaning there. */
const ESCAPES: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\t': '\\t',
  '\n': '\\n',
  '\r': '\\r',
}

type Rows = readonly (readonly ReportValue[])[]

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
  /** Returns whether it has added the rows. `COPY` adds all or none, and the primary key refuses a row that exists. */
  const tryCopy = async (table: ReportTable, rows: Rows): Promise<boolean> => {
    const dialect = await loadDialect(system, address)
    try {
      return await link.use((connection) => copyNew(connection, dialect, table, rows))
    } catch (error) {
      if (dialect.failureOf(error) !== 'content') throw error
      return false
    }
  }
  return {
    create: async (tables) =>
      void (await run((dialect) => tables.map((table) => creation(dialect, table)))),
    greatest: async ({ name }, column) => {
      const [rows] = await run((dialect) => [`SELECT MAX(${dialect.quote(column)}) FROM ${name}`])
      const cell = rows?.[0]?.[0] ?? null
      return cell === null ? undefined : Number(cell)
    },
    write: async (table, rows) => {
      if (rows.length >= COPY_ROWS_MIN && (await tryCopy(table, rows))) return
      await run((dialect) => insertions(dialect, table, rows))
    },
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

/** Copies rows that begin after the last row of their table, and returns whether they did. Others probably exist. */
async function copyNew(
  connection: SqlConnection,
  dialect: SqlDialect,
  table: ReportTable,
  rows: Rows,
): Promise<boolean> {
  if (connection.copy === undefined) return false
  const names = Object.keys(table.columns).map((column) => dialect.quote(column))
  const types = Object.values(table.columns)
  const key = names.slice(0, table.keyLength)
  const first = key.map((_, at) => literal(dialect, types[at]!, rows[0]![at]!))
  const [last] = await connection.run(
    `SELECT (${key.join()}) < (${first.join()}) FROM ${table.name} ORDER BY ${key.join(' DESC,')} DESC LIMIT 1`,
  )
  if (last?.[0]?.[0] === 'f') return false
  const lines = rows.map((row) => row.map((value, at) => copyField(types[at]!, value)).join('\t'))
  await connection.copy(`COPY ${table.name} (${names.join()}) FROM STDIN`, `${lines.join('\n')}\n`)
  return true
}

function insertions(dialect: SqlDialect, table: ReportTable, rows: Rows): readonly string[] {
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

/** A value that the server cannot hold becomes `null`, so that no transaction stops the reports. */
function textOf(system: DatabaseSystem, type: ReportType, value: ReportValue): string | null {
  const isMysql = system === 'mysql'
  if (value === null) return null
  if (typeof value === 'boolean') return String(value)
  if (type === 'time') {
    if (Number(value) > TIME_MAX) return null
    return `${new Date(value).toISOString().slice(0, -1)}${isMysql ? '' : 'Z'}`
  }
  if (typeof value === 'number') return String(value)
  if (type === 'amount')
    return isMysql && value.length > MYSQL_DIGITS ? null : String(BigInt(value))
  // PostgreSQL has no text with this character.
  return value.replaceAll('\0', '\uFFFD')
}

function literal(dialect: SqlDialect, type: ReportType, value: ReportValue): string {
  const text = textOf(dialect.system, type, value)
  if (text === null) return 'NULL'
  if (type === 'time') return `'${text}'`
  if (typeof value !== 'string' || type === 'amount') return text
  return /^\w*$/.test(text) ? `'${text}'` : dialect.text(utf8ToText(text))
}

function copyField(type: ReportType, value: ReportValue): string {
  const text = textOf('postgres', type, value)
  return text === null ? '\\N' : text.replaceAll(/[\\\t\n\r]/g, (special) => ESCAPES[special]!)
}
