/**
 * Vaults and sales have no manager, so that no single party can lock the money of others (protocol/hidden-settlement §9).
 * These rules belong to the extension `ownership`.
 * @module
 */
import { accountTable, type Address, ResultCode, SystemTableName } from '@bcos-ts/protocol/internal'
import type { StateTables, Table } from '@bcos-ts/protocol/ports'
import type { Administration, NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { VAULT_TABLE } from '../hidden/settlement-rows.ts'
import { hasOwnership } from '../ownership.ts'
import { accessTable } from './access-rows.ts'
import { managersOf, removeAllManagers, viewAccount } from './account-rows.ts'
import { type Proposal, voteOfTwo } from './committee-votes.ts'
import { isAccountOfSealer } from './consensus.ts'

/** Fails the call for a contract that is frozen or has an access list, because without managers it would stay so. */
export function assertUnrestricted(call: NativeFrame, contract: Address): void {
  const account = viewAccount(call, contract)
  const hasList = accessTable(call.tables).select(accountTable(contract)).length > 0
  if (hasList || (account.exists && account.isFrozen))
    refuse('the contract is frozen or has an access list, so not everybody could use it')
}

/**
 * Removes the managers of the calling contract. Only its constructor may ask for that. Otherwise a stranger could disown any contract that
 * forwards calls.
 */
export function renounceManagers(call: NativeFrame): void {
  const account = viewAccount(call, call.sender)
  const isNew = account.exists && !account.hasCode && managersOf(account.table).length > 0
  if (!isNew || call.isDelegated === true || call.isStatic === true)
    refuse('only the constructor of a contract can give up its managers')
  assertUnrestricted(call, call.sender)
  removeAllManagers(call, call.sender)
}

export function isUnmanaged({ tables }: NativeFrame, contract: Table): boolean {
  return hasOwnership(tables) && managersOf(contract).length === 0
}

/** Makes a change at once, unless the contract has no manager. Then the committee votes on it. */
export function restrict(
  call: NativeFrame,
  contract: Table,
  proposal: Proposal,
  apply: () => number,
): number {
  if (call.isDecided === true || !isUnmanaged(call, contract)) return apply()
  return voteOfTwo(call, proposal, apply) || ResultCode.voteCounted
}

/**
 * Fails an administrative call that only sealers may make. Without a committee, every account has all rights in an open group. Once the
 * group has a vault, only its sealers have them. Functions that check an appointment, or the manager of a contract, are not concerned.
 */
export function assertMayAdminister(call: NativeFrame<unknown>, rule: Administration): void {
  const { tables, origin, sender } = call
  if (rule.managesContract === true || rule.appliesIf !== undefined) return
  if (rule.inClosedGroup === 'direct' || !hasOwnership(tables)) return
  const { tableAccess, tables: catalogue } = SystemTableName
  if (!hasRows(tables, catalogue, VAULT_TABLE) || hasRows(tables, tableAccess, tableAccess)) return
  if (isAccountOfSealer(call, origin) && sender === origin) return
  refuse(
    'This group has a vault and no committee, so only the node key of a sealer administers it. Found the committee in the console with: loadAccount NODE/conf/node.key; grantCommitteeMember ACCOUNT',
  )
}

function hasRows(tables: StateTables, table: string, key: string): boolean {
  return tables.committedRows(table, key).some(({ isRemoved }) => !isRemoved)
}
