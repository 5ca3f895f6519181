/**
 * Whether this organisation takes part in decisions.
 * @module
 */
import type { AllianceView, RequestView } from '@bcos-ts/alliance/internal'

/** An observer of the alliance does not invite, propose or vote. */
export function isVoter({ members }: AllianceView): boolean {
  return members.some(({ isSelf, isObserver }) => isSelf && isObserver !== true)
}

/** Only the other members vote on it. */
export function isAboutOwnKey({ name, isNewKey }: RequestView, { self }: AllianceView): boolean {
  return isNewKey === true && name === self
}
