/**
 * PostgreSQL. Its tables have the names and columns of those in MySQL. Values of applications are text.
 * @module
 */
import { createHash } from 'node:crypto'
import { textToBytes, textToUtf8, toHex, utf8 } from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol/internal'
import type { NewTable, ServerTraits, SqlConnection, SqlDialect } from './dialect.ts'
import { plainLiteral } from './driver-help.ts'
import { OWN } from './names.ts'
import { selectFromArrays } from './postgres-arrays.ts'
import { BEGIN_SNAPSHOT, failureOf, openPostgres } from './postgres-connection.ts'

const NAME_BYTES_MAX = 63
/** The new version of a row then usually fits into its page, and no index changes. */
const ROOM_FOR_UPDATES = ' WITH (fillfactor = 85)'

/** The condition for tables `c` of this chain. `information_schema` would hide those that the user cannot read. */
const IS_OF_CHAIN =
  "c.relkind IN ('r', 'p') AND pg_table_is_visible(c.oid) AND " +
  `c.relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = to_regclass('${OWN}state_'))`

export const postgresDialect: SqlDialect = {
  system: 'postgres',
  connect: (address) => openPostgres(address, address.database),
  async createDatabase(address) {
    const server = await openPostgres(address, 'postgres')
    try {
      await server.run(
        `CREATE DATABASE ${quote(address.database)} ENCODING 'UTF8' TEMPLATE template0`,
      )
    } finally {
      server.destroy()
    }
  },
  failureOf,
  reservedColumns: /^(?:tableoid|[xc]min|[xc]max|ctid)$/,
  nameLengthMax: NAME_BYTES_MAX,
  nameOf: (original) => {
    const length = utf8(original).length
    const isPossible = length > 0 && length <= NAME_BYTES_MAX && !original.includes('\u0000')
    return isPossible ? original : undefined
  },
  originalOf: (name) => name,
  quote,
  bytes: (value) => plainLiteral(value) ?? `'\\x${toHex(textToBytes(value))}'::bytea`,
  text: (value) =>
    plainLiteral(value) ?? `convert_from('\\x${toHex(textToBytes(value))}'::bytea,'UTF8')`,
  selectFromArrays,
  replacing: (primary, columns) =>
    ` ON CONFLICT (${primary}) DO UPDATE SET ${columns.map((column) => `${column}=EXCLUDED.${column}`).join()}`,
  keeping: ' ON CONFLICT DO NOTHING',
  isExactly: (column, values) => `${column} IN (${values.join()})`,
  beginSnapshot: BEGIN_SNAPSHOT,
  idleLimit: (ms) => ({
    set: `SET LOCAL idle_in_transaction_session_timeout = ${ms}`,
    commit: 'COMMIT',
  }),
  nowMs: '(extract(epoch FROM clock_timestamp()) * 1000)::bigint',
  ownTables: [
    `CREATE TABLE IF NOT EXISTS ${OWN}state_ (id int PRIMARY KEY, format int NOT NULL, token bigint NOT NULL, ` +
      'holder text NOT NULL, owner text NOT NULL, beat bigint NOT NULL, block bigint NOT NULL)',
    `INSERT INTO ${OWN}state_ VALUES (1, 1, 0, '', '', 0, -1) ON CONFLICT DO NOTHING`,
    `CREATE TABLE IF NOT EXISTS ${OWN}data_ (name varchar(80) NOT NULL, part int NOT NULL, data bytea NOT NULL, ` +
      'PRIMARY KEY (name, part))',
  ].join(';'),
  async createSystemTables(connection) {
    const [columns = []] = await connection.run(
      columnsOf([...SYSTEM_TABLES.keys()].map((name) => `'${name}'`)),
    )
    const existing = new Set(columns.map(([table]) => table))
    const missing = [...SYSTEM_TABLES.values()].filter(({ name }) => !existing.has(name))
    if (missing.length > 0) await connection.run(missing.map(createSystemTable).join(';'))
  },
  repairsOf,
  createTable,
  columnsOf,
  holds: (type) => (type === 'bytea' ? 'bytes' : 'utf8'),
  inspect,
}

function quote(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
}

