/**
 * A BCOS node: its configuration, and how it is assembled.
 * @module
 */
export { type NodeListHolder, reloadNodeLists, SdkAllowLists } from './access-lists.ts'
export { buildInfo } from './build-info.ts'
export { type ChainContracts, chainContracts, contractsOfParts } from './chain-crypto.ts'
export { type GroupConfig, parseGroupConfig } from './config/group-config.ts'
export type { GroupSettings } from './config/group-settings.ts'
export { type NodeConfig, parseNodeConfig } from './config/node-config.ts'
export {
  type BcosNode,
  createNode,
  type NodeInit,
  type NodeOptions,
  type ServerServices,
} from './create-node.ts'
export { type DevAccount, type DevNode, type DevNodeInit, startDevNode } from './dev-node.ts'
export { encryptNode, type EncryptNodeInit, renewCipher } from './encrypt-node.ts'
export { type ErrorHelp, helpOf, nodeErrorHelp } from './error-help.ts'
export {
  ConfigUnreadableError,
  EncryptedKeyError,
  EncryptionNotOfferedError,
  FeatureNotOfferedError,
  InvalidPartsError,
  LaterReleaseError,
  NothingToServeError,
} from './errors.ts'
export { type Chain, type ChainInit, openChain } from './execution.ts'
export { FileSignals, type SignalActions } from './file-signals.ts'
export { archiveOf, archivePlaceOf } from './groups/archive-of.ts'
export { FileGroupRegistry, groupRegistryOf } from './groups/file-registry.ts'
export type { GroupComponents } from './groups/group-components.ts'
export { GroupManager, type GroupManagerInit } from './groups/group-manager.ts'
export type { GroupRegistry } from './groups/group-registry.ts'
export {
  type GenesisChoices,
  genesisText,
  settingsText,
  type StorageType,
} from '@bcos-ts/protocol/internal/templates'
export { openGroup } from './groups/open-group.ts'
export {
  type MemoryChain,
  type MemoryNode,
  memoryNodes,
  type MemoryNodesInit,
  startMemoryChain,
} from './memory-nodes.ts'
export { type CertificateSet, type NodeFiles, readNodeFiles } from './node-files.ts'
export {
  type NodeFolder,
  openNodeFolder,
  storageAfterMove,
  type StoredGroup,
} from './node-folder.ts'
export { observation } from './observation.ts'
export { inspectDatabase, reportsIn } from './parts/database-storage.ts'
export { defineParts, type EngineHost, type EnginePart, type Parts } from './parts/define-parts.ts'
export type { Feature } from './parts/features.ts'
export { type LoadedParts, loadParts } from './parts/load-parts.ts'
export type { ReplaceableParts } from './parts/replaceable-parts.ts'
export type { NodePorts } from './ports.ts'
export {
  type QueryServer,
  type QueryServerInit,
  startQueryServer,
} from './query-server/start-query-server.ts'
export { defaultComponents, executionOf, replay, type ReplayComponents } from './replay.ts'
export { savePeers } from './save-peers.ts'
export { serviceOfGroups } from '@bcos-ts/workers'
export { type RunningNode, type StartedNode, startNode, type StartOptions } from './start-node.ts'
export { serveLane } from './threads/serve-lane.ts'
export { type UnlockedFiles, unlockFiles } from './unlock-files.ts'
export { NodeError } from '@bcos-ts/protocol'
export { sdkKeyOf } from '@bcos-ts/rpc/channel'
export { startAsStandby } from './standby.ts'
