/**
 * Queries about mandates, which name the recovery key and the trustee that can consent to replacing a member's root key
 * (protocol/consent).
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import {
  decodeMandate,
  encodeMandate,
  isPrepared,
  type Mandate,
  type Mandates,
  needsConsent,
  signerOfText,
  trusteeOf,
  withMandate,
} from '@bcos-ts/protocol/internal/groups'
import type { SignedText } from './content.ts'
import { everyMember } from './notes.ts'
import {
  type AllianceState,
  type ConsentState,
  type JoinRequest,
  type Member,
  type SignedMandate,
  votersOf,
  without,
} from './state.ts'

const NO_CONSENT: ConsentState = {
  mandates: new Map(),
  accepted: [],
  waiting: new Map(),
  changed: new Set(),
  nodeLists: new Map(),
}

export function consentOf({ consent = NO_CONSENT }: AllianceState): ConsentState {
  return consent
}

/** Whether replacing this member's root key needs the consent of its recovery key or trustee, and not just a vote. */
export function isProtectedMember({ consent, approvals }: AllianceState, id: string): boolean {
  return consent !== undefined && needsConsent(consent.mandates, id, approvals)
}

/**
 * The root keys whose mandates decide who can consent for a member: its own, that of its trustee, that of the trustee's
 * trustee and so on, each with the keys that have replaced it.
 */
export function trusteeLineOf(mandates: Mandates, member: string): readonly string[] {
  const keys = new Set([member])
  // The loop also visits the keys that it adds.
  for (const key of keys) {
    const { trustee, next } = mandates.get(key) ?? {}
    for (const one of [trustee, next]) if (one !== undefined) keys.add(one)
  }
  return [...keys]
}

/**
 * The first key in a member's line of trustees for which a chain has another mandate than the log, or could still get an older or a
 * withdrawn one. With it, the sealers could give the member's property away.
 */
export function staleKeyOf(
  { mandates, changed }: ConsentState,
  onChain: Mandates,
  member: string,
): string | undefined {
  return trusteeLineOf(mandates, member).find((key) => {
    const [stored, agreed] = [onChain.get(key), mandates.get(key)]
    if (stored === undefined) return changed.has(key) || agreed?.next !== undefined
    if (agreed === undefined) return true
    return encodeMandate(stored) !== encodeMandate(agreed) || stored.next !== agreed.next
  })
}

/** Whether another root key has taken the place of this one. */
export function isReplaced(state: AllianceState, id: string): boolean {
  return !state.members.has(id) && everyMember(state).some(({ replaces }) => replaces === id)
}

/** Whether the root key `id` was replaced with the consent of its own recovery key, rather than of its trustee. */
export function hasReplacedItself(state: AllianceState, id: string): boolean {
  const { mandates, accepted } = consentOf(state)
  const consent = accepted.find(({ mandate }) => mandate.former === id)?.consent
  return consent !== undefined && consent.by === mandates.get(id)?.recoveryKey
}

/** The organisations whose names are taken: current members, and protected past members, whose names stay reserved. */
export function holdersOfNames(state: AllianceState): readonly Member[] {
  const reserved = [...state.former.values()].filter(
    ({ id }) =>
      consentOf(state).mandates.has(id) && isProtectedMember(state, id) && !isReplaced(state, id),
  )
  return [...state.members.values(), ...reserved]
}

/** The id of the trustee that could give the consent which a request for a new root key still lacks. */
export function awaitedTrustee(state: AllianceState, { signed }: JoinRequest): string | undefined {
  if (signed?.mandate.former === undefined || signed.consent !== undefined) return undefined
  return trusteeOf(consentOf(state).mandates, signed.mandate.former)
}

/**
 * The banks that vote on a member's change of mandate after its recovery key has signed, and the number of votes
 * needed.
 */
export function mandateRule(
  state: AllianceState,
  member: string,
): { readonly voters: readonly string[]; readonly needed: number } {
  const voters = votersOf(state).filter((id) => id !== member)
  return { voters, needed: Math.min(voters.length, Math.floor(voters.length / 2) + 1) }
}

/**
 * The mandate that a new root key includes in its request to replace `former`. Returns `undefined` if `former` has no
 * recovery key or trustee that could consent.
 */
export function mandateOfNewKey(
  state: AllianceState,
  { member, former, recoveryKey }: Pick<Mandate, 'member' | 'former' | 'recoveryKey'>,
): Mandate | undefined {
  const before = consentOf(state).mandates.get(former ?? '')
  if (before === undefined || !isPrepared(before)) return undefined
  const number = before.number + 1
  return { ...before, member, former, number, recoveryKey: recoveryKey ?? before.recoveryKey }
}

/**
 * Parses and verifies a signed mandate. Returns `undefined` unless `member` has signed it for itself and for this
 * alliance.
 */
export function readMandate(
  state: AllianceState,
  { text, signature }: SignedText,
  member: string,
  suite: CryptoSuite,
): SignedMandate | undefined {
  const mandate = decodeMandate(text)
  if (mandate?.alliance !== state.id || mandate.member !== member) return undefined
  const isSigned = signerOfText(text, fromHex(signature), suite) === member
  return isSigned ? { text, signature, mandate } : undefined
}

/** Puts a mandate into force. Returns the new state, or the reason why the mandate is not acceptable. */
export function withAccepted(state: AllianceState, signed: SignedMandate): AllianceState | string {
  const before = consentOf(state)
  const mandates = withMandate(before.mandates, signed.mandate, signed.consent?.by)
  if (typeof mandates === 'string') return mandates
  const { former, member } = signed.mandate
  const waiting = without(before.waiting, former ?? member)
  return {
    ...state,
    consent: { ...before, mandates, waiting, accepted: [...before.accepted, signed] },
  }
}
