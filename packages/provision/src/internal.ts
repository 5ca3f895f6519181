/**
 * Exports that only the other packages of bcos-ts use. This entry can change in any release.
 * @module
 */
export * from './index.ts'
export { assignGroup } from './alliance/assign-group.ts'
export { type ChainIdUse, usesOf } from './extension/chain-ids.ts'
export { type GroupExtensions, readExtensions } from './extension/group-extensions.ts'
export { allConnected } from './local-chain/node-process.ts'
export {
  recoverOrganisation,
  type RecoverRequest,
} from './alliance/recover/recover-organisation.ts'
export { groupToVoteIn, withOrganisation } from './alliance/extension-options.ts'
export { assertNextKey, nameNextKey } from './alliance/keys/next-node.ts'
export { saveTrusteeChoice } from './alliance/trustee-choice.ts'
export { signAsTrustee } from './alliance/keys/sign-as-trustee.ts'
export { freePorts } from './local-chain/local-chain.ts'
export { servePast } from './alliance/group-past.ts'
export { addTwin } from './twin/add-twin.ts'
export { backUpNow, type BackupsStarted, setUpBackups } from './alliance/recover/backups.ts'
export { recoverMember, type RecoverMemberRequest } from './alliance/recover/recover-member.ts'
export { proposeToMembers } from './alliance/inbox/propose-extensions.ts'
export { startOrganisation } from './alliance/create/create-organisation.ts'
export { isFree } from './free-port.ts'
export { assertMayJoin, startScript, suiteOfNode } from './add-node/join-groups.ts'
export { hasAskedWith, type OrganisationRequest } from './alliance/create/create-organisation.ts'
export type { ChainPlan } from './build-chain/build-chain.ts'
export { describeChain } from './build-chain/describe-certificate.ts'
export { OWNER_FILE, ownerFileOf } from './build-chain/owner.ts'
export { parseEthereum } from './build-chain/ethereum.ts'
export { readGivenAuthority } from './build-chain/given-authority.ts'
export { type HostShare, parseHostFile, parsePorts, type Ports } from './build-chain/host-list.ts'
export { endpointText } from './build-chain/node-ini.ts'
export type { ChainOptions } from './build-chain/options.ts'
export { listenObstacle } from './free-port.ts'
export type { LocalChain } from './local-chain/local-chain.ts'
export { endProcess, NodeProcess, until } from './local-chain/node-process.ts'
export type { FurtherNodeRequest } from './alliance/create/further-node.ts'
