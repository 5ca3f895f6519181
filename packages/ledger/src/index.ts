/**
 * Chain data of one group: blocks, pending transactions, and synchronisation with peers.
 * @module
 */
export { type BlockStoreComponents, openBlockStore } from './chain/block-store.ts'
export { ChainCheck } from './chain/chain-check.ts'
export { firstBlockRow } from './chain/older-blocks.ts'
export {
  BlockPendingError,
  ChainError,
  type ChainErrorCode,
  CorruptChainError,
  NotNextBlockError,
  OtherGenesisError,
} from './chain/errors.ts'
export { createGenesis, genesisBatch, type GenesisTarget } from './chain/genesis-block.ts'
export {
  type BlockCommitter,
  type BlockCommitterComponents,
  type CommitBlock,
  createBlockCommitter,
} from './committer.ts'
export { GroupStoppedError } from './errors.ts'
export { engineOf } from './engine-of.ts'
export { createGroup, type Group, type GroupInit, type GroupParts } from './group.ts'
export { BLOCK_SYNC_DEFAULTS, type BlockSyncOptions } from './sync/blocks/state.ts'
export {
  ExecutionDiffersError,
  FalseSnapshotError,
  InvalidSyncPacketError,
  type SyncErrorCode,
} from './sync/errors.ts'
export type { KeepDifference } from './sync/difference/mismatch-reporter.ts'
export { shownValue } from './sync/difference/values.ts'
export { WrittenBlocks } from './sync/difference/written-blocks.ts'
export { GOSSIP_DEFAULTS, type GossipOptions } from './sync/gossip/step.ts'
export {
  decodeSyncPacket,
  encodeSyncPacket,
  type NodeStatus,
  type SnapshotPoint,
  type SyncPacket,
} from './sync/packet.ts'
export { createGroupClock, type GroupClockInit } from './sync/group-clock.ts'
export type { PeerClock } from './sync/peer-clock.ts'
export type { SnapshotDraft, SnapshotSource, StoredBlock } from './sync/snapshot/draft.ts'
export { encodeHeaderPiece, PIECE_HEADERS } from './sync/snapshot/header-chain.ts'
export { decodePieceList, encodePieceList } from './sync/snapshot/piece-list.ts'
export {
  createSynchronizer,
  type JoinInit,
  type SynchronizerComponents,
  type SynchronizerInit,
} from './sync/synchronizer.ts'
export { firstTargets, statusTargets, type StatusTree } from './sync/tree.ts'
export { PoolResult, type PoolResultName } from './tx-pool/results.ts'
export {
  createTxPool,
  type RunningTxPool,
  type TxPoolComponents,
  type TxPoolInit,
} from './tx-pool/tx-pool.ts'
export { ledgerErrorGuide } from './error-guide.ts'
export { createIdleBlocks, type IdleBlocksInit } from './idle-blocks.ts'
export type { ClockEvidence } from './sync/sole-sealer/jump-guard-clock.ts'
export type { SoleSealerNotes } from './sync/sole-sealer/guard.ts'
