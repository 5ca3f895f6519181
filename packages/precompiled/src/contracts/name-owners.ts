/**
 * With the extension `safe_rules`, a name of CNS belongs to the direct caller that registers it first (protocol/safe-rules). Callers of a
 * name take its latest version, so a stranger could otherwise send them to its own contract.
 * @module
 */
import { textToBytes, toHex } from '@bcos-ts/common'
import { type Address, SystemTableName, userTable } from '@bcos-ts/protocol/internal'
import type { Writer } from '@bcos-ts/protocol/internal/ports'
import { readValue, writeValue } from '../closed-group/stored.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import {
  hasSafeRules,
  hasSafeRules2,
  isClosed,
  isFromPartyOf,
  isOfManager,
  signerUnlessOwner,
  wayToGrant,
} from '../safe-rules.ts'
import { isGranted, prefixed } from './access-rows.ts'

/** A name that people can type as one word, and that fits into the name of an access list. */
const PLAIN_NAME = /^[\w.-]{1,48}$/
const HASH_DIGITS = 40

const hashOf = ({ suite }: NativeFrame, name: string): string =>
  toHex(suite.hash(textToBytes(name)))
const ownerKey = (call: NativeFrame, name: string): string => `name_owner_${hashOf(call, name)}`

/** The access list of one name. No table has a colon in its name. */
function listOf(call: NativeFrame, name: string): string {
  return PLAIN_NAME.test(name) ? `cns:${name}` : `cns::${hashOf(call, name).slice(0, HASH_DIGITS)}`
}

/** With `safe_rules_2`: whether the name is the caller's own, that of its deployer, or granted to it. */
function hasName(call: NativeFrame, name: string): boolean {
  const { tables, sender, rules } = call
  if (!hasSafeRules2(tables) || isClosed(tables)) return false
  const owner = readValue(tables, ownerKey(call, name))
  const table = userTable(listOf(call, name), rules)
  if (owner === sender || isGranted(tables, { table, address: prefixed(sender) })) return true
  return isFromPartyOf(call, owner)
}

/** The writer that the access list of all names must accept. That list takes no name from those who have it. */
export function nameWriter(call: NativeFrame, name: string): Writer {
  return hasName(call, name) ? undefined : signerUnlessOwner(call)
}

/**
 * Gives a new name to the direct caller, and fails the call for the name of another. `first` is the contract of the first version, whose
 * managers can claim a name from before the extension.
 */
export function claimName(call: NativeFrame, name: string, first: Address | undefined): void {
  const { tables, sender } = call
  // Names have no owners in a closed group. The members of an alliance find their shared contracts under common names, and none of them may
  // be able to take such a name for itself.
  if (!hasSafeRules(tables) || isClosed(tables)) return
  if (call.isDelegated === true) refuse('A name takes no delegated call.')
  const key = ownerKey(call, name)
  const owner = readValue(tables, key)
  if (owner === '' && (first === undefined || isOfManager(call, first)))
    return writeValue(tables, key, sender)
  if (owner === sender || hasName(call, name)) return
  if (isGranted(tables, { table: SystemTableName.cns, address: prefixed(sender) })) return
  const holder = owner === '' ? `the managers of 0x${first}` : `0x${owner}`
  const way = hasSafeRules2(tables)
    ? wayToGrant(tables, listOf(call, name), sender)
    : 'Choose another name.'
  refuse(`Permission denied. The name ${name} belongs to ${holder}. ${way}`)
}
