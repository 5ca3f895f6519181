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
export { type Committee, committeeOf, isSealer } from './committee.ts'
export { ConsensusError } from './errors.ts'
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
export {
  assertStep,
  createPbftEngine,
  deadlineMs,
  type PbftEffect,
  type PbftEvent,
  type PbftHost,
  type PbftInit,
  type PbftOptions,
  type PbftState,
  type Proposal,
  type SignedBody,
  startPbft,
  step,
  type Transition,
  type VoteStore,
} from './pbft/index.ts'
export { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
export {
  assertRaftStep,
  createRaftEngine,
  raftDeadlineMs,
  type RaftEffect,
  type RaftEvent,
  type RaftHost,
  type RaftInit,
  type RaftOptions,
  type RaftState,
  raftStep,
  type RaftTransition,
  startRaft,
} from './raft/index.ts'
export { createRpbftEngine } from './rpbft/engine.ts'
export type { RpbftHost, RpbftOptions } from './rpbft/host.ts'
export { proposalBlock, type ProposalParts } from './sealer/proposal-block.ts'
export { checkSyncedBlock, type SyncedBlockTerms } from './synced-blocks/check-synced-block.ts'
export type { SyncedBlocks } from './synced-blocks/synced-blocks.ts'
export type { DurableRaft, Entry, Member, RaftRole, Transfers } from './raft/state.ts'
export type { Link } from './pbft/state.ts'
export type { EndedTurn, LeaderRecord, Owed, Parent, Turn } from './pbft/turn-state.ts'
export type { Heartbeat, HeartbeatResponse, VoteRequest, VoteResponse } from './raft/messages.ts'
