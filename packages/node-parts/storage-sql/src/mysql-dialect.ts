/**
 * MySQL and MariaDB, with the tables of C++ nodes (protocol/storage-engines §5).
 * @module
 */
import { type ByteText, textToBytes, toHex } from '@bcos-ts/common'
import type { VersionRules } from '@bcos-ts/protocol'
import type { Column, NewTable, ServerTraits, SqlConnection, SqlDialect } from './dialect.ts'
import { plainLiteral } from './driver-help.ts'
import { openMysql } from './mysql-connection.ts'
import { failureOf } from './mysql-failures.ts'
import { catalogueRepairs, mysqlSystemTables } from './mysql-system-tables.ts'
import { OWN } from './names.ts'

const NAME_LENGTH_MAX = 64

/** TiDB takes 6 MB per row, whatever it takes per statement. */
const TIDB_STATEMENT_BYTES_MAX = 8 * 1024 * 1024

const COMPRESSED_PAGE_BYTES_MAX = 16_384
/** Servers keep about 2,000 tables open. Beyond that, each statement takes milliseconds, and a script can time out. */
const TABLES_MAX = 1000
/** Statements are cut to half of this. */
const PACKET_BYTES_MIN = 1024 * 1024
/** Of the file of a table, without its extension. Most characters other than letters and digits take five. */
const FILE_NAME_LENGTH_MAX = 250

export const mysqlDialect: SqlDialect = {
  system: 'mysql',
  connect: (address) => openMysql(address, address.database),
  async createDatabase(address) {
    const server = await openMysql(address, undefined)
    try {
      const name = quote(address.database)
      await server.run(`CREATE DATABASE IF NOT EXISTS ${name} DEFAULT CHARACTER SET utf8mb4`)
    } finally {
      server.destroy()
    }
  },
  failureOf,
  reservedColumns: /^(?:DB_ROW_ID|DB_TRX_ID|DB_ROLL_PTR|FTS_DOC_ID)$/i,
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
  selectFromArrays: undefined,
  replacing: (_primary, columns) =>
    ` ON DUPLICATE KEY UPDATE ${columns.map((column) => `${column}=VALUES(${column})`).join()}`,
  keeping: ' ON DUPLICATE KEY UPDATE _id_=_id_',
  // The first condition uses the index, whose collation may ignore the case of letters.
  isExactly: (column, values) =>
    `${column} IN (${values.join()}) AND CAST(${column} AS BINARY) IN (${values.join()})`,
  beginSnapshot: 'START TRANSACTION WITH CONSISTENT SNAPSHOT',
  idleLimit: (ms) => ({
    set: `SET SESSION wait_timeout = ${Math.ceil(ms / 1000)}`,
    commit: 'COMMIT; SET SESSION wait_timeout = DEFAULT',
  }),
  // Signed, because a statement that has waited for a lock can see a later time than its own.
  nowMs: 'CAST(UNIX_TIMESTAMP(NOW(3)) * 1000 AS SIGNED)',
  ownTables: [
    `CREATE TABLE IF NOT EXISTS ${OWN}state_ (id INT PRIMARY KEY, format INT NOT NULL, token BIGINT NOT NULL, ` +
      'holder VARCHAR(255) NOT NULL, owner VARCHAR(255) NOT NULL, beat BIGINT NOT NULL, block BIGINT NOT NULL) ENGINE=InnoDB',
    `INSERT IGNORE INTO ${OWN}state_ VALUES (1, 1, 0, '', '', 0, -1)`,
    `CREATE TABLE IF NOT EXISTS ${OWN}data_ (name VARCHAR(80) NOT NULL, part INT NOT NULL, data LONGBLOB NOT NULL, ` +
      'PRIMARY KEY (name, part)) ENGINE=InnoDB DEFAULT CHARSET=ascii',
  ].join(';'),
  async createSystemTables(connection, rules, { compresses }) {
    await connection.run(mysqlSystemTables(rules, compresses).join(';'))
  },
  repairsOf: catalogueRepairs,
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

/** C++ nodes also compress these tables and index `_num_`. No query needs that, and each makes updates much slower. */
function createTable(
  { sql, name, key, values }: NewTable,
  rules: VersionRules,
): string | undefined {
  if (sql.slice(1, -1).replaceAll(/\W/g, '@0000').length > FILE_NAME_LENGTH_MAX) return undefined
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
    // An index without a name gets that of its column, which can be a reserved one.
    `PRIMARY KEY (\`_id_\`), KEY ${OWN}key (${key}(191))`,
  ]
  return `CREATE TABLE IF NOT EXISTS ${sql} (${columns.join()}) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 ROW_FORMAT=DYNAMIC`
}

async function inspect(connection: SqlConnection): Promise<ServerTraits> {
  const [rows, settings = []] = await connection.run(
    'SELECT @@innodb_flush_log_at_trx_commit, @@max_allowed_packet, @@lower_case_table_names, VERSION();' +
      "SHOW VARIABLES WHERE Variable_name IN ('log_bin', 'sync_binlog', 'aurora_version', 'innodb_page_size', " +
      "'innodb_file_per_table', 'innodb_read_only_compressed')",
  )
  const [flush, packet, folding, version] = rows?.[0] ?? []
  const setting = new Map(settings.map(([name, value]) => [name, value]))
  const isTidb = version?.includes('TiDB') === true
  const warnings = [
    flush !== '1' &&
      'innodb_flush_log_at_trx_commit of the database server is not 1: a power failure can lose votes and blocks',
    !isTidb &&
      setting.get('log_bin') === 'ON' &&
      setting.get('sync_binlog') !== '1' &&
      'sync_binlog of the database server is not 1: after a power failure its replicas can lack votes and blocks',
    Number(packet) < PACKET_BYTES_MIN &&
      'max_allowed_packet of the database server is below 1 MB: large blocks cannot be written',
  ].filter((warning) => warning !== false)
  return {
    warnings,
    statementBytesMax: Math.min(Number(packet), isTidb ? TIDB_STATEMENT_BYTES_MAX : Infinity),
    foldsTableNames: folding !== '0',
    tablesMax: TABLES_MAX,
    compresses:
      !setting.has('aurora_version') &&
      setting.get('innodb_read_only_compressed') !== 'ON' &&
      setting.get('innodb_file_per_table') !== 'OFF' &&
      Number(setting.get('innodb_page_size') ?? 0) <= COMPRESSED_PAGE_BYTES_MAX,
  }
}
