/**
 * Permission 0x1005 (protocol/system-contracts §6): manages the write permissions of tables.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import {
  accountTable,
  type Address,
  ResultCode,
  SystemTableName,
  userTable,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import type { StateTables, Table, Writer } from '@bcos-ts/protocol/internal/ports'
import { compactJson } from '@bcos-ts/protocol/json'
import { readValue, writeValue } from '../closed-group/stored.ts'
import { builtIn, BY_VOTE, MANAGES_CONTRACT } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { assertNotReplaced, hasSafeRules, hasSafeRules2 } from '../safe-rules.ts'
import { lowerCase, parseAddress } from '../text.ts'
import {
  accessTable,
  addGrant,
  type Grant,
  isCommitteeMember,
  isGranted,
  isOfCommittee,
  prefixed,
  removeGrant,
  writerOf,
} from './access-rows.ts'
import { deployerOf, isManager } from './account-rows.ts'
import { GRANT_TABLE_NAME_BYTES_MAX } from './limits.ts'
import { fieldOf } from './rows.ts'
import { assignTable, tableOwnerOf } from './table-owners.ts'
import { isUnmanaged } from './unmanaged-contracts.ts'

/** System tables, which are granted by their own name. Every other name refers to a user table. */
const GOVERNED: ReadonlySet<string> = new Set([
  SystemTableName.tableAccess,
  SystemTableName.consensus,
  SystemTableName.tables,
  SystemTableName.cns,
  SystemTableName.config,
])

function tableOf(name: ByteText, rules: VersionRules): string {
  return GOVERNED.has(name) ? name : userTable(name, rules)
}

function grant(call: NativeFrame, name: ByteText, addressText: ByteText): number {
  const { tables, rules } = call
  const address = rules.hasCommittee ? lowerCase(addressText) : addressText
  // The table of permissions is opened first, so that its current access list applies.
  accessTable(tables)
  if (rules.hasCommittee) {
    if (name === SystemTableName.tableAccess) return ResultCode.committeeGoverned
    const isOfOperators = name === SystemTableName.tables || name === SystemTableName.cns
    if (isOfOperators && isCommitteeMember(tables, address)) {
      return rules.protectsCommittee ? ResultCode.memberAsOperator : ResultCode.operatorAsMember
    }
  }
  const wanted: Grant = { table: tableOf(name, rules), address }
  if (isGranted(tables, wanted)) return ResultCode.grantExists
  if (wanted.table.length > GRANT_TABLE_NAME_BYTES_MAX) return ResultCode.tableNameOverflow
  // Hexadecimal text of a wrong length is accepted and has no effect.
  if (parseAddress(address) === undefined) return ResultCode.invalidAddress
  if (GOVERNED.has(name)) assertNotReplaced(tables, address.replace(/^0x/, ''))
  const isFirst = isFirstGrant(tables, wanted)
  const count = addGrant(call, wanted, writerOf(call))
  if (isFirst && count > 0) keepCreator(call, wanted, tableOwnerOf(tables, wanted.table))
  return count
}

const isFirstGrant = (tables: StateTables, { table }: Grant): boolean =>
  hasSafeRules2(tables) && accessTable(tables).select(table).length === 0

/** Adds the creator to a list that has got its first grant, because it would otherwise lose its right. Returns whether it was added. */
function keepCreator(call: NativeFrame, first: Grant, creator: Address | undefined): boolean {
  if (!creator || prefixed(creator) === first.address) return false
  return addGrant(call, { ...first, address: prefixed(creator) }, undefined) > 0
}

/** Key in `_sys_config_` of a deployer that is on the list of its contract only because of the first grant. */
const keptKey = (contract: Address): string => `kept_deployer_${contract}`

const keptDeployerOf = (tables: StateTables, contract: Address): string =>
  hasSafeRules2(tables) ? readValue(tables, keptKey(contract)) : ''

function revoke(call: NativeFrame, name: ByteText, addressText: ByteText): number {
  const { tables, rules } = call
  const address = rules.hasCommittee ? lowerCase(addressText) : addressText
  accessTable(tables)
  if (rules.hasCommittee && name === SystemTableName.tableAccess) {
    return ResultCode.committeeGoverned
  }
  if (
    rules.protectsCommittee &&
    (name === SystemTableName.consensus || name === SystemTableName.config) &&
    isCommitteeMember(tables, address)
  ) {
    return ResultCode.noAuthorized
  }
  const unwanted: Grant = { table: tableOf(name, rules), address }
  if (!isGranted(tables, unwanted)) return ResultCode.grantMissing
  return removeGrant(tables, unwanted, writerOf(call))
}

/**
 * Who may grant writes to a contract: its manager, before 2.5 any account that may grant permissions, and in 2.5 only
 * an account that is both.
 */
