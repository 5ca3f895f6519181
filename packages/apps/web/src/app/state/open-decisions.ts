/**
 * Whether this organisation takes part in decisions.
 * @module
 */
import type { AllianceView, RequestView } from '@bcos-ts/alliance/internal'

/** Whether this organisation votes. An observer of the alliance does not invite, propose or vote. */
export function isVoter({ members }: AllianceView): boolean {
  return members.some(({ isSelf, isObserver }) => isSelf && isObserver !== true)
}

/** Whether a request asks for a new root key of this organisation. Only the other members vote on such a request. */
export function isAboutOwnKey({ name, isNewKey }: RequestView, { self }: AllianceView): boolean {
  return isNewKey === true && name === self
}
