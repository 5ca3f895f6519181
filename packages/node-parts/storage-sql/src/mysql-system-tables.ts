/**
 * The system tables of C++ nodes in MySQL (protocol/storage-engines §5).
 * @module
 */
import {
  SYSTEM_TABLES,
  SystemTableName as Name,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type { SqlConnection } from './dialect.ts'

const SHORT = "VARCHAR(128) DEFAULT ''"
const LONGER = "VARCHAR(256) DEFAULT ''"
const LONGEST = "VARCHAR(1024) DEFAULT ''"
/** A collation that ignores the case of letters would replace a table by another with a similar name. */
const EXACT = "VARCHAR(128) COLLATE utf8mb4_bin DEFAULT ''"
const TEXT = 'LONGTEXT'

interface Definition {
  readonly name: string
  /** Types of the key and the values. */
  readonly types: readonly string[]
  readonly firstId?: number
  readonly isCompressed?: boolean
}

function definitions(
  { storesSqlBytes = false }: VersionRules,
  compresses: boolean,
): readonly Definition[] {
  const bytes = storesSqlBytes ? 'LONGBLOB' : TEXT
  const isCompressed = storesSqlBytes && compresses
  return [
    { name: Name.tables, types: [EXACT, LONGEST, LONGEST], firstId: 2 },
    {
      name: Name.consensus,
      types: ["VARCHAR(128) DEFAULT 'node'", SHORT, LONGER, LONGER],
      firstId: 5,
    },
    { name: Name.tableAccess, types: [SHORT, SHORT, LONGER] },
    { name: Name.currentState, types: [SHORT, TEXT], firstId: 3 },
    { name: Name.numberToHash, types: [SHORT, TEXT], firstId: 24 },
    { name: Name.txHashToBlock, types: [SHORT, TEXT, LONGER], firstId: 20 },
    { name: Name.hashToBlock, types: [SHORT, bytes], firstId: 10, isCompressed },
    { name: Name.hashToHeader, types: [SHORT, 'LONGBLOB', 'LONGBLOB'], firstId: 10, isCompressed },
    { name: Name.cns, types: [SHORT, SHORT, LONGER, TEXT] },
    { name: Name.config, types: [SHORT, TEXT, LONGER], firstId: 9 },
    { name: Name.blockToNonces, types: [SHORT, bytes], firstId: 6, isCompressed },
  ]
}

/** Only the catalogue of a C++ node needs a change, and so the right ALTER. */
export async function catalogueRepairs(connection: SqlConnection): Promise<readonly string[]> {
  const [rows] = await connection.run(
    'SELECT COLLATION_NAME FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() ' +
      `AND TABLE_NAME = '${Name.tables}' AND COLUMN_NAME = 'table_name'`,
  )
  if (rows?.[0]?.[0] === 'utf8mb4_bin') return []
  return [`ALTER TABLE ${Name.tables} MODIFY table_name ${EXACT}`]
}

/** Statements that create the tables and describe them in the catalogue. */
export function mysqlSystemTables(rules: VersionRules, compresses: boolean): readonly string[] {
  const catalogue = [...SYSTEM_TABLES.values()].map(
    ({ name, keyField, valueFields }) => `(0,0,'${name}','${keyField}','${valueFields.join()}')`,
  )
  return [
    ...definitions(rules, compresses).map((one) => create(one, rules)),
    `INSERT IGNORE INTO ${Name.tables} (_num_,_status_,table_name,key_field,value_field) VALUES ${catalogue.join()}`,
  ]
}

function create(definition: Definition, { hasSqlHashColumn }: VersionRules): string {
  const { name, types, firstId = 1, isCompressed = false } = definition
  const { keyField = '', valueFields = [] } = SYSTEM_TABLES.get(name) ?? {}
  const columns = [keyField, ...valueFields].map((field, i) => `\`${field}\` ${types[i]}`)
  const key = name === Name.tables ? `UNIQUE KEY (\`${keyField}\`)` : `KEY (\`${keyField}\`)`
  const all = [
    '`_id_` BIGINT(10) UNSIGNED NOT NULL AUTO_INCREMENT',
    ...(hasSqlHashColumn ? ['`_hash_` VARCHAR(128) DEFAULT NULL'] : []),
    "`_num_` BIGINT(11) DEFAULT '0'",
    "`_status_` INT(11) DEFAULT '0'",
    ...columns,
    `PRIMARY KEY (\`_id_\`), ${key}`,
  ]
  return (
    `CREATE TABLE IF NOT EXISTS \`${name}\` (${all.join()}) ENGINE=InnoDB AUTO_INCREMENT=${firstId} ` +
    `DEFAULT CHARSET=utf8mb4${isCompressed ? ' ROW_FORMAT=COMPRESSED' : ''}`
  )
}
