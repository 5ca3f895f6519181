/**
 * Creates, signs and decodes consensus messages, for simulators, monitors and other tools. The engine does not need
 * this module.
 * @module
 */
export { PEER_MESSAGES_MAX } from './driver/inbox.ts'
export {
  isBoundTo,
  isSignedBy,
  Signer,
  type SignerInit,
  type Statement,
} from './driver/signatures.ts'
export { lookInPool } from './driver/transactions.ts'
export {
  decodeVoteRecord,
  encodeVoteRecord,
  newestRecord,
  type VoteRecord,
} from './driver/vote-record.ts'
export { prepareBinding, viewChangeBinding, voteBinding } from './pbft/binding.ts'
export { completeProposal, encodeHashedProposal, encodeWholeProposal } from './pbft/proposal.ts'
export { decodeRaftRecord } from './raft/record.ts'
export { proposalBlock, type ProposalParts } from './sealer/proposal-block.ts'
