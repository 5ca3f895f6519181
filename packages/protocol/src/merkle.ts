/**
 * The 16-ary Merkle tree over transactions and receipts, and its proofs (protocol/receipts).
 * @module
 */
import { concatBytes, EMPTY_BYTES, equalBytes } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { RlpWriter } from './codec/rlp-writer.ts'
import { DIGEST_BYTES, hashEach } from './hash-each.ts'

const WIDTH = 16

/** Left and right siblings of a node, from the leaf upwards. The last level is always empty. */
export interface MerkleLevel {
  readonly left: readonly Uint8Array[]
  readonly right: readonly Uint8Array[]
}

const writer = new RlpWriter()

/** `rlp(index) || hash`. Leaves are not hashed separately. */
export function merkleLeaf(index: number, hash: Uint8Array): Uint8Array {
  writer.integer(index)
  writer.raw(hash)
  return writer.take()
}

/** With `isBottom`, the level contains hashes, and each is written as its leaf. */
function parents(level: readonly Uint8Array[], suite: CryptoSuite, isBottom = false): Uint8Array[] {
  const starts = Array.from({ length: Math.ceil(level.length / WIDTH) }, (_, i) => WIDTH * i)
  const writeChildren = (start: number, into: RlpWriter): void => {
    for (let i = start; i < Math.min(level.length, start + WIDTH); i++) {
      if (isBottom) into.integer(i)
      into.raw(level[i] ?? EMPTY_BYTES)
    }
  }
  const digests = hashEach(starts, writeChildren, suite)
  return starts.map((_, i) => digests.slice(DIGEST_BYTES * i, DIGEST_BYTES * (i + 1)))
}

/** Root over the hashes of a block's transactions or receipts, in order. */
export function merkleRoot(hashes: readonly Uint8Array[], suite: CryptoSuite): Uint8Array {
  let level =
    hashes.length > 1 ? parents(hashes, suite, true) : hashes.map((hash) => merkleLeaf(0, hash))
  while (level.length > 1) level = parents(level, suite)
  return suite.hash(level[0] ?? EMPTY_BYTES)
}

/** Proof that the hash at `index` belongs to the root. Throws a RangeError for an invalid index. */
export function merkleProof(
  hashes: readonly Uint8Array[],
  index: number,
  suite: CryptoSuite,
): MerkleLevel[] {
  if (index < 0 || index >= hashes.length) throw new RangeError(`no leaf ${index}`)
  const proof: MerkleLevel[] = []
  let at = index
  let level = hashes.map((hash, i) => merkleLeaf(i, hash))
  while (level.length > 1) {
    const start = at - (at % WIDTH)
    proof.push({ left: level.slice(start, at), right: level.slice(at + 1, start + WIDTH) })
    level = parents(level, suite)
    at = start / WIDTH
  }
  proof.push({ left: [], right: [] })
  return proof
}

/** States that the item with this hash is at `index` in the tree with this root. */
export interface MerkleClaim {
  readonly index: number
  readonly hash: Uint8Array
  readonly proof: readonly MerkleLevel[]
  readonly root: Uint8Array
}

/** Whether the proof leads from the item to the root. The caller must get the root from a trusted header. */
export function verifyMerkleProof(claim: MerkleClaim, suite: CryptoSuite): boolean {
  let current = merkleLeaf(claim.index, claim.hash)
  for (const { left, right } of claim.proof) {
    current = suite.hash(concatBytes(...left, current, ...right))
  }
  return equalBytes(current, claim.root)
}
