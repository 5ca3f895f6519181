/**
 * MySQL and MariaDB, with the tables of C++ nodes (protocol/storage-engines §5).
 * @module
 */
import { bytesToText, type ByteText, textToBytes, toHex } from '@bcos-ts/common'
import type { VersionRules } from '@bcos-ts/protocol'
import type { DatabaseAddress } from '@bcos-ts/storage-crud/server'
import { type Connection, createConnection } from 'mysql2'
import type {
  Cell,
  Column,
  NewTable,
  ResultRows,
  ServerTraits,
  SqlConnection,
  SqlDialect,
} from './dialect.ts'
import { codeOf, CONNECT_MS, plainLiteral, QUERY_MS } from './driver-help.ts'
import { mysqlSystemTables } from './mysql-system-tables.ts'
import { OWN } from './names.ts'

const NAME_LENGTH_MAX = 64

/** TiDB takes 6 MB per row, whatever it takes per statement. */
const TIDB_STATEMENT_BYTES_MAX = 8 * 1024 * 1024

/**
 * Zero is an ordinary id, and a value that does not fit is an error. Text is always quoted with `'` and written as
 * hexadecimal digits when it needs an escape, so no mode of the server changes its meaning.
 */
const SESSION =
  "SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION,NO_AUTO_VALUE_ON_ZERO'," +
  ' SESSION innodb_lock_wait_timeout = 20;' +
  // Reads during a commit need the snapshot of their transaction.
  'SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ'

const UNKNOWN_DATABASE = 'ER_BAD_DB_ERROR'
const REFUSALS: ReadonlySet<string> = new Set([
  'ER_ACCESS_DENIED_ERROR',
  'ER_DBACCESS_DENIED_ERROR',
  'ER_TABLEACCESS_DENIED_ERROR',
  'ER_NOT_SUPPORTED_AUTH_MODE',
  'ER_HOST_NOT_PRIVILEGED',
])
const IMPOSSIBLE: ReadonlySet<string> = new Set([
  'ER_TOO_BIG_ROWSIZE',
  'ER_TOO_MANY_FIELDS',
  'ER_DUP_FIELDNAME',
  'ER_WRONG_COLUMN_NAME',
  'ER_WRONG_TABLE_NAME',
  'ER_TOO_LONG_IDENT',
])

export const mysqlDialect: SqlDialect = {
  connect: (address) => open(address, address.database),
  isMissing: (error) => codeOf(error) === UNKNOWN_DATABASE,
  async createDatabase(address) {
    const server = await open(address, undefined)
    try {
      const name = quote(address.database)
      await server.run(`CREATE DATABASE IF NOT EXISTS ${name} DEFAULT CHARACTER SET utf8mb4`)
    } finally {
      server.destroy()
    }
  },
  isRefusal: (error) => REFUSALS.has(codeOf(error)),
  isImpossibleTable: (error) => IMPOSSIBLE.has(codeOf(error)),
  nameLengthMax: NAME_LENGTH_MAX,
  // C++ nodes double backslashes, and the server takes both.
  nameOf: (original) => {
    const name = original.replaceAll('\\', '\\\\')
    const isPossible = /^[^\0\ud800-\udfff]+$/.test(name) && !name.endsWith(' ')
    return isPossible && name.length <= NAME_LENGTH_MAX ? name : undefined
  },
  originalOf: (name) => name.replaceAll('\\\\', '\\'),
  quote,
  bytes,
  text,
  replacing: (_primary, columns) =>
    ` ON DUPLICATE KEY UPDATE ${columns.map((column) => `${column}=VALUES(${column})`).join()}`,
  // The first condition uses the index, whose collation may ignore the case of letters.
  isExactly: (column, values) =>
    `${column} IN (${values.join()}) AND CAST(${column} AS BINARY) IN (${values.join()})`,
  beginSnapshot: 'START TRANSACTION WITH CONSISTENT SNAPSHOT',
  nowMs: 'CAST(UNIX_TIMESTAMP(NOW(3)) * 1000 AS UNSIGNED)',
  tryLock: "SELECT GET_LOCK(LEFT(CONCAT('bcos-ts ', SHA1(DATABASE())), 60), 0)",
  ownTables: [
    `CREATE TABLE IF NOT EXISTS ${OWN}state_ (id INT PRIMARY KEY, format INT NOT NULL, token BIGINT NOT NULL, ` +
      'holder VARCHAR(255) NOT NULL, owner VARCHAR(255) NOT NULL, beat BIGINT NOT NULL, block BIGINT NOT NULL) ENGINE=InnoDB',
    `INSERT IGNORE INTO ${OWN}state_ VALUES (1, 1, 0, '', '', 0, -1)`,
    `CREATE TABLE IF NOT EXISTS ${OWN}data_ (name VARCHAR(80) NOT NULL, part INT NOT NULL, data LONGBLOB NOT NULL, ` +
      'PRIMARY KEY (name, part)) ENGINE=InnoDB DEFAULT CHARSET=ascii',
  ].join(';'),
  systemTables: (rules) => mysqlSystemTables(rules).join(';'),
  createTable,
  columnsOf: (tables) =>
    'SELECT TABLE_NAME, COLUMN_NAME, DATA_TYPE, CHARACTER_MAXIMUM_LENGTH, CHARACTER_SET_NAME FROM information_schema.COLUMNS ' +
    `WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME IN (${tables.join()}) ORDER BY TABLE_NAME, ORDINAL_POSITION`,
  holds: (type, charset): Column['holds'] => {
    if (/blob|binary/i.test(type)) return 'bytes'
    return charset === 'utf8mb4' ? 'utf8' : 'ascii'
  },
  inspect,
}

