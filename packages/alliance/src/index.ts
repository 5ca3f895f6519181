/**
 * Alliances: organisations that invite, approve and leave each other. Every member computes the list of members from a log of
 * signed statements. `@bcos-ts/alliance/agent` runs an organisation's part on Node.js.
 *
 * @example
 * ```ts
 * import { type AllianceControl, controlClient, NoAgentError } from '@bcos-ts/alliance'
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
export { type ChainView, type NodeView, stopText } from './control/chain-view.ts'
export { agentClient, controlClient, type ControlTarget } from './control/client.ts'
export type {
  AccountView,
  AllianceControl,
  AllianceDirectory,
  GuardsInLog,
  Holding,
  Holdings,
  NamedOrganisation,
  NewInvitation,
  NewNode,
  Registration,
  Replacement,
} from './control/control.ts'
export type {
  AllianceView,
  GroupChangeView,
  GroupView,
  InvitationView,
  MemberView,
  ParticipantView,
  Phase,
  RequestView,
  RunningView,
} from './control/view.ts'
export { unreachableIn } from './control/view.ts'
export { DISPLAY_NAME_RULE, isDisplayName, typedName } from './display-names.ts'
export { allianceErrorGuide } from './error-guide.ts'
export {
  AllianceError,
  type AllianceErrorCode,
  InvalidStatementError,
  InvitationError,
  NoAgentError,
  RefusedError,
  UnreachableError,
  UntrustedError,
  WaitingError,
} from './errors.ts'
export type { Inbox, InboxAnswer, InboxItem, InboxOutcome, VoteCount } from './inbox/item.ts'
export { decodeInvitation, encodeInvitation, type Invitation, qrCodeOf } from './invitation.ts'
export { applyAll, applyEntry, type Outcome } from './log/apply.ts'
export type {
  Approvals,
  Content,
  Expected,
  GuardsVersion,
  MemberKind,
  MemberStanding,
  Organisation,
  Place,
  Protection,
  Role,
} from './log/content.ts'
export { type HistoryAction, type HistoryEvent, historyText } from './log/history.ts'
export { type AllianceState, NO_ALLIANCE } from './log/state.ts'
export {
  type LogEntry,
  nodeDigest,
  readStatement,
  signStatement,
  type Statement,
} from './log/statement.ts'
export { endpointOf, isHost, isName, isTitle, NAME_RULE, TITLE_RULE } from './names.ts'
export { isSamePhrase, phraseOf } from './phrase.ts'
export type { ConsentView } from './control/consent-view.ts'
