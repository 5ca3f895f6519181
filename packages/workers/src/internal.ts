/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { type BatchingExecutor, withProofBatches } from './proofs/block-proofs.ts'
export type { ProofClaim, ProofVerifier } from './proofs/claims.ts'
export { createProofThread } from './proofs/proof-thread.ts'
