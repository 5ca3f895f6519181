/**
 * The commands that enable an extension in a running group: propose it, collect signatures, and apply it.
 * @module
 */
export type { SignedProposal } from './extension/proposal-file.ts'
export { proposeExtension, type ProposeOptions } from './extension/propose.ts'
export { type AdoptOptions, adoptProtections } from './extension/adopt.ts'
export { applyProposal, signProposal, type VoteOptions, withSigner } from './extension/vote.ts'
export { applyGovernors, signGovernors } from './extension/governors-vote.ts'
export { namesGovernors } from './extension/proposal-file.ts'
export { type ReplaceOptions, replaceOwner } from './extension/replace-owner.ts'
