/**
 * Consensus of a BCOS chain: PBFT, rPBFT and Raft as pure step functions, and small drivers that carry out what they want.
 *
 * @example
 * ```ts
 * import { createPbftEngine } from '@bcos-ts/consensus'
 *
 * const engine = createPbftEngine({ groupId: 1, self, keys, suite, chain, executor, pool, network, … })
 * await engine.start()
 * ```
 * @module
 */
export { type Committee, committeeOf, isSealer, leaderOf, NOT_A_SEALER } from './committee.ts'
export {
  ConsensusError,
  type ConsensusErrorCode,
  CorruptVotesError,
  HostFailedError,
  InvalidOrdererError,
  InvalidPacketError,
} from './errors.ts'
export type {
  AwaitableOrderer,
  CallOptions,
  FormattedSnapshots,
  MemberChangeOptions,
  MemberChangeResult,
  MemberName,
  Orderer,
  OrdererInit,
  OrdererMember,
  OrdererOptions,
  OrdererSnapshots,
  OrdererStore,
  OrdererTimeouts,
  OrderOptions,
  Replica,
} from './ordering/init.ts'
export { createOrderer } from './ordering/orderer.ts'
export type { ListedMember, MemberStatus, OpenVote, ReplicaStatus } from './ordering/status.ts'
export * from './pbft/index.ts'
export { maxFaulty, quorumOf } from '@bcos-ts/protocol/internal/quorum'
export * from './raft/index.ts'
export { rotationDue, type RotationDue } from './rpbft/due.ts'
export { createRpbftEngine, rpbftParts } from './rpbft/engine.ts'
export { RPBFT_DEFAULTS, type RpbftHost, type RpbftOptions, type VrfProver } from './rpbft/host.ts'
export { Rotation } from './rpbft/rotation.ts'
export {
  isRotation,
  rotationTransaction,
  type RotationTerms,
} from './rpbft/rotation-transaction.ts'
export {
  afterCommit,
  afterTimeout,
  type BlockSize,
  initialBlockSize,
  withLimit,
} from './sealer/block-size.ts'
export {
  decideSealing,
  EMPTY_BLOCK_INTERVAL_MS,
  type SealingDecision,
  type SealingView,
} from './sealer/policy.ts'
export { proposalBlock, type ProposalParts } from './sealer/proposal-block.ts'
export {
  checkSyncedBlock,
  refusesSyncedHeader,
  type SyncedBlockTerms,
} from './synced-blocks/check-synced-block.ts'
export {
  createSyncedBlocks,
  type SyncedBlocks,
  type SyncedBlocksInit,
} from './synced-blocks/synced-blocks.ts'
export { consensusErrorGuide } from './error-guide.ts'
