/**
 * A BCOS node: its configuration, and how it is assembled.
 * @module
 */
export { type NodeListHolder, reloadNodeLists, SdkAllowLists } from './access-lists.ts'
export { archiveGroup, type ArchiveGroupInit } from './archive/archive-group.ts'
export { archiveOf } from './archive/archive-of.ts'
export { isBucketAddress } from './archive/s3-bucket.ts'
export {
  assertSameHistory,
  type BackupFile,
  backupFileName,
  backupsIn,
  checkBackup,
  rowsOfSeries,
  seriesOf,
} from './backup/backup-series.ts'
export { type BackupSource, backupStream } from './backup/backup-stream.ts'
export { type LaterBlocks, type LaterBlocksInit, settleLaterBlocks } from './backup/later-blocks.ts'
export { restoreGroup, type RestoreInit } from './backup/restore-group.ts'
export { buildInfo } from './build-info.ts'
export { type ChainContracts, chainContracts } from './chain-crypto.ts'
export { type Chain, type ChainInit, openChain } from './execution.ts'
export {
  compareStorages,
  compareWithData,
  type DataComparison,
  type DataFolder,
} from './difference/compare-data.ts'
export { type DevAccount, type DevNode, type DevNodeInit, startDevNode } from './dev-node.ts'
export { differenceKeeper, readDifference } from './difference/difference-file.ts'
export { defaultComponents } from './default-components.ts'
export { type BcosNode, createNode, type NodeInit, type ServerServices } from './create-node.ts'
export {
  createDataEncryption,
  type DataEncryption,
  type UnlockedFiles,
  unlockFiles,
} from './encryption/data-encryption.ts'
export { encryptNode, type EncryptNodeInit, renewCipher } from './encryption/encrypt-node.ts'
export { FileSignals, type SignalActions } from './file-signals.ts'
export { FileGroupRegistry, groupRegistryOf } from './groups/file-registry.ts'
export { GroupManager, type GroupManagerInit } from './groups/group-manager.ts'
export { type GroupRegistry } from './groups/group-registry.ts'
export { type GroupSettings } from './groups/group-settings.ts'
export { inspectDatabase } from './groups/database-storage.ts'
export {
  type GenesisChoices,
  genesisText,
  settingsText,
  type StorageType,
} from './groups/group-template.ts'
export { type GroupComponents, openGroup } from './groups/open-group.ts'
export type { EngineHost } from './groups/create-engine.ts'
export type { ReplaceableParts } from './groups/replaceable-parts.ts'
export {
  type MemoryChain,
  type MemoryNode,
  memoryNodes,
  type MemoryNodesInit,
  startMemoryChain,
} from './memory-nodes.ts'
export { sdkKeyOf } from '@bcos-ts/rpc/channel'
export {
  type QueryServer,
  type QueryServerInit,
  startQueryServer,
} from './query-server/start-query-server.ts'
export { savePeers } from './save-peers.ts'
export { type RunningNode, startNode, type StartOptions } from './start-node.ts'
export { type GenesisFile, parseGenesisFile } from './config/genesis-file.ts'
export { type GroupConfig, parseGroupConfig } from './config/group-config.ts'
export { type NodeConfig, parseNodeConfig } from './config/node-config.ts'
export type { NodeConfigInit } from './config/complete-config.ts'
export { withKeys } from './config/edit-ini.ts'
export { publishFile, replaceFile } from './durable-file.ts'
export { type IniEntry, IniFile, parseIni } from './config/ini.ts'
export {
  ArchiveCopyError,
  ConfigSyntaxError,
  ConfigUnreadableError,
  EmptyGenesisError,
  EncryptedKeyError,
  EncryptionNotOfferedError,
  GuomiTransportError,
  InvalidDifferenceError,
  InvalidRecordingError,
  InvalidValueError,
  KeyManagerError,
  LaterReleaseError,
  MissingKeyError,
  NodeError,
  type NodeErrorCode,
  NothingToServeError,
  OtherHistoryError,
} from './errors.ts'
export { type Difference, type DifferenceKind, type FieldDifference } from './replay/compare.ts'
export { openRecordings, type Recording } from './replay/recording.ts'
export {
  replay,
  type ReplayComponents,
  type ReplayCount,
  type ReplayProgress,
  type ReplayReport,
} from './replay/replay.ts'
export { type ErrorStory, nodeErrorStories, storiesOf } from './error-stories.ts'
export { genesisHashOf, inspectData } from './inspect-data.ts'
export { whyNoRoom } from './groups/disk-room.ts'
export { type CertificateSet, type NodeFiles, readNodeFiles } from './node-files.ts'
export { serveLane } from './lanes/serve-lane.ts'
export { createThreadLanes, type ThreadLanesInit } from './lanes/thread-lanes.ts'
export type { LaneThreadData } from './lanes/lane-messages.ts'
