/**
 * Raft: the pure step function, its messages, and the engine that runs it.
 * @module
 */
export { decodeRaftMessage, encodeRaftMessage } from './codec.ts'
export { createRaftEngine } from './engine.ts'
export { RaftDriver } from './raft-driver.ts'
export { type RaftHost, type RaftOptions } from './host.ts'
export { assertRaftStep } from './invariants.ts'
export { NO_HASH, type RaftMessage, VoteFlag } from './messages.ts'
export { type RaftEffect, type RaftEvent, type RaftState, type RaftTransition } from './state.ts'
export { type RaftInit, raftQuorum, raftStep, startRaft } from './step.ts'
export { raftDeadlineMs } from './timing.ts'
