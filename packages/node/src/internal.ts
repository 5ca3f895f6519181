/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { type ThreadPlan, threadPlanOf } from './threads/thread-plan.ts'
export { checkTlsPair, readIssuerKeys } from '@bcos-ts/rpc/internal'
export { readNodeFolder } from './groups/node-folder.ts'
export { settingsOfNewGroup } from './groups/file-registry.ts'
export { writePeers } from './save-peers.ts'
export { portAccess } from './port-access.ts'
export { passFirstNodeId } from './parts/first-node-id.ts'
export { documentPlaceOf } from './groups/document-place.ts'
export { encryptNewKeys, planNodeEncryption, writeSecurity } from './encrypt-node.ts'
export { readableKey } from './unlock-files.ts'
export { isAssignedAway } from './node-folder.ts'
export { votedFunctions } from './chain-crypto.ts'
export {
  VOTE_LIFETIME_BLOCKS,
  type VotedFunction,
  votesNeeded,
} from '@bcos-ts/precompiled/internal'
export { hasArchivedVolumes } from '@bcos-ts/indexer/internal'
