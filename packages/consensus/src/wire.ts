/**
 * Creates, signs and decodes consensus messages, for simulators, monitors and other tools. The engine does not need
 * this module.
 * @module
 */
export { isSignedBy, Signer, type SignerInit, type Statement } from './driver/signatures.ts'
export { decodeVoteRecord, type VoteRecord } from './driver/vote-record.ts'
export { proposalBlock, type ProposalParts } from './sealer/proposal-block.ts'
export type { DurableVotes, Lock, Vote } from './pbft/state.ts'
export type { CompleteProposal } from './pbft/proposal.ts'
