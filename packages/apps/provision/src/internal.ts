/**
 * Exports that only the other packages of bcos-ts use. This entry can change in any release.
 * @module
 */
export * from './index.ts'
export { assignGroup } from './alliance/assign-group.ts'
export { type ChainIdUse, usesOf } from './extension/chain-ids.ts'
export { openTablesOf } from './extension/open-tables.ts'
export { type GroupExtensions, readExtensions } from './extension/group-extensions.ts'
export {
  recoverOrganisation,
  type RecoverRequest,
} from './alliance/recover/recover-organisation.ts'
export { groupToVoteIn, withOrganisation } from './alliance/extension-options.ts'
export { assertNextKey, nameNextKey } from './alliance/keys/next-node.ts'
export { saveTrusteeChoice } from './alliance/trustee-choice.ts'
export { signAsTrustee } from './alliance/keys/sign-as-trustee.ts'
export { servePast } from './alliance/group-past.ts'
export { addTwin } from './twin/add-twin.ts'
export { backUpNow, type BackupsStarted, setUpBackups } from './alliance/recover/backups.ts'
export { recoverMember, type RecoverMemberRequest } from './alliance/recover/recover-member.ts'
export { proposeToMembers } from './alliance/inbox/propose-extensions.ts'
export { startOrganisation } from './alliance/create/create-organisation.ts'
export {
  assertNewOrganisation,
  hasAskedWith,
  type OrganisationRequest,
} from './alliance/create/create-organisation.ts'
export type { FurtherNodeRequest } from './alliance/create/further-node.ts'
export { ChainLog, createChainLog } from './alliance/agent/chain-log.ts'
export { hiddenAssetsOf } from './alliance/agent/hidden-holdings.ts'
export { planOrganisation } from './alliance/create/plan-organisation.ts'
export { ClosedGroupVotes } from './alliance/inbox/closed-group-votes.ts'
export { issueNodeCertificates } from './alliance/keys/node-certificates.ts'
export { sealerFilesOf, untilHoldsEnd } from './alliance/recover/held-votes.ts'
export { findLostData, restoreData } from './alliance/recover/lost-data.ts'
export { proposalJson } from './extension/proposal-file.ts'
