/**
 * A replicated state machine: orders byte strings with PBFT or Raft, without a chain.
 * @module
 */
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
} from './init.ts'
export { createOrderer } from './orderer.ts'
export type { ListedMember, MemberStatus, OpenVote, ReplicaStatus } from './status.ts'