function governorOf(call: NativeFrame): Writer {
  return call.rules.protectsCommittee ? undefined : writerOf(call)
}

function isOfManager({ origin, isDecided }: NativeFrame, account: Table): boolean {
  return isDecided === true || isManager(account, origin)
}

function grantWrite(call: NativeFrame, contract: Address, user: Address): number {
  const { tables, rules } = call
  const wanted: Grant = { table: accountTable(contract), address: prefixed(user) }
  const isKept = keptDeployerOf(tables, contract) === user
  if (isGranted(tables, wanted) && !isKept) return ResultCode.grantExists
  const account = tables.open(wanted.table)
  if (account === undefined) return ResultCode.contractMissing
  if (rules.hasCommittee && !isOfManager(call, account)) return ResultCode.noAuthorized
  if (isKept) {
    // The deployer is on the list in its own right from now on.
    writeValue(tables, keptKey(contract), '')
    return 1
  }
  const isFirst = isFirstGrant(tables, wanted)
  const count = addGrant(call, wanted, governorOf(call))
  const deployer = isFirst && count > 0 ? deployerOf(tables, contract) : undefined
  if (deployer !== undefined && isManager(account, deployer) && keepCreator(call, wanted, deployer))
    writeValue(tables, keptKey(contract), deployer)
  return count
}

/** Removes a deployer that only the first grant has listed when no other grant is left, so that the contract is open again. */
function endKeptDeployer(tables: StateTables, contract: Address): void {
  const deployer = keptDeployerOf(tables, contract)
  if (deployer === '') return
  const kept: Grant = { table: accountTable(contract), address: prefixed(deployer) }
  if (isGranted(tables, kept) && accessTable(tables).select(kept.table).length > 1) return
  removeGrant(tables, kept, undefined)
  writeValue(tables, keptKey(contract), '')
}

function revokeWrite(call: NativeFrame, contract: Address, user: Address): number {
  const { tables, rules } = call
  const unwanted: Grant = { table: accountTable(contract), address: prefixed(user) }
  if (!isGranted(tables, unwanted)) return ResultCode.grantMissing
  if (rules.hasCommittee) {
    const account = tables.open(unwanted.table)
    if (account === undefined) return ResultCode.noAuthorized
    // The committee may clear the list of a contract without managers. Otherwise nobody could remove a list that the creator of a vault has
    // left.
    const isCleared = isUnmanaged(call, account) && isOfCommittee(call)
    if (!isOfManager(call, account) && !isCleared) return ResultCode.noAuthorized
  }
  const count = removeGrant(tables, unwanted, governorOf(call))
  if (count > 0) endKeptDeployer(tables, contract)
  return count
}

function describe(tables: StateTables, table: string): ByteText {
  return compactJson(
    accessTable(tables)
      .select(table)
      .map((row) => ({
        table_name: table,
        address: fieldOf(row, 'address'),
        enable_num: fieldOf(row, 'enable_num'),
      })),
  )
}

const byAccessList = 'access list of _sys_table_access_'
const byManager = 'a manager of the contract'
const hasManagers = (rules: VersionRules): boolean => rules.hasManagers

export const permission: NativeContract = {
  name: 'Permission',
  address: NativeNumber.permission,
  summary: 'Who may write which table.',
  memory: 'output',
  unknown: 'empty',
  functions: [
    builtIn('insert(string tableName, string account) returns (int256)', {
      administers: BY_VOTE,
      permission: byAccessList,
      run: grant,
    }),
    builtIn('remove(string tableName, string account) returns (int256)', {
      administers: BY_VOTE,
      permission: byAccessList,
      run: revoke,
    }),
    builtIn('queryByName(string tableName) view returns (string json)', {
      run: ({ tables, rules }, name) => describe(tables, tableOf(name, rules)),
    }),
    builtIn('grantWrite(address contractAddress, address user) returns (int256)', {
      administers: MANAGES_CONTRACT,
      existsIn: hasManagers,
      permission: byManager,
      run: grantWrite,
    }),
    builtIn('revokeWrite(address contractAddress, address user) returns (int256)', {
      administers: MANAGES_CONTRACT,
      existsIn: hasManagers,
      permission: byManager,
      run: revokeWrite,
    }),
    builtIn('queryPermission(address contractAddress) view returns (string json)', {
      existsIn: hasManagers,
      run: ({ tables }, contract) => describe(tables, accountTable(contract)),
    }),
    builtIn('assignTable(string tableName, address owner) returns (int256)', {
      administers: BY_VOTE,
      existsIn: (_, tables) => tables === undefined || hasSafeRules(tables),
      permission: 'a member of the committee',
      run: assignTable,
    }),
  ],
}
