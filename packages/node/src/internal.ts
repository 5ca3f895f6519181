/**
 * The entry of this package for the other packages of bcos-ts. It can change in any release.
 * @module
 */
export * from './index.ts'
export { type ThreadPlan, threadPlanOf } from './threads/thread-plan.ts'
export { checkTlsPair, readIssuerKeys } from '@bcos-ts/rpc/internal'
export { readNodeFolder } from './groups/node-folder.ts'
export { settingsOfNewGroup } from './groups/file-registry.ts'
export { writePeers } from './save-peers.ts'
export { ownTlsKey, portAccess } from './port-access.ts'
export { passFirstNodeId } from './parts/first-node-id.ts'
export { documentPlaceOf } from './groups/document-place.ts'
export {
  enableEncryption,
  encryptNewKeys,
  planNodeEncryption,
  writeSecurity,
} from './encrypt-node.ts'
export { readableKey } from './unlock-files.ts'
export { isAssignedAway } from './node-folder.ts'
export { votedFunctions } from './chain-crypto.ts'
export {
  VOTE_LIFETIME_BLOCKS,
  type VotedFunction,
  votesNeeded,
} from '@bcos-ts/precompiled/internal'
export { hasArchivedVolumes } from '@bcos-ts/indexer/internal'
export { buildInfo } from './build-info.ts'
export { parseGroupConfig } from './config/group-config.ts'
export { parseNodeConfig } from './config/node-config.ts'
export { encryptNode, type EncryptNodeInit, renewCipher } from './encrypt-node.ts'
export { type ErrorHelp, helpOf, nodeErrorHelp } from './error-help.ts'
export { ConfigUnreadableError } from './errors.ts'
export { archiveOf, archivePlaceOf } from './groups/archive-of.ts'
export {
  genesisText,
  settingsText,
  type StorageType,
  withCppGuard,
} from '@bcos-ts/protocol/internal/templates'
export { memoryNodes, type MemoryNodesInit } from './memory-nodes.ts'
export {
  type NodeFolder,
  openNodeFolder,
  storageAfterMove,
  type StoredGroup,
} from './node-folder.ts'
export { observation } from './observation.ts'
export { reportsIn } from './parts/database-storage.ts'
export type { Feature } from './parts/features.ts'
export type { ReplaceableParts } from './parts/replaceable-parts.ts'
export { startQueryServer } from './query-server/start-query-server.ts'
export { defaultComponents, executionOf } from './replay.ts'
export { serviceOfGroups } from '@bcos-ts/workers/internal'
export { unlockFiles } from './unlock-files.ts'
export { sdkKeyOf } from '@bcos-ts/rpc/internal/channel'
export { startAsStandby } from './standby.ts'
export { devAccountOf } from './dev-account.ts'
export { BUILT_IN_ENGINES } from './parts/built-in-engines.ts'
export { OTHER_AGENCIES_FILE } from './node-files.ts'
