/**
 * `@bcos-ts/consensus/wire`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../wire.ts'
export { PEER_MESSAGES_MAX } from '../driver/inbox.ts'
export { lookInPool } from '../driver/transactions.ts'
export { encodeVoteRecord, newestRecord } from '../driver/vote-record.ts'
export { prepareBinding, viewChangeBinding, voteBinding } from '../pbft/binding.ts'
export { completeProposal, encodeHashedProposal, encodeWholeProposal } from '../pbft/proposal.ts'
export { decodeRaftRecord } from '../raft/record.ts'
