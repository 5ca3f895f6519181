/**
 * A replicated state machine: orders byte strings with PBFT or Raft, without a chain.
 * @module
 */
export { InvalidOrdererError } from '../errors.ts'
export type {
  AwaitableOrderer,
  MemberChangeOptions,
  MemberChangeResult,
  MemberName,
  Orderer,
  OrdererInit,
  OrdererSnapshots,
  OrdererStore,
  OrderOptions,
  Replica,
  ReplicaStatus,
} from './init.ts'
export { createOrderer } from './orderer.ts'
