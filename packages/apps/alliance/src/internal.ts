/**
 * What only other packages of bcos-ts use. It can change in any release.
 * @module
 */
export * from './index.ts'
export { type Founding, invitePartner, invitePartners, partnersOf } from './control/founding.ts'
export { readAccountInGroup, type WebCall, webCallOf } from './control/methods.ts'
export { isNamedBy, type TrusteeChoice, type TrusteeOffer } from './control/trustee-choice.ts'
export { Fields } from './log/fields.ts'
export { digitsOf, isPhraseOf } from './phrase.ts'
export { NO_BYTES, type PhraseName, sentenceOf } from './inbox/item.ts'
export {
  type ChainVotes,
  type ExtensionBundle,
  type ExtensionSwitch,
  type InboxMemory,
  type InboxParts,
  ITEMS_PER_MEMBER,
  type OpenVote,
  type OpenVotes,
  type VoteCall,
} from './inbox/ports.ts'
export { type ChainView, stopText } from './control/chain-view.ts'
export type {
  AccountView,
  AllianceDirectory,
  GuardsInLog,
  Holding,
  NamedOrganisation,
  NewInvitation,
  Registration,
  Replacement,
} from './control/control.ts'
export {
  type AllianceView,
  type GroupView,
  listsOf,
  type MemberView,
  type ParticipantView,
  type RequestView,
  type RunningView,
  unreachableIn,
} from './control/view.ts'
export { DISPLAY_NAME_RULE, isDisplayName, typedName } from './display-names.ts'
export { allianceErrorGuide } from './error-guide.ts'
export {
  AllianceError,
  InvitationError,
  NoAgentError,
  RefusedError,
  UntrustedError,
} from './errors.ts'
export { applyAll, applyEntry, type Outcome } from './log/apply.ts'
export type {
  Approvals,
  Asked,
  Content,
  Expected,
  Founded,
  GuardsVersion,
  MemberStanding,
  Organisation,
  Protection,
  Role,
  SignedText,
} from './log/content.ts'
export { type HistoryAction, type HistoryEvent, historyText } from './log/history.ts'
export {
  idOf,
  type LogEntry,
  nodeDigest,
  proofDigest,
  signStatement,
  statementId,
} from './log/statement.ts'
export { endpointOf, isHost, isName, isTitle, NAME_RULE, TITLE_RULE } from './names.ts'
export { phraseOf } from './phrase.ts'
export type { ConsentView } from './control/consent-view.ts'
export { type AgreedGroup, agreedGroups } from './log/agreed-group.ts'
export { towardsAssignments } from './log/assignments.ts'
export { REVISION } from './log/notes.ts'
export { type AllianceState, NO_ALLIANCE } from './log/state.ts'
export type { Step } from './log/steps.ts'
