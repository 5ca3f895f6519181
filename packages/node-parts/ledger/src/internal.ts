/**
 * `@bcos-ts/ledger`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export { ChainCheck } from './chain/chain-check.ts'
export { firstBlockRow } from './chain/older-blocks.ts'
export { CorruptChainError, OtherGenesisError } from './chain/errors.ts'
export type { CommitBlock } from './committer.ts'
export { GroupStoppedError } from './errors.ts'
export { engineOf } from './engine-of.ts'
export type { Group, GroupInit } from './group.ts'
export { logRefusals } from './refusal-log.ts'
export { FalseSnapshotError } from './sync/errors.ts'
export type { KeepDifference } from './sync/difference/mismatch-reporter.ts'
export { shownValue } from './sync/difference/values.ts'
export { WrittenBlocks } from './sync/difference/written-blocks.ts'
export {
  decodeSyncPacket,
  encodeSyncPacket,
  type NodeStatus,
  type SnapshotPoint,
  type SyncPacket,
} from './sync/packet.ts'
export { createGroupClock } from './sync/group-clock.ts'
export type { PeerClock } from './sync/peer-clock.ts'
export type { SnapshotDraft, SnapshotSource, StoredBlock } from './sync/snapshot/draft.ts'
export { encodeHeaderPiece, HeaderChain, PIECE_HEADERS } from './sync/snapshot/header-chain.ts'
export { decodePieceList, encodePieceList } from './sync/snapshot/piece-list.ts'
export type { SynchronizerComponents, SynchronizerInit } from './sync/synchronizer.ts'
export type { RunningTxPool, TxPoolComponents, TxPoolInit } from './tx-pool/tx-pool.ts'
export { ledgerErrorGuide } from './error-guide.ts'
export { VersionExchange } from './contract-versions.ts'
export { createIdleBlocks } from './idle-blocks.ts'
export type { SoleSealerNotes } from './sync/sole-sealer/guard.ts'
export type { ShareOptions } from './tx-pool/shares/options.ts'
export { assertSealed, assertSigned } from './chain/sealer-check.ts'
export { Screening } from './sync/gossip/screening.ts'
export { refusalOfClient } from './tx-pool/admission.ts'
