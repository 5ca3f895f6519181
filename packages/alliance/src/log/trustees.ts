/**
 * Whether a member has chosen its trustee, and when it gets rid of one without anybody's approval (protocol/consent).
 * @module
 */
import { trusteeOf } from '@bcos-ts/protocol/internal/groups'
import { consentOf, hasReplacedItself } from './consent.ts'
import { notesOf } from './notes.ts'
import type { AllianceState, SignedMandate, WaitingMandate } from './state.ts'

/** The thief of a recovery file can dismiss a trustee too. In this time, the owner gets a new file through that trustee. */
export const NOTICE_MS: number = 7 * 86_400_000

/** The present root key of an organisation, as far as its own recovery files have replaced this one. */
export function ownSuccessorOf(state: AllianceState, key: string): string {
  const next = consentOf(state).mandates.get(key)?.next
  return next !== undefined && hasReplacedItself(state, key) ? ownSuccessorOf(state, next) : key
}

/** Whether a root key has said that it wants this key as its trustee. */
export function hasChosen(state: AllianceState, member: string, key: string): boolean {
  const chosen = notesOf(state).trustees?.get(member) ?? []
  return [...chosen].some((one) => ownSuccessorOf(state, one) === key)
}

/** The trustee in force, unless the member has chosen it. */
export function unchosenTrusteeOf(state: AllianceState, member: string): string | undefined {
  const key = trusteeOf(consentOf(state).mandates, member)
  return key === undefined || hasChosen(state, member, key) ? undefined : key
}

/** Whether a mandate only takes the trustee away. */
export function isDismissal(state: AllianceState, { mandate }: SignedMandate): boolean {
  const present = consentOf(state).mandates.get(mandate.member)
  if (present?.trustee === undefined) return false
  return mandate.trustee === undefined && mandate.recoveryKey === present.recoveryKey
}

/** From when a mandate needs no approval. `undefined` unless it is a dismissal that the recovery key has signed. */
export function dismissalDueMs(state: AllianceState, waiting: WaitingMandate): number | undefined {
  const { consentMs, mandate } = waiting
  if (consentMs === undefined || !isDismissal(state, waiting)) return undefined
  return unchosenTrusteeOf(state, mandate.member) === undefined ? consentMs + NOTICE_MS : 0
}

/** Whether that time has come. */
export function isDismissalDue(
  state: AllianceState,
  waiting: WaitingMandate,
  nowMs: number,
): boolean {
  return (dismissalDueMs(state, waiting) ?? Infinity) <= nowMs
}
