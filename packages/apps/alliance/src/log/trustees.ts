/**
 * Decides whether a member has chosen its trustee, and when it may dismiss one without anybody's approval
 * (protocol/consent).
 * @module
 */
import { trusteeOf } from '@bcos-ts/protocol/internal/groups'
import { consentOf, hasReplacedItself } from './consent.ts'
import { notesOf } from './notes.ts'
import type { AllianceState, SignedMandate, WaitingMandate } from './state.ts'

/**
 * The notice period for dismissing a chosen trustee. A thief of the recovery file could start a dismissal too, and this
 * gives the owner time to replace the file with the trustee's help.
 */
export const NOTICE_MS: number = 7 * 86_400_000

/**
 * Follows the replacements of a root key, and returns the latest key. Only replacements that the member's own recovery
 * key signed are followed.
 */
export function ownSuccessorOf(state: AllianceState, key: string): string {
  const next = consentOf(state).mandates.get(key)?.next
  return next !== undefined && hasReplacedItself(state, key) ? ownSuccessorOf(state, next) : key
}

/** Whether `member` has explicitly chosen `key` as its trustee, or a key that its owner has since replaced with `key`. */
export function hasChosen(state: AllianceState, member: string, key: string): boolean {
  const chosen = notesOf(state).trustees?.get(member) ?? []
  return [...chosen].some((one) => ownSuccessorOf(state, one) === key)
}

/** The id of a member's current trustee if the member has never chosen it, and otherwise `undefined`. */
export function unchosenTrusteeOf(state: AllianceState, member: string): string | undefined {
  const key = trusteeOf(consentOf(state).mandates, member)
  return key === undefined || hasChosen(state, member, key) ? undefined : key
}

/** Whether a mandate only removes the member's trustee, and keeps its recovery key. */
export function isDismissal(state: AllianceState, { mandate }: SignedMandate): boolean {
  const present = consentOf(state).mandates.get(mandate.member)
  if (present?.trustee === undefined) return false
  return mandate.trustee === undefined && mandate.recoveryKey === present.recoveryKey
}

/**
 * The time from which a trustee's dismissal needs no approval: at once (0) if the trustee was never chosen, and
 * otherwise after the notice period. `undefined` unless the mandate is a dismissal that the recovery key has signed.
 */
export function dismissalDueMs(state: AllianceState, waiting: WaitingMandate): number | undefined {
  const { consentMs, mandate } = waiting
  if (consentMs === undefined || !isDismissal(state, waiting)) return undefined
  return unchosenTrusteeOf(state, mandate.member) === undefined ? consentMs + NOTICE_MS : 0
}

/** Whether a pending mandate is a trustee's dismissal that needs no approval at `nowMs`. */
export function isDismissalDue(
  state: AllianceState,
  waiting: WaitingMandate,
  nowMs: number,
): boolean {
  return (dismissalDueMs(state, waiting) ?? Infinity) <= nowMs
}
