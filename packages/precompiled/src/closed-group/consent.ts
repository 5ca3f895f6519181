/**
 * The functions that the extension `consent` adds to GroupMembers, and what it forbids to a vote (protocol/consent).
 *
 * A signed text does not show whether it is the latest one. With the extension `own_mandates`, a chain therefore takes it
 * only from its signer, whose transaction is recent and names the group, or by vote.
 * @module
 */
import {
  type Address,
  EXTENSION_KEYS,
  type GroupMember,
  ResultCode,
} from '@bcos-ts/protocol/internal'
import {
  consentedKeyOf,
  decodeMandate,
  decodeMandates,
  decodeNodeList,
  encodeMandate,
  encodeMandates,
  isOwnNode,
  isPrepared,
  type Mandate,
  type Mandates,
  MANDATES_KEY,
  needsConsent,
  NODE_LISTS_KEY,
  nodeListOf,
  signerOfText,
  withMandate,
} from '@bcos-ts/protocol/internal/groups'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { committedConfig } from '../contracts/system-config.ts'
import { builtIn, BY_OWN_RULES } from '../framework/built-in-function.ts'
import type { NativeFrame, NativeFunction } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { configOf, readGroup, readValue, writeValue } from './stored.ts'
import { DECIDED, groupOfSealer, requireDirectCall, vote } from './votes.ts'

function hasConsent(tables: StateTables): boolean {
  return committedConfig(tables, EXTENSION_KEYS.consent) !== undefined
}

function hasOwnMandates(tables: StateTables): boolean {
  return committedConfig(tables, EXTENSION_KEYS.own_mandates) !== undefined
}

function readMandates(tables: StateTables): Mandates {
  return decodeMandates(readValue(tables, MANDATES_KEY))
}

function entryOf(tables: StateTables, member: Address): GroupMember | undefined {
  return readGroup(tables).members.find((one) => one.member === member)
}

/** Whether this member can be replaced only with its consent, so that a vote alone cannot take anything from it. */
export function isProtectedMember(tables: StateTables, member: Address | undefined): boolean {
  if (member === undefined || !hasConsent(tables)) return false
  return needsConsent(readMandates(tables), member, readGroup(tables).approvals)
}

/** Fails the call if the former key needs a consent, and has none for this new key. */
export function assertConsented(tables: StateTables, former: Address, member: Address): void {
  if (isProtectedMember(tables, former) && consentedKeyOf(readMandates(tables), former) !== member)
    refuse('Neither the recovery key nor the trustee of the member has consented to this key.')
}

/** Fails the call if the member has its present node only by a vote, and has not listed that node as its own. */
export function assertOwnNode(tables: StateTables, member: Address): void {
  if (!hasConsent(tables)) return
  if (!isOwnNode(member, entryOf(tables, member)?.nodeId ?? '', configOf(tables)))
    refuse('The member has not listed this node as its own.')
}

function requireMember(call: NativeFrame): void {
  requireDirectCall(call)
  if (entryOf(call.tables, call.origin) === undefined)
    refuse('Only the own account of a member may call this function.')
}

function isInForce(mandates: Mandates, mandate: Mandate, isConsented: boolean): boolean {
  const { member, former } = mandate
  if (isConsented && former !== undefined) return mandates.get(former)?.next === member
  const present = mandates.get(member)
  return present !== undefined && encodeMandate(present) === encodeMandate(mandate)
}

/** Whether a consent comes from a trustee whose key was replaced, at some point, by a mandate of another alliance than the member's. */
function isOfForeignTrustee(
  mandates: Mandates,
  { former, member }: Mandate,
  consenter: Address | undefined,
): boolean {
  const before = mandates.get(former ?? member)
  if (before === undefined || consenter === before.recoveryKey) return false
  const { alliance, trustee = '' } = before
  for (let one = mandates.get(trustee); one?.next !== undefined; one = mandates.get(one.next))
    if (one.alliance !== alliance) return true
  return false
}

/**
 * Counts the vote for a text of another member, and returns the result code of the call while the text is not accepted.
 * A sealer has one vote on each kind of text of a member, so its vote for a later text ends that for an earlier one.
 */
function voteForText(
  call: NativeFrame,
  kind: 'mandate' | 'nodes',
  { member, text }: { readonly member: Address; readonly text: string },
): number | undefined {
  if (call.origin === member) return undefined
  const ballot = { subject: `${kind} of ${member}`, proposal: text, voters: [call.origin] }
  return vote(call, groupOfSealer(call), { ...ballot, concerned: member })
}

