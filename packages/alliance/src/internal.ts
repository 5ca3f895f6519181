/**
 * What only other packages of bcos-ts use. It can change in any release.
 * @module
 */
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
