/**
 * A BCOS node: its configuration, and how it is assembled.
 * @module
 */
export { type ChainContracts, chainContracts, contractsOfParts } from './chain-crypto.ts'
export type { GroupConfig } from './config/group-config.ts'
export type { GroupSettings } from './config/group-settings.ts'
export type {
  /** The files of the key and the certificates of a node. */
  CertificateConfig,
  /** Where an encrypted node gets its data key. */
  EncryptionConfig,
  /** A host and a port. */
  Endpoint,
  /** Limits of requests and of outgoing bytes. */
  FlowConfig,
  /** Where and what a node logs. */
  LogConfig,
  NodeConfig,
} from './config/node-config.ts'
export {
  type BcosNode,
  createNode,
  type NodeInit,
  type NodeOptions,
  type ServerServices,
} from './create-node.ts'
export type { DevAccount } from './dev-account.ts'
export { type DevNode, type DevNodeInit, startDevNode } from './dev-node.ts'
export { type Chain, type ChainInit, openChain } from './execution.ts'
export { FileGroupRegistry, groupRegistryOf } from './groups/file-registry.ts'
export type { GroupRegistry } from './groups/group-registry.ts'
export { type MemoryChain, startMemoryChain } from './memory-nodes.ts'
export { type CertificateSet, type NodeFiles, readNodeFiles } from './node-files.ts'
export { inspectDatabase } from './parts/database-storage.ts'
export { defineParts, type EngineHost, type EnginePart, type Parts } from './parts/define-parts.ts'
export { type LoadedParts, loadParts } from './parts/load-parts.ts'
export type { NodePorts } from './ports.ts'
export { replay, type ReplayComponents } from './replay.ts'
export { savePeers } from './save-peers.ts'
export { type RunningNode, type StartedNode, startNode, type StartOptions } from './start-node.ts'
export { NodeError } from '@bcos-ts/protocol'
export type {
  GroupManager,
  /** A group that runs on this thread or on another. */
  ManagedGroup,
} from './groups/group-manager.ts'
export type { AccessConfig } from './config/access-config.ts'
export type {
  DatabaseConfig,
  /** Where a group keeps its blocks and tables. */
  StorageConfig,
} from './config/storage-config.ts'
export type { DatabaseTls } from '@bcos-ts/storage-crud/internal'
