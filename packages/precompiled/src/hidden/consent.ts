/**
 * What a group decides about auditors, with the extension `ownership` (protocol/hidden-settlement §5): its consent to a new
 * key, and the key that every asset must have.
 * @module
 */
import { type ByteText, fromHex, textToBytes, toHex } from '@bcos-ts/common'
import { type Address, CLOSED_GROUP_KEY, ResultCode, rightsKey } from '@bcos-ts/protocol/internal'
import { giverOf, REQUIRED_AUDITORS_KEY } from '@bcos-ts/protocol/internal/groups'
import { HIDDEN_ASSET_ADDRESS, POINT_BYTES } from '@bcos-ts/protocol/internal/hidden'
import { runByVote } from '../closed-group/administration.ts'
import { readGroup, readValue, rightsIn, sealersOf, writeValue } from '../closed-group/stored.ts'
import { committeeOf } from '../contracts/access-rows.ts'
import { voteOfTwo } from '../contracts/committee-votes.ts'
import { committedConfig } from '../contracts/system-config.ts'
import { builtIn, BY_VOTE } from '../framework/built-in-function.ts'
import { CodeWord, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { assetNamed, type Tables } from './asset-rows.ts'
import { assertPlainCall } from './asset-versions.ts'

const KEYS_MAX = 64
const GAS = 20_000

export function isClosed({ tables }: Tables): boolean {
  return committedConfig(tables, CLOSED_GROUP_KEY) !== undefined
}

function decidersOf(call: Tables): readonly Address[] {
  return isClosed(call) ? sealersOf(readGroup(call.tables)) : committeeOf(call.tables)
}

/** A text that names those who decide for the group at present: its sealers or its committee. */
export function presentGiver(call: Tables): string {
  return giverOf(isClosed(call) ? 'sealers' : 'committee', decidersOf(call))
}

/** Whether this account's organisation can make a decision of the group alone, because nobody else votes. */
export function decidesAlone(call: Tables, account: Address): boolean {
  const [only = account, other] = decidersOf(call)
  if (other !== undefined) return false
  if (only === account) return true
  return isClosed(call) && rightsIn(readValue(call.tables, rightsKey(account))).has(only)
}

/** Counts the vote of the signer. Returns `undefined` when the group has decided, and otherwise the result code of the call. */
export function voteOfGroup(
  call: NativeFrame,
  subject: ByteText,
  value: Uint8Array,
): number | undefined {
  const hashOf = (bytes: Uint8Array): string => toHex(call.suite.hash(bytes))
  const proposal = { key: `auditor_${hashOf(textToBytes(subject))}`, value: hashOf(value) }
  if (isClosed(call)) {
    const called = builtIn('decideAuditor(string subject, string value)', {
      administers: { ...BY_VOTE, subjectArguments: 1 },
      run: () => undefined,
    })
    const args = [proposal.key, proposal.value]
    const result = runByVote(call, { address: HIDDEN_ASSET_ADDRESS, called, args })
    return result instanceof CodeWord ? result.code : undefined
  }
  const committee = committeeOf(call.tables)
  if (committee.length === 0)
    refuse(
      'the group has no committee that could vote on this: found one with grantCommitteeMember',
    )
  if (call.sender !== call.origin || !committee.includes(call.origin))
    refuse('the committee votes on this, and each member sends the transaction itself')
  if (call.isDecided === true) return undefined
  const code = voteOfTwo(call, proposal, () => 1)
  return code === 1 ? undefined : ResultCode.voteCounted
}

/**
 * Sets the auditor keys that the group requires. The first is required of every asset. An asset may keep one of the others. No keys end the
 * requirement.
 */
export function requireAuditor(
  call: NativeFrame,
  keys: Uint8Array,
  isKey: (bytes: Uint8Array) => boolean,
): number {
  assertPlainCall(call)
  call.gas.add(GAS)
  if (keys.length > KEYS_MAX * POINT_BYTES) refuse('a group accepts at most 64 keys of auditors')
  call.noteWork?.(Math.ceil(keys.length / POINT_BYTES))
  for (let at = 0; at < keys.length; at += POINT_BYTES)
    if (!isKey(keys.subarray(at, at + POINT_BYTES)))
      refuse('a viewing key is a compressed point of 33 bytes')
  const code = voteOfGroup(call, REQUIRED_AUDITORS_KEY, keys)
  if (code !== undefined) return code
  const value = keys.length === 0 ? '' : `${presentGiver(call)}/${toHex(keys)}`
  writeValue(call.tables, REQUIRED_AUDITORS_KEY, value)
  return 1
}

/**
 * The auditor keys that the group required before this block. Only a group with the extension can have their row, so reading it changes no
 * other chain.
 */
export function requirementOf({ tables }: Tables): {
  readonly giver: string
  readonly keys: readonly string[]
} {
  const [giver = '', keys = ''] = (
    committedConfig(tables, REQUIRED_AUDITORS_KEY)?.value ?? ''
  ).split('/')
  return { giver, keys: keys.match(/.{66}/g) ?? [] }
}

export function requiredAuditors(call: Tables): Uint8Array {
  return fromHex(requirementOf(call).keys.join(''))
}

/** Fails the call unless a new asset, or a replacement, may have this key. */
export function assertRequiredAuditor(call: Tables, key: Uint8Array): void {
  const [required] = requirementOf(call).keys
  if (required !== undefined && required !== toHex(key))
    refuse(`the group requires the auditor 0x${required}`)
}

/** Whether the group accepts payments for this auditor, which is by default the present one of the asset. */
export function isSupervised(call: Tables, asset: ByteText, auditor?: Uint8Array): boolean {
  const { keys } = requirementOf(call)
  return keys.length === 0 || keys.includes(toHex(auditor ?? assetNamed(call, asset).auditor))
}

export function assertSupervised(call: Tables, asset: ByteText): void {
  if (isSupervised(call, asset)) return
  refuse(
    `the group requires the auditor 0x${requirementOf(call).keys[0]}: until the asset has it, its units can only be withdrawn`,
  )
}
