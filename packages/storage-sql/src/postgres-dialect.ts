/**
 * PostgreSQL. Its tables have the names and columns of those in MySQL. Values of applications are text.
 * @module
 */
import {
  bytesToText,
  type ByteText,
  fromHex,
  textToBytes,
  toHex,
  utf8,
  utf8ToText,
} from '@bcos-ts/common'
import { SYSTEM_TABLES, SystemTableName as Name } from '@bcos-ts/protocol'
import type { DatabaseAddress } from '@bcos-ts/storage-crud/server'
import { Client } from 'pg'
import type {
  Cell,
  NewTable,
  ResultRows,
  ServerTraits,
  SqlConnection,
  SqlDialect,
} from './dialect.ts'
import { codeOf, CONNECT_MS, plainLiteral, QUERY_MS } from './driver-help.ts'
import { isAscii, OWN } from './names.ts'

const NAME_BYTES_MAX = 63

const SESSION =
  "SET standard_conforming_strings = on; SET bytea_output = 'hex'; SET client_min_messages = error; " +
  "SET synchronous_commit = on; SET lock_timeout = '20s'"

const UNKNOWN_DATABASE = '3D000'
/** Authentication, permissions. */
const REFUSAL = /^(?:28|42501)/
/** Duplicate column, too many columns, too large row. */
const IMPOSSIBLE = /^(?:42701|54011|54000)$/
const BYTEA = 17
/** Any number: advisory locks belong to one database. */
const LOCK = 20_261_224

export const postgresDialect: SqlDialect = {
  connect: open,
  isMissing: (error) => codeOf(error) === UNKNOWN_DATABASE,
  async createDatabase(address) {
    const server = await open({ ...address, database: 'postgres' })
    try {
      await server.run(
        `CREATE DATABASE ${quote(address.database)} ENCODING 'UTF8' TEMPLATE template0`,
      )
    } finally {
      server.destroy()
    }
  },
  isRefusal: (error) => REFUSAL.test(codeOf(error)),
  isImpossibleTable: (error) => IMPOSSIBLE.test(codeOf(error)),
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
  replacing: (primary, columns) =>
    ` ON CONFLICT (${primary}) DO UPDATE SET ${columns.map((column) => `${column}=EXCLUDED.${column}`).join()}`,
  isExactly: (column, values) => `${column} IN (${values.join()})`,
  // The first query takes the snapshot.
  beginSnapshot: 'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1',
  nowMs: '(extract(epoch FROM clock_timestamp()) * 1000)::bigint',
  tryLock: `SELECT pg_try_advisory_lock(${LOCK})`,
  ownTables: [
    `CREATE TABLE IF NOT EXISTS ${OWN}state_ (id int PRIMARY KEY, format int NOT NULL, token bigint NOT NULL, ` +
      'holder text NOT NULL, owner text NOT NULL, beat bigint NOT NULL, block bigint NOT NULL)',
    `INSERT INTO ${OWN}state_ VALUES (1, 1, 0, '', '', 0, -1) ON CONFLICT DO NOTHING`,
    `CREATE TABLE IF NOT EXISTS ${OWN}data_ (name varchar(80) NOT NULL, part int NOT NULL, data bytea NOT NULL, ` +
      'PRIMARY KEY (name, part))',
  ].join(';'),
  systemTables: () => [...SYSTEM_TABLES.values()].map(createSystemTable).join(';'),
  createTable,
  columnsOf: (tables) =>
    "SELECT table_name, column_name, data_type, character_maximum_length, 'utf8' FROM information_schema.columns " +
    `WHERE table_schema = current_schema() AND table_name IN (${tables.join()}) ORDER BY table_name, ordinal_position`,
  holds: (type) => (type === 'bytea' ? 'bytes' : 'utf8'),
  inspect,
}

function quote(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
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
  return createWith(table, isAccount ? 'bytea' : 'text')
}

function createWith({ sql, key, values }: NewTable, type: string): string {
  const columns = [
    '_id_ bigint PRIMARY KEY',
    '_num_ bigint NOT NULL',
    '_status_ int NOT NULL',
    `${key} varchar(255) COLLATE "C"`,
    ...values.map((value) => `${value} ${type}`),
  ]
  const index = quote(`${OWN}${toHex(textToBytes(utf8ToText(sql))).slice(-40)}`)
  return `CREATE TABLE IF NOT EXISTS ${sql} (${columns.join()}); CREATE INDEX IF NOT EXISTS ${index} ON ${sql} (${key})`
}

async function inspect(connection: SqlConnection): Promise<ServerTraits> {
  const [encoding, fsync] = await connection.run('SHOW server_encoding; SHOW fsync')
  if (encoding?.[0]?.[0] !== 'UTF8') {
    throw new Error(`the encoding of the database is ${encoding?.[0]?.[0]}, UTF8 is needed`)
  }
  const warnings =
    fsync?.[0]?.[0] === 'on'
      ? []
      : ['fsync of the database server is off: a power failure can lose votes and blocks']
  return { warnings, statementBytesMax: STATEMENT_BYTES_MAX, foldsTableNames: false }
}

/** The server takes a gigabyte. Shorter statements need less memory. */
const STATEMENT_BYTES_MAX = 64 * 1024 * 1024

async function open(address: DatabaseAddress): Promise<SqlConnection> {
  const client = new Client({
    ...address,
    connectionTimeoutMillis: CONNECT_MS,
    keepAlive: true,
    application_name: 'bcos-ts',
    types: { getTypeParser: (type: number) => (type === BYTEA ? textOfBytea : textOfValue) },
  })
  // Reported by the next query. Without a listener the event would end the thread.
  client.on('error', () => {})
  const session = new PostgresConnection(client)
  try {
    await client.connect()
    await session.run(SESSION)
  } catch (error) {
    session.destroy()
    throw error
  }
  return session
}

function textOfBytea(value: string): ByteText {
  return bytesToText(fromHex(value.slice(2)))
}

function textOfValue(value: string): ByteText {
  return isAscii(value) ? value : utf8ToText(value)
}

class PostgresConnection implements SqlConnection {
  readonly #client: Client

  constructor(client: Client) {
    this.#client = client
  }

  async run(script: string): Promise<readonly ResultRows[]> {
    let timer: NodeJS.Timeout | undefined
    const overdue = new Promise<never>((_, reject) => {
      timer = setTimeout(() => {
        this.destroy()
        reject(new Error(`no answer in ${QUERY_MS / 1000} s`))
      }, QUERY_MS)
    })
    try {
      const query = this.#client.query<Cell[]>({ text: script, rowMode: 'array' })
      const result = await Promise.race([query, overdue])
      const results = Array.isArray(result) ? result : [result]
      return results.map(({ rows }: { readonly rows: ResultRows }) => rows)
    } finally {
      clearTimeout(timer)
    }
  }

  /** `end` would wait for a server that does not answer. */
  destroy(): void {
    const { stream } = this.#client.connection
    stream.destroy()
  }
}
