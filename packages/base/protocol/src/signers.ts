/**
 * Counts the sealers that have signed a block.
 *
 * The hash of a block does not cover its signatures, and a C++ node stores unchecked votes beside its quorum. So an invalid
 * signature is skipped, and never makes a block invalid. A policy says how to find a signer, and how many are enough.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { BlockSignature } from './block.ts'
import type { NodeId } from './primitives.ts'
import { maxFaulty, quorumOf } from './quorum.ts'

type Verifier = Pick<CryptoSuite, 'verify'>

/** Serves one count. `TSigner` identifies a sealer: its node id, or its index. */
export interface SignerPolicy<TSigner = NodeId> {
  /** `undefined` if the signature does not count. */
  signerOf(
    signed: BlockSignature,
    hash: Uint8Array,
    counted: ReadonlySet<TSigner>,
  ): TSigner | undefined
  isEnough(signers: number): boolean
}

export interface SignerCount<TSigner> {
  readonly signers: ReadonlySet<TSigner>
  /** The signatures that have counted, in their order. */
  readonly valid: readonly BlockSignature[]
  readonly isEnough: boolean
}

/** Reads signatures until the policy has enough. A block needs at least one signer, even if it lists no sealer. */
export function countSigners<TSigner>(
  hash: Uint8Array,
  signatures: readonly BlockSignature[],
  policy: SignerPolicy<TSigner>,
): SignerCount<TSigner> {
  const signers = new Set<TSigner>()
  const valid: BlockSignature[] = []
  for (const signed of signatures) {
    const signer = policy.signerOf(signed, hash, signers)
    if (signer === undefined) continue
    signers.add(signer)
    valid.push(signed)
    if (policy.isEnough(signers.size)) return { signers, valid, isEnough: true }
  }
  return { signers, valid, isEnough: false }
}

/** A sealer may have signed more than once. */
const SIGNATURES_PER_SEALER = 4

/** The start of a list from a stranger. This limits the work for a dishonest one. */
export function boundedSignatures(
  signatures: readonly BlockSignature[],
  sealers: number,
): readonly BlockSignature[] {
  return signatures.slice(0, SIGNATURES_PER_SEALER * sealers)
}

interface IndexedSealers {
  readonly sealers: readonly NodeId[]
  /** The indices of those that vote. */
  readonly working: readonly number[]
  readonly quorum: number
}

/** The rule of consensus: a quorum of the working sealers, each under its own index. */
export function byIndex(
  { sealers, working, quorum }: IndexedSealers,
  suite: Verifier,
): SignerPolicy<number> {
  return {
    signerOf({ index, signature }, hash, counted) {
      const sealer = sealers[index]
      if (sealer === undefined || counted.has(index) || !working.includes(index)) return undefined
      return suite.verify(signature, hash, fromHex(sealer)) ? index : undefined
    },
    isEnough: (signers) => signers >= quorum,
  }
}

/** Finds all signers, with one recovery of a key for each signature. The indices are ignored. */
export function byRecoveredKey(
  sealers: ReadonlySet<NodeId>,
  suite: Pick<CryptoSuite, 'recover'>,
): SignerPolicy {
  return {
    signerOf({ signature }, hash) {
      const key = suite.recover(bytesArgument(signature, 'signature'), hash)
      const id = key && toHex(key)
      return id !== undefined && sealers.has(id) ? id : undefined
    },
    isEnough: (signers) => signers === sealers.size,
  }
}

/**
 * Tries the key of each sealer of a header. The index is only a hint: in rPBFT it belongs to the list of all sealers, which
 * headers do not contain. `hints` remembers who signed last with an index, and can serve many blocks.
 */
export function bySearch(
  sealers: readonly NodeId[],
  needed: number,
  suite: Verifier,
  hints: Map<number, NodeId> = new Map(),
): SignerPolicy {
  return {
    signerOf({ index, signature }, hash) {
      const likely = hints.get(index) ?? sealers[index]
      const order = sealers.toSorted((a, b) => Number(b === likely) - Number(a === likely))
      const signer = order.find((id) => suite.verify(signature, hash, fromHex(id)))
      if (signer !== undefined) hints.set(index, signer)
      return signer
    },
    isEnough: (signers) => signers >= needed,
  }
}

/**
 * For stored blocks. A C++ node counts a sealer twice whose SM2 signatures differ. So a quorum of different signatures is
 * enough, if one of their signers is certainly honest.
 */
export function toleratingCpp(
  sealers: readonly NodeId[],
  suite: Verifier,
  hints: Map<number, NodeId>,
): SignerPolicy {
  const quorum = quorumOf(sealers.length)
  const search = bySearch(sealers, quorum, suite, hints)
  const different = new Set<string>()
  return {
    signerOf(signed, hash, counted) {
      const signer = search.signerOf(signed, hash, counted)
      if (signer !== undefined) different.add(toHex(signed.signature))
      return signer
    },
    isEnough: (signers) => different.size >= quorum && signers > maxFaulty(sealers.length),
  }
}
