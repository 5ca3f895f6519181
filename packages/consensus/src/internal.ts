/**
 * `@bcos-ts/consensus`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export {
  PbftDriver,
  bindingOf,
  decodeBody,
  decodeEnvelope,
  decodeLockProof,
  decodePrepare,
  decodeTransactionsAnswer,
  decodeTransactionsRequest,
  encodeBody,
  encodeEnvelope,
  encodeLockProof,
  encodePrepare,
  encodeTransactionsAnswer,
  encodeTransactionsRequest,
  type Envelope,
  type LockProof,
  PacketId,
  PbftPacketType,
  type PrepareBody,
  type TransactionsAnswer,
  type VoteKind,
  type CompleteProposal,
  decodeProposal,
  type Prepare,
} from './pbft/index.ts'
export { quorumOf } from '@bcos-ts/protocol/internal/quorum'
export {
  decodeRaftMessage,
  encodeRaftMessage,
  RaftDriver,
  NO_HASH,
  type RaftMessage,
  VoteFlag,
  raftQuorum,
} from './raft/index.ts'
export { rotationDue } from './rpbft/due.ts'
export { rpbftParts } from './rpbft/engine.ts'
export type { VrfProver } from './rpbft/host.ts'
export { Rotation } from './rpbft/rotation.ts'
export { isRotation, rotationTransaction } from './rpbft/rotation-transaction.ts'
export { refusesSyncedHeader } from './synced-blocks/check-synced-block.ts'
export { createSyncedBlocks } from './synced-blocks/synced-blocks.ts'
export { consensusErrorGuide } from './error-guide.ts'
export { Executions, type ExecutionsInit } from './driver/executions.ts'
export { encodeMessage, typeOf } from './ordering/messages.ts'
export { encodeCommitProof } from './pbft/commit-proof.ts'
export { executeWithinLimit } from './sealer/work-limit.ts'