function quote(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``
}

function bytes(value: ByteText): string {
  return plainLiteral(value) ?? `X'${toHex(textToBytes(value))}'`
}

function text(value: ByteText): string {
  return plainLiteral(value) ?? `_utf8mb4 X'${toHex(textToBytes(value))}'`
}

function createTable({ sql, name, key, values }: NewTable, rules: VersionRules): string {
  const isAccount = name.startsWith('c_') || name.startsWith('_contract_data_')
  const isBlob = rules.storesSqlBytes || (isAccount && rules.storesSqlAccountBytes)
  const type = isBlob ? 'MEDIUMBLOB' : 'MEDIUMTEXT'
  const columns = [
    '`_id_` BIGINT UNSIGNED AUTO_INCREMENT',
    ...(rules.hasSqlHashColumn ? ['`_hash_` VARCHAR(128) DEFAULT NULL'] : []),
    '`_num_` BIGINT NOT NULL',
    '`_status_` INT NOT NULL',
    `${key} VARCHAR(255) DEFAULT ''`,
    ...values.map((value) => `${value} ${type}`),
    `PRIMARY KEY (\`_id_\`), KEY (${key}(191)), KEY (\`_num_\`)`,
  ]
  const format = rules.storesSqlBytes ? ' ROW_FORMAT=COMPRESSED' : ''
  return `CREATE TABLE IF NOT EXISTS ${sql} (${columns.join()}) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4${format}`
}

async function inspect(connection: SqlConnection): Promise<ServerTraits> {
  const [rows] = await connection.run(
    'SELECT @@innodb_flush_log_at_trx_commit, @@max_allowed_packet, @@lower_case_table_names, VERSION()',
  )
  const [flush, packet, folding, version] = rows?.[0] ?? []
  const isTidb = version?.includes('TiDB') === true
  const warnings =
    flush === '1'
      ? []
      : [
          'innodb_flush_log_at_trx_commit of the database server is not 1: a power failure can lose votes and blocks',
        ]
  const statementBytesMax = Math.min(Number(packet), isTidb ? TIDB_STATEMENT_BYTES_MAX : Infinity)
  return { warnings, statementBytesMax, foldsTableNames: folding !== '0' }
}

async function open(
  { host, port, user, password }: DatabaseAddress,
  database: string | undefined,
): Promise<SqlConnection> {
  const connection = createConnection({
    host,
    port,
    user,
    password,
    ...(database !== undefined && { database }),
    charset: 'utf8mb4',
    connectTimeout: CONNECT_MS,
    enableKeepAlive: true,
    multipleStatements: true,
    rowsAsArray: true,
    typeCast: (field): Cell => {
      const value = field.buffer()
      return value === null ? null : bytesToText(value)
    },
  })
  // Reported by the next query. Without a listener the event would end the thread.
  connection.on('error', () => {})
  const session = new MysqlConnection(connection)
  await session.run(SESSION)
  return session
}

class MysqlConnection implements SqlConnection {
  readonly #connection: Connection

  constructor(connection: Connection) {
    this.#connection = connection
  }

  run(script: string): Promise<readonly ResultRows[]> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        this.destroy()
        reject(new Error(`no answer in ${QUERY_MS / 1000} s`))
      }, QUERY_MS)
      // The first statement makes the result a list of results in all cases.
      this.#connection.query(`DO 0;${script}`, (error: Error | null, results: unknown) => {
        clearTimeout(timer)
        if (error !== null) reject(error)
        else resolve(Array.isArray(results) ? results.slice(1).map(rowsOf) : [])
      })
    })
  }

  destroy(): void {
    this.#connection.destroy()
  }
}

function rowsOf(result: unknown): ResultRows {
  return Array.isArray(result) ? result : []
}
