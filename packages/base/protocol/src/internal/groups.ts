/**
 * The extensions of a group, and the rules of closed groups. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { hasVersion2, mayWrite } from '../closed-group.ts'
export {
  type ExtensionFields,
  extensionListsOf,
  extensionsOf,
  isListedExtension,
  privateExtensionsIn,
  requestFieldsOf,
} from '../extensions/fields.ts'
export { genesisKeysOf, plainExtensionsOf } from '../extensions/genesis.ts'
export {
  decodeGovernorsProposal,
  encodeGovernorsProposal,
  type Governors,
  governorsDigest,
  type GovernorsProposal,
  ownerAsGovernors,
  REPLACED_KEY,
  WAY_ON,
} from '../extensions/governors.ts'
export { hasOnlyBcosTs } from '../extensions/only-bcos-ts.ts'
export {
  type BlockAt,
  encodePeriod,
  isAfterPeriod,
  isInPeriod,
  NO_LAST_BLOCK,
  type Period,
  TIMED_VOTES_KEY,
  VOTE_LIFETIME_MS,
} from '../extensions/period.ts'
export {
  DEPLOYER_KEY,
  DOCUMENT_DAYS_MAX,
  giverOf,
  type GroupTerms,
  keysOfTerms,
  OWNER_KEY,
  tableOwnerKey,
  REQUIRED_AUDITORS_KEY,
  rowsOfTerms,
  VIEWING_KEY,
} from '../extensions/terms.ts'
export {
  extensionNames,
  EXTENSIONS,
  extensionsIncludedIn,
  extensionsOfNewGroup,
  flagOfExtension,
  missingExtensions,
  optionalExtensions,
} from '../extensions/table.ts'
export { extensionsToKnow, proposalFieldsOf } from '../extensions/vote.ts'
export {
  actingAccount,
  encodeOwnership,
  type Ownership,
  ownershipKey,
  ownershipOf,
  presentMember,
  type ReadConfig,
  REPLACED_MEMBERS_KEY,
  retirementOf,
} from '../ownership.ts'
export {
  consentDigest,
  consentedKeyOf,
  decodeMandate,
  decodeMandates,
  decodeNodeList,
  encodeMandate,
  encodeMandates,
  encodeNodeList,
  isOwnNode,
  isPrepared,
  type Mandate,
  type Mandates,
  MANDATES_KEY,
  needsConsent,
  NODE_LISTS_KEY,
  type NodeList,
  nodeListOf,
  problemOfNextMandate,
  signerOfText,
  trusteeOf,
  withMandate,
} from '../mandates.ts'
