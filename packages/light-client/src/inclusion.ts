import { bytesArgument } from '@bcos-ts/common/internal'
import {
  type CryptoSuite,
  type MerkleClaim,
  merkleLeaf,
  verifyMerkleProof,
} from '@bcos-ts/protocol'

const WIDTH = 16
const HASH_BYTES = 32

/**
 * Whether the transaction or receipt with this hash has this position in the block with this root.
 *
 * {@link verifyMerkleProof} accepts siblings of any length, so that a proof can claim another position: the leaf of
 * position 257 ends like that of position 1. Here the siblings must have the form of the tree.
 */
export function isIncluded(claim: MerkleClaim, suite: CryptoSuite): boolean {
  const { index, proof } = claim
  const hash = bytesArgument(claim.hash, 'hash')
  if (!Number.isSafeInteger(index) || index < 0 || hash.length !== HASH_BYTES) return false
  let at = index
  let bytes = merkleLeaf(index, hash).length
  for (const { left, right } of proof.slice(0, -1)) {
    const place = at % WIDTH
    if (left.length !== place || right.length >= WIDTH - place) return false
    if ([...left, ...right].some((node) => node.length !== bytes)) return false
    at = Math.floor(at / WIDTH)
    bytes = HASH_BYTES
  }
  const top = proof.at(-1)
  const isTop = at === 0 && top?.left.length === 0 && top.right.length === 0
  return isTop && verifyMerkleProof(claim, suite)
}
