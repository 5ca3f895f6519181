import { type CryptoSuite, type MerkleClaim, verifyMerkleProof } from '@bcos-ts/protocol'

/** Whether the transaction or receipt with this hash has this position in the block with this root. */
export function isIncluded(claim: MerkleClaim, suite: CryptoSuite): boolean {
  return verifyMerkleProof(claim, suite)
}
