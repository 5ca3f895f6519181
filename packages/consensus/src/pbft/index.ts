/**
 * PBFT: the pure step function, its messages, and the engine that runs it.
 * @module
 */
export { createPbftEngine } from '../driver/engine.ts'
export { PbftDriver, type PbftDriverInit } from '../driver/pbft-driver.ts'
export { PBFT_DEFAULTS, type PbftHost, type PbftOptions, type VoteStore } from '../driver/host.ts'
export { bindingOf, boundTimestamp, type VoteBinding } from './binding.ts'
export {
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
  encodeSignedFields,
  encodeTransactionsAnswer,
  encodeTransactionsRequest,
} from './codec.ts'
export { assertState, assertStep } from './invariants.ts'
export {
  type Envelope,
  type LockProof,
  type MissingTransaction,
  PacketId,
  PbftPacketType,
  type PrepareBody,
  type Proposal,
  type SignedBody,
  type TransactionsAnswer,
  type TransactionsRequest,
  type VoteKind,
} from './messages.ts'
export { type CompleteProposal, decodeProposal, type ProposalTerms } from './proposal.ts'
export {
  type DurableVotes,
  type Execution,
  type Head,
  type HeightVotes,
  type Lock,
  type PbftEffect,
  type PbftEvent,
  type PbftState,
  type Prepare,
  type Round,
  type Transition,
  type ViewChange,
  type Vote,
} from './state.ts'
export { type PbftInit, startPbft, step } from './step.ts'
export { deadlineMs, TIMEOUT_MAX_MS, VIEW_TIMEOUT_MS } from './timing.ts'
