/**
 * The parts of an agent that only other packages of bcos-ts use. Node.js only. It can change in any release.
 * @module
 */
export { declareThroughMember } from './inbox/additional-node-signer.ts'
export { readTrusteeOffer } from './agent/check-invitation.ts'
