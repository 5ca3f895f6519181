/**
 * Who may call the native functions of a group with the extensions `safe_rules` and `safe_rules_2` (protocol/safe-rules). A refusal fails the
 * call, and names the accounts that may make it.
 * @module
 */
import {
  type Address,
  CLOSED_GROUP_KEY,
  EXTENSION_KEYS,
  SystemTableName,
} from '@bcos-ts/protocol/internal'
import { OWNER_KEY, WAY_ON } from '@bcos-ts/protocol/internal/groups'
import type { StateTables, Writer } from '@bcos-ts/protocol/internal/ports'
import { readValue } from './closed-group/stored.ts'
import { accessTable, committeeOf, isGranted, ownersOf, prefixed } from './contracts/access-rows.ts'
import { deployerOf, isManager, viewAccount } from './contracts/account-rows.ts'
import { isAccountOfSealer } from './contracts/consensus.ts'
import { committedConfig } from './contracts/system-config.ts'
import type { Administration, NativeFrame } from './framework/declaration.ts'
import { refuse } from './framework/refusal.ts'
import { governorsOf, membersOf, replacedIn } from './governors.ts'

type Frame = NativeFrame<unknown>

export function hasSafeRules(tables: StateTables): boolean {
  return committedConfig(tables, EXTENSION_KEYS.safe_rules) !== undefined
}

/** Caches the answer for each block, because each row that a contract reads asks for it. */
const answers = new WeakMap<StateTables, boolean>()

export function hasSafeRules2(tables: StateTables): boolean {
  return answers.getOrInsertComputed(tables, readSafeRules2)
}

const readSafeRules2 = (tables: StateTables): boolean =>
  committedConfig(tables, EXTENSION_KEYS.safe_rules_2) !== undefined

export function isClosed(tables: StateTables): boolean {
  return committedConfig(tables, CLOSED_GROUP_KEY) !== undefined
}

/** Fails the call for an account that has governed the group and was replaced. */
export function assertNotReplaced(tables: StateTables, account: Address): void {
  if (hasSafeRules2(tables) && replacedIn(tables).includes(account))
    refuse(`The account 0x${account} was replaced, and has no rights. ${WAY_ON}use another one.`)
}

/** The end of a refusal: who can grant the missing right, and with which command. */
export function wayToGrant(tables: StateTables, list: string, address: Address): string {
  const granter = isClosed(tables)
    ? 'the sealers vote with'
    : membersOf(tables).length > 0
      ? 'a member of the committee starts its console as in "start.sh GROUP -pem KEY", and types'
      : 'the owner of the group starts its console as in "start.sh GROUP -pem owner.pem", and types'
  return `${WAY_ON}${granter}: grantUserTableManager ${list} 0x${address}`
}

/** For whom a call writes a table whose access list never excludes the owner of a group with `safe_rules_2`. */
export function signerUnlessOwner({ tables, origin }: Frame): Writer {
  const isOwner = hasSafeRules2(tables) && !isClosed(tables) && ownersOf(tables).includes(origin)
  return isOwner ? undefined : origin
}

/**
 * Whether a call comes from the party that `holder` belongs to: that account, or in an open group the deployer of that contract. No code of
 * others may run in it, or they could act in the name of that party. In a closed group, a contract guards its data against its deployer too.
 */
export function isFromPartyOf(call: Frame, holder: Address): boolean {
  const { tables } = call
  const actor = call.path?.().soleActor
  if (actor === undefined || holder === '' || replacedIn(tables).includes(actor)) return false
  return actor === holder || (!isClosed(tables) && actor === deployerOf(tables, holder))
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
  assertNotReplaced(call.tables, call.origin)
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
  const owners = hasSafeRules2(tables) ? [readValue(tables, OWNER_KEY)] : ownersOf(tables)
  if (!owners.includes(origin)) return false
  return accessTable(tables).select(SystemTableName.tableAccess).length === 0
}

function assertHasRight(call: Frame, { grantedWith: table }: Administration): void {
  const { tables, origin } = call
  const committee = hasSafeRules2(tables) ? governorsOf(tables) : committeeOf(tables)
  if (committee.includes(origin)) return
  if (table !== undefined && isGranted(tables, { table, address: prefixed(origin) })) return
  if (committee.length > 0)
    refuse(
      `Permission denied. Only ${committee.map(prefixed).join(' or ')} may administer this group.${wayToSign(tables)}`,
    )
  if (isAccountOfSealer(call, origin)) return
  refuse(
    'This group has no owner and no committee, so only the node key of a sealer administers it. Found the committee with "bcos-ts extension adopt CHAIN_FOLDER", or in the console with: loadAccount NODE/conf/node.key; grantCommitteeMember ACCOUNT',
  )
}

function wayToSign(tables: StateTables): string {
  if (!hasSafeRules2(tables)) return ''
  const file = membersOf(tables).length > 0 ? 'KEY' : 'owner.pem'
  return ` ${WAY_ON}sign with that key, in the official console with "start.sh GROUP -pem ${file}"`
}

export function isOfManager(call: NativeFrame, contract: Address): boolean {
  const account = viewAccount(call, contract)
  return isDirect(call) && account.exists && isManager(account.table, call.origin)
}

/** Fails the call unless it comes from this contract or from one of its managers. */
export function assertSpeaksFor(call: NativeFrame, contract: Address): void {
  if (!hasSafeRules(call.tables) || isCalledBy(call, contract) || isOfManager(call, contract))
    return
  refuse(`Permission denied. Only the contract 0x${contract} and its managers may do that.`)
}
