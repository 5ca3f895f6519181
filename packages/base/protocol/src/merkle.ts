import type { CryptoSuite } from '@bcos-ts/common/crypto'
/**
 * The 16-ary Merkle tree over transactions and receipts, and its proofs (protocol/receipts).
 * @module
 */
import {
  bytesArgument,
  concatBytes,
  EMPTY_BYTES,
  equalBytes,
  integerArgument,
} from '@bcos-ts/common/internal'
import { RlpWriter } from './codec/rlp-writer.ts'
import { DIGEST_BYTES, hashEach } from './hash-each.ts'

const WIDTH = 16
/**
 * From position 65,536 on a leaf has 36 bytes, so eight leaves pass for nine inner nodes. A proof that leads through them
 * claims a position beyond this one, which no block has.
 */
const LEAVES_MAX = 2 ** 20

/** Left and right siblings of a node, from the leaf upwards. The last level is always empty. */
export interface MerkleLevel {
  readonly left: readonly Uint8Array[]
  readonly right: readonly Uint8Array[]
}

const writer = new RlpWriter()

/** `rlp(index) || hash`. Leaves are not hashed separately. */
export function merkleLeaf(index: number, hash: Uint8Array): Uint8Array {
  hash = bytesArgument(hash, 'hash')
  writer.integer(index)
  writer.raw(hash)
  return writer.take()
}

type WriteNode = (index: number, into: RlpWriter) => void

/** The hashes of the level above `count` nodes. */
function parentsOf(count: number, write: WriteNode, suite: CryptoSuite): Uint8Array[] {
  const starts = Array.from({ length: Math.ceil(count / WIDTH) }, (_, i) => WIDTH * i)
  const writeChildren = (start: number, into: RlpWriter): void => {
    for (let i = start; i < Math.min(count, start + WIDTH); i++) write(i, into)
  }
  const digests = hashEach(starts, writeChildren, suite)
  return starts.map((_, i) => digests.slice(DIGEST_BYTES * i, DIGEST_BYTES * (i + 1)))
}

const parents = (level: readonly Uint8Array[], suite: CryptoSuite): Uint8Array[] =>
  parentsOf(level.length, (i, into) => into.raw(level[i]!), suite)

function rootOf(count: number, writeHash: WriteNode, suite: CryptoSuite): Uint8Array {
  if (count === 0) return suite.hash(EMPTY_BYTES)
  const writeLeaf: WriteNode = (index, into) => {
    into.integer(index)
    writeHash(index, into)
  }
  let level = parentsOf(count, writeLeaf, suite)
  while (level.length > 1) level = parents(level, suite)
  // The root is the hash of the top node, and a single leaf is that node itself.
  return count === 1 ? level[0]! : suite.hash(level[0]!)
}

/** Root over the hashes of a block's transactions or receipts, in order. */
export function merkleRoot(hashes: readonly Uint8Array[], suite: CryptoSuite): Uint8Array {
  return rootOf(hashes.length, (i, into) => into.raw(hashes[i]!), suite)
}

/** The same for adjacent hashes. With `positions`, each leaf has the hash at its position. */
export function merkleRootOfDigests(
  digests: Uint8Array,
  suite: CryptoSuite,
  positions?: readonly number[],
): Uint8Array {
  const view = new DataView(digests.buffer, digests.byteOffset, digests.length)
  const writeHash: WriteNode = (index, into) => {
    const start = DIGEST_BYTES * (positions?.[index] ?? index)
    into.words(view, start, start + DIGEST_BYTES)
  }
  return rootOf(positions?.length ?? digests.length / DIGEST_BYTES, writeHash, suite)
}

/** Proof that the hash at `index` belongs to the root. Throws a RangeError for an invalid index. */
export function merkleProof(
  hashes: readonly Uint8Array[],
  index: number,
  suite: CryptoSuite,
): MerkleLevel[] {
  return proofOf(hashes.length, (at) => bytesArgument(hashes[at], 'hash'), index, suite)
}

/** The same for adjacent hashes. */
export function merkleProofOfDigests(
  digests: Uint8Array,
  index: number,
  suite: CryptoSuite,
): MerkleLevel[] {
  const hashAt = (at: number) => digests.subarray(DIGEST_BYTES * at, DIGEST_BYTES * (at + 1))
  return proofOf(digests.length / DIGEST_BYTES, hashAt, index, suite)
}

function proofOf(
  count: number,
  hashAt: (index: number) => Uint8Array,
  index: number,
  suite: CryptoSuite,
): MerkleLevel[] {
  if (index < 0 || index >= count) throw new RangeError(`no leaf ${index}`)
  const proof: MerkleLevel[] = []
  const addLevel = (nodes: readonly Uint8Array[], at: number): void =>
    void proof.push({ left: nodes.slice(0, at), right: nodes.slice(at + 1) })
  const first = integerArgument(index, 'index') - (index % WIDTH)
  // Only the siblings of the leaf become objects.
  const length = Math.min(WIDTH, count - first)
  if (count > 1)
    addLevel(
      Array.from({ length }, (_, at) => merkleLeaf(first + at, hashAt(first + at))),
      index - first,
    )
  let level = parentsOf(count, (at, into) => (into.integer(at), into.raw(hashAt(at))), suite)
  for (let at = first / WIDTH; level.length > 1; at = Math.floor(at / WIDTH)) {
    const start = at - (at % WIDTH)
    addLevel(level.slice(start, start + WIDTH), at - start)
    level = parents(level, suite)
  }
  addLevel([], 0)
  return proof
}

/** States that the item with this hash is at `index` in the tree with this root. */
export interface MerkleClaim {
  readonly index: number
  readonly hash: Uint8Array
  readonly proof: readonly MerkleLevel[]
  readonly root: Uint8Array
}

/**
 * Whether the transaction or receipt with this hash has this position in the block with this root. The caller must get
 * the root from a trusted header.
 */
export function verifyMerkleProof(claim: MerkleClaim, suite: CryptoSuite): boolean {
  const { index, proof } = claim
  const hash = bytesArgument(claim.hash, 'hash')
  const isPosition = Number.isInteger(index) && index >= 0 && index < LEAVES_MAX
  if (!isPosition || hash.length !== DIGEST_BYTES) return false
  let current = merkleLeaf(index, hash)
  if (!hasFormOfTree(proof, index, current.length)) return false
  for (const { left, right } of proof) current = suite.hash(concatBytes(...left, current, ...right))
  return equalBytes(current, claim.root)
}

/**
 * The tree does not mark where a node ends. With siblings of any length, a proof could lead through the bytes of a
 * transaction or receipt, and so prove any leaf that somebody has written there.
 */
function hasFormOfTree(proof: readonly MerkleLevel[], index: number, leafBytes: number): boolean {
  let at = index
  let bytes = leafBytes
  for (const { left, right } of proof.slice(0, -1)) {
    const place = at % WIDTH
    if (left.length !== place || right.length >= WIDTH - place) return false
    if ([...left, ...right].some((node) => node.length !== bytes)) return false
    at = Math.floor(at / WIDTH)
    bytes = DIGEST_BYTES
  }
  const top = proof.at(-1)
  return at === 0 && top?.left.length === 0 && top.right.length === 0
}