function columnsOf(tables: readonly string[]): string {
  const length =
    "CASE WHEN a.atttypid = 'varchar'::regtype AND a.atttypmod > 0 THEN a.atttypmod - 4 END"
  return (
    `SELECT c.relname, a.attname, a.atttypid::regtype, ${length}, 'utf8' FROM pg_class c ` +
    'JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped ' +
    `WHERE c.relname = ANY (ARRAY[${tables.join()}]::name[]) AND ${IS_OF_CHAIN} ORDER BY c.relname, a.attnum`
  )
}

const BINARY: ReadonlySet<string> = new Set([
  Name.hashToBlock,
  Name.hashToHeader,
  Name.blockToNonces,
])

function createSystemTable({
  name,
  keyField,
  valueFields,
}: {
  readonly name: string
  readonly keyField: string
  readonly valueFields: readonly string[]
}): string {
  const table = { sql: quote(name), name, key: quote(keyField), values: valueFields.map(quote) }
  return createWith(table, BINARY.has(name) ? 'bytea' : 'text')
}

/** Account tables contain code. */
function createTable(table: NewTable): string {
  const isAccount = table.name.startsWith('c_') || table.name.startsWith('_contract_data_')
  return createWith(table, isAccount ? 'bytea' : 'text', ROOM_FOR_UPDATES)
}

function createWith({ sql, key, values }: NewTable, type: string, options = ''): string {
  const columns = [
    `_id_ bigint CONSTRAINT ${indexName('id', sql)} PRIMARY KEY`,
    '_num_ bigint NOT NULL',
    '_status_ int NOT NULL',
    `${key} varchar(255) COLLATE "C"`,
    ...values.map((value) => `${value} ${type}`),
  ]
  return `CREATE TABLE ${sql} (${columns.join()})${options}; ${createIndex(sql, key)}`
}

function createIndex(table: string, key: string): string {
  return `CREATE INDEX ${indexName('key', table)} ON ${table} (${key})`
}

/** Indexes and tables share their names. No table gets one of this form. */
function indexName(kind: 'id' | 'key', table: string): string {
  return `${OWN}${kind}_${createHash('sha256').update(table).digest('hex').slice(0, 40)}`
}

/**
 * Earlier releases gave the primary key a name that a table can need, and left a table without an index on its key when
 * its name ended like that of another.
 */
async function repairsOf(connection: SqlConnection): Promise<readonly string[]> {
  const hasIndex = 'EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indkey[0] = 4)'
  const isNamed = `starts_with(i.relname, '${OWN}id_')`
  const [rows = []] = await connection.run(
    `SELECT c.relname, k.attname, i.relname, ${hasIndex}, ${isNamed} FROM pg_class c ` +
      "JOIN pg_attribute s ON s.attrelid = c.oid AND s.attnum = 3 AND s.attname = '_status_' " +
      'JOIN pg_attribute k ON k.attrelid = c.oid AND k.attnum = 4 ' +
      'JOIN pg_index p ON p.indrelid = c.oid AND p.indisprimary JOIN pg_class i ON i.oid = p.indexrelid ' +
      `WHERE ${IS_OF_CHAIN} AND pg_has_role(c.relowner, 'USAGE') AND NOT (${hasIndex} AND ${isNamed})`,
  )
  return rows.map((row) => {
    const [table = '', key = '', primary] = row.map((name) => quote(textToUtf8(name ?? '')))
    const statements = ['SET LOCAL statement_timeout = 0']
    if (row[3] !== 't') statements.push(createIndex(table, key))
    if (row[4] !== 't')
      statements.push(`ALTER INDEX ${primary} RENAME TO ${indexName('id', table)}`)
    return statements.join(';')
  })
}

/** The server takes a gigabyte. Shorter statements need less memory. */
const STATEMENT_BYTES_MAX = 64 * 1024 * 1024
/** A table takes about four locks, and a transaction leaves three quarters of all to other sessions. */
const LOCKS_PER_TABLE = 16

async function inspect(connection: SqlConnection): Promise<ServerTraits> {
  const [rows] = await connection.run(
    "SELECT current_setting('fsync'), " +
      "current_setting('max_locks_per_transaction')::int * current_setting('max_connections')::int",
  )
  const [fsync, locks] = rows?.[0] ?? []
  const warnings =
    fsync === 'on'
      ? []
      : ['fsync of the database server is off: a power failure can lose votes and blocks']
  return {
    warnings,
    statementBytesMax: STATEMENT_BYTES_MAX,
    foldsTableNames: false,
    tablesMax: Math.ceil(Number(locks) / LOCKS_PER_TABLE),
    compresses: false,
  }
}
