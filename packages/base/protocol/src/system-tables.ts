/**
 * System tables, which every ledger has from block 0 on (protocol/state §7, protocol/system-tables §1).
 * @module
 */
import { DEFAULT_RULES, type VersionRules } from './version.ts'

/** The fixed columns of a table that the node itself maintains. */
export interface SystemTable {
  readonly name: string
  readonly keyField: string
  readonly valueFields: readonly string[]
  /** Whether writes to the table change the state root. */
  readonly isHashed: boolean
}

/** The names under which 2.x stores its own tables. */
export const SystemTableName = {
  tables: '_sys_tables_',
  consensus: '_sys_consensus_',
  tableAccess: '_sys_table_access_',
  currentState: '_sys_current_state_',
  numberToHash: '_sys_number_2_hash_',
  txHashToBlock: '_sys_tx_hash_2_block_',
  hashToBlock: '_sys_hash_2_block_',
  hashToHeader: '_sys_hash_2_header_',
  cns: '_sys_cns_',
  config: '_sys_config_',
  blockToNonces: '_sys_block_2_nonces_',
} as const

const define = (
  name: string,
  keyField: string,
  valueFields: readonly string[],
  isHashed: boolean,
): [string, SystemTable] => [name, { name, keyField, valueFields, isHashed }]

/** The tables that every group has without creating them, by name. */
export const SYSTEM_TABLES: ReadonlyMap<string, SystemTable> = new Map([
  define(SystemTableName.tables, 'table_name', ['key_field', 'value_field'], true),
  define(SystemTableName.consensus, 'name', ['type', 'node_id', 'enable_num'], true),
  define(SystemTableName.tableAccess, 'table_name', ['address', 'enable_num'], true),
  define(SystemTableName.currentState, 'key', ['value'], false),
  define(SystemTableName.numberToHash, 'number', ['value'], true),
  define(SystemTableName.txHashToBlock, 'hash', ['value', 'index'], false),
  define(SystemTableName.hashToBlock, 'hash', ['value'], false),
  define(SystemTableName.hashToHeader, 'hash', ['value', 'sigs'], false),
  define(SystemTableName.cns, 'name', ['version', 'address', 'abi'], true),
  define(SystemTableName.config, 'key', ['value', 'enable_num'], true),
  define(SystemTableName.blockToNonces, 'number', ['value'], false),
])

/** Table of an account or contract. */
export function accountTable(address: string, rules: VersionRules = DEFAULT_RULES): string {
  return rules.hasShortTableNames ? `c_${address}` : `_contract_data_${address}_`
}

/** Table that an application created under `name`. */
export function userTable(name: string, rules: VersionRules = DEFAULT_RULES): string {
  return rules.hasShortTableNames ? `u_${name}` : `_user_${name}`
}

/** Whether a stored name has the prefix of tables that contracts create: `u_`, or `_user_` on old chains. */
export const isUserTable = (name: string): boolean =>
  name.startsWith('u_') || name.startsWith('_user_')

/** Table with the parallel functions of a contract. */
export function parallelTable(address: string, rules: VersionRules = DEFAULT_RULES): string {
  return rules.hasShortTableNames ? `cp_${address}` : `_contract_parafunc_${address}_`
}