/** Counts the vote that a mandate needs, and returns the result code of the call while the mandate is not accepted. */
function voteForMandate(
  call: NativeFrame,
  { member, text }: { readonly member: Address; readonly text: string },
  isConsented: boolean,
): number | undefined {
  const { tables, origin } = call
  if (!isConsented && hasOwnMandates(tables)) return voteForText(call, 'mandate', { member, text })
  if (!isConsented && entryOf(tables, member) !== undefined) return undefined
  const ballot = { subject: text, proposal: String(isConsented), voters: [origin] }
  return vote(call, groupOfSealer(call), ballot)
}

/** Stores a member's mandate. The first one needs no vote. Every later one does, so that a thief cannot bypass the log of the alliance. */
function setMandate(
  call: NativeFrame,
  text: string,
  signature: Uint8Array,
  consent: Uint8Array,
): number {
  requireMember(call)
  const { tables, suite } = call
  const mandate = decodeMandate(text)
  if (mandate === undefined || !isPrepared(mandate))
    refuse('This is not a mandate that names a recovery key or a trustee.')
  if (signerOfText(text, signature, suite) !== mandate.member)
    refuse('The member has not signed this mandate.')
  const [mandates, isConsented] = [readMandates(tables), consent.length > 0]
  if (isInForce(mandates, mandate, isConsented)) return ResultCode.unchangedValue
  const consenter = isConsented
    ? (signerOfText(text, consent, suite) ?? refuse('The consent is not a signature.'))
    : undefined
  const next = withMandate(mandates, mandate, consenter)
  if (typeof next === 'string') refuse(`The mandate is refused: ${next}.`)
  if (isConsented && hasOwnMandates(tables) && isOfForeignTrustee(mandates, mandate, consenter))
    refuse('The mandate is refused: its trustee was replaced in another alliance.')
  const code = voteForMandate(call, { member: mandate.member, text }, isConsented)
  if (code !== undefined) return code
  writeValue(tables, MANDATES_KEY, encodeMandates(next))
  return DECIDED
}

/** Whether a list of nodes replaces the stored one: an older list, or one of another alliance than that of the member's mandate. */
function replacesList(
  number: number,
  stored: ReturnType<typeof nodeListOf>,
  ownAlliance: string | undefined,
): boolean {
  const isStoredForeign = ownAlliance !== undefined && stored?.alliance !== ownAlliance
  return isStoredForeign || number > (stored?.number ?? 0)
}

function setNodes(call: NativeFrame, text: string, signature: Uint8Array): number {
  requireMember(call)
  const { tables, suite } = call
  const { alliance, member, number } =
    decodeNodeList(text) ?? refuse('This is not a list of nodes.')
  if (signerOfText(text, signature, suite) !== member || entryOf(tables, member) === undefined)
    refuse('No member of this group has signed this list for itself.')
  const row = readValue(tables, NODE_LISTS_KEY)
  const [stored, isStrict] = [nodeListOf(row, member), hasOwnMandates(tables)]
  const ownAlliance = isStrict ? readMandates(tables).get(member)?.alliance : undefined
  if (ownAlliance !== undefined && alliance !== ownAlliance)
    refuse('This list is for another alliance than the mandate of its member.')
  if (!replacesList(number, stored, ownAlliance)) return ResultCode.unchangedValue
  const code = isStrict ? voteForText(call, 'nodes', { member, text }) : undefined
  if (code !== undefined) return code
  const others = row.split(',').filter((one) => one !== '' && !nodeListOf(one, member))
  writeValue(tables, NODE_LISTS_KEY, [...others, text].join())
  return DECIDED
}

function withConsent(one: NativeFunction): NativeFunction {
  return { ...one, existsIn: (_, tables) => tables === undefined || hasConsent(tables) }
}

export const consentFunctions: readonly NativeFunction[] = [
  builtIn('setMandate(string mandate, bytes signature, bytes consent) returns (int256)', {
    administers: BY_OWN_RULES,
    permission:
      'the own account of its member; for a later or another one, those of the sealers, by vote',
    run: setMandate,
  }),
  builtIn('setNodes(string list, bytes signature) returns (int256)', {
    administers: BY_OWN_RULES,
    permission: 'the own account of its member; otherwise those of the sealers, by vote',
    run: setNodes,
  }),
  builtIn('mandates() view returns (string)', {
    run: ({ tables }) => readValue(tables, MANDATES_KEY),
  }),
  builtIn('nodeLists() view returns (string)', {
    run: ({ tables }) => readValue(tables, NODE_LISTS_KEY),
  }),
].map(withConsent)
