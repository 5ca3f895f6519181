/**
 * Who may call the native functions of a group with the extension `safe_rules` (protocol/safe-rules). A refusal fails the
 * call, and names the accounts that may make it.
 * @module
 */
import { textToBytes, toHex } from '@bcos-ts/common'
import {
  type Address,
  CLOSED_GROUP_KEY,
  EXTENSION_KEYS,
  SystemTableName,
} from '@bcos-ts/protocol/internal'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { readValue, writeValue } from './closed-group/stored.ts'
import { accessTable, committeeOf, isGranted, ownersOf, prefixed } from './contracts/access-rows.ts'
import { isManager, viewAccount } from './contracts/account-rows.ts'
import { isAccountOfSealer } from './contracts/consensus.ts'
import { committedConfig } from './contracts/system-config.ts'
import type { Administration, NativeFrame } from './framework/declaration.ts'
import { refuse } from './framework/refusal.ts'

type Frame = NativeFrame<unknown>

export function hasSafeRules(tables: StateTables): boolean {
  return committedConfig(tables, EXTENSION_KEYS.safe_rules) !== undefined
}

export function hasSafeRules2(tables: StateTables): boolean {
  return committedConfig(tables, EXTENSION_KEYS.safe_rules_2) !== undefined
}

function isDirect({ origin, sender, isDelegated }: Frame): boolean {
  return sender === origin && isDelegated !== true
}

function isCalledBy({ sender, isDelegated }: Frame, contract: unknown): boolean {
  return sender === contract && isDelegated !== true
}

/**
 * Fails a call that administers an open group, unless its signer has the right and has made the call itself. Returns the
 * frame in which the function runs: a call of the owner counts as a decision of the group.
 */
export function asAdministrator<TSelf>(
  call: NativeFrame<TSelf>,
  rule: Administration,
  subject: unknown,
): NativeFrame<TSelf> {
  if (rule.checksCaller === true) return call
  // With `ethereum`, no check is needed here: the executor has already refused every call from a contract, unless it manages a contract
  // that this transaction has created.
  const managesOwn =
    rule.managesContract === true && (call.hasEthereum === true || isCalledBy(call, subject))
  if (!isDirect(call) && !managesOwn)
    refuse('A contract cannot use the rights of its caller. Send the transaction directly.')
  if (isDirect(call) && isGoverningOwner(call)) return { ...call, isDecided: true }
  if (rule.managesContract !== true && rule.inClosedGroup !== 'direct') assertHasRight(call, rule)
  return call
}

function isGoverningOwner({ tables, origin }: Frame): boolean {
  if (!ownersOf(tables).includes(origin)) return false
  return accessTable(tables).select(SystemTableName.tableAccess).length === 0
}

function assertHasRight(call: Frame, { grantedWith: table }: Administration): void {
  const { tables, origin } = call
  const committee = committeeOf(tables)
  if (committee.includes(origin)) return
  if (table !== undefined && isGranted(tables, { table, address: prefixed(origin) })) return
  if (committee.length > 0)
    refuse(
      `Permission denied. Only ${committee.map(prefixed).join(' or ')} may administer this group.`,
    )
  if (isAccountOfSealer(call, origin)) return
  refuse(
    'This group has no owner and no committee, so only the node key of a sealer administers it. Found the committee with "bcos-ts extension adopt CHAIN_FOLDER", or in the console with: loadAccount NODE/conf/node.key; grantCommitteeMember ACCOUNT',
  )
}

function isOfManager(call: NativeFrame, contract: Address): boolean {
  const account = viewAccount(call, contract)
  return isDirect(call) && account.exists && isManager(account.table, call.origin)
}

/** Fails the call unless it comes from this contract or from one of its managers. */
export function assertSpeaksFor(call: NativeFrame, contract: Address): void {
  if (!hasSafeRules(call.tables) || isCalledBy(call, contract) || isOfManager(call, contract))
    return
  refuse(`Permission denied. Only the contract 0x${contract} and its managers may do that.`)
}

/**
 * Gives a name of CNS to the direct caller that registers it first, and fails the call of any other. Callers of a name
 * take its latest version, so a stranger could otherwise send them to its own contract. `first` is the contract of the
 * first version, whose managers can claim a name from before the extension.
 */
export function claimName(call: NativeFrame, name: string, first: Address | undefined): void {
  const { tables, sender, suite } = call
  // Names have no owners in a closed group. The members of an alliance find their shared contracts under common names, and none of them may
  // be able to take such a name for itself.
  if (!hasSafeRules(tables) || committedConfig(tables, CLOSED_GROUP_KEY) !== undefined) return
  if (call.isDelegated === true) refuse('A name takes no delegated call.')
  const key = `name_owner_${toHex(suite.hash(textToBytes(name)))}`
  const owner = readValue(tables, key)
  if (owner === '' && (first === undefined || isOfManager(call, first)))
    return writeValue(tables, key, sender)
  if (owner === sender) return
  if (isGranted(tables, { table: SystemTableName.cns, address: prefixed(sender) })) return
  const holder = owner === '' ? `the managers of 0x${first}` : `0x${owner}`
  refuse(`Permission denied. The name ${name} belongs to ${holder}. Choose another name.`)
}
