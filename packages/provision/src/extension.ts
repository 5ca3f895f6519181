/**
 * The vote with which a running group switches an extension on.
 * @module
 */
export type { SignedProposal } from './extension/proposal-file.ts'
export { proposeExtension, type ProposeOptions } from './extension/propose.ts'
export { applyProposal, signProposal, type VoteOptions } from './extension/vote.ts'
export { assertFitsEthereum } from './build-chain/ethereum.ts'
