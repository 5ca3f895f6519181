/**
 * Alliances: organisations that invite, approve and leave each other. Every member computes the list of members from a log of
 * signed statements. `@bcos-ts/alliance/agent` runs an organisation's part on Node.js.
 *
 * @example
 * ```ts
 * import { type AllianceControl, controlClient, NoAgentError } from '@bcos-ts/alliance/internal'
 *
 * const alliance: AllianceControl = controlClient({
 *   url: 'http://127.0.0.1:40123',
 *   token,
 *   noAnswer: (cause) => new NoAgentError('alliance', cause),
 * })
 * const { requests } = await alliance.view()
 * for (const { name, invitedBy } of requests) console.log(`${name} asks to join, invited by ${invitedBy}`)
 * ```
 * @module
 */
export { controlClient as agentClient, controlClient } from './control/client.ts'
export type { AllianceControl } from './control/control.ts'
export type { Inbox, InboxAnswer, InboxItem, InboxOutcome, VoteCount } from './inbox/item.ts'
export { decodeInvitation, encodeInvitation, qrCodeOf } from './invitation.ts'
