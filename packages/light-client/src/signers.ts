import { toHex } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { BlockSignature, CryptoSuite, NodeId } from '@bcos-ts/protocol'

/** A sealer may have signed more than once. This limits the work for a dishonest list. */
const SIGNATURES_PER_SEALER = 4

/** The members of `sealers` that have signed the hash. The indices are ignored: in rPBFT they belong to another list. */
export function signersOf(
  hash: Uint8Array,
  signatures: readonly BlockSignature[],
  sealers: readonly NodeId[],
  suite: CryptoSuite,
): ReadonlySet<NodeId> {
  hash = bytesArgument(hash, 'hash')
  const members = new Set(sealers)
  const signers = new Set<NodeId>()
  for (const { signature } of signatures.slice(0, SIGNATURES_PER_SEALER * members.size)) {
    const key = suite.recover(bytesArgument(signature, 'signature'), hash)
    const id = key && toHex(key)
    if (id !== undefined && members.has(id)) signers.add(id)
  }
  return signers
}

/**
 * How many of the known sealers must sign a header that lists other ones. With `third`, it is more than a third. With
 * `quorum`, it is as many as a block needs; then an ordinary change of the sealers can stop the light client.
 */
export type TrustLevel = 'third' | 'quorum'

export function knownNeeded(count: number, level: TrustLevel = 'third'): number {
  return Math.max(1, level === 'quorum' ? count - faultyOf(count) : Math.floor(count / 3) + 1)
}

/** How many of `count` sealers may be dishonest. */
export function faultyOf(count: number): number {
  return count < 1 ? 0 : Math.floor((count - 1) / 3)
}
