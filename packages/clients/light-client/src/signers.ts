import { bytesArgument } from '@bcos-ts/common/internal'
import type { BlockSignature, CryptoSuite, NodeId } from '@bcos-ts/protocol'
import {
  boundedSignatures,
  byRecoveredKey,
  countSigners,
  quorumOf,
} from '@bcos-ts/protocol/internal/quorum'

/** The members of `sealers` that have signed the hash. The indices are ignored: in rPBFT they belong to another list. */
export function signersOf(
  hash: Uint8Array,
  signatures: readonly BlockSignature[],
  sealers: readonly NodeId[],
  suite: CryptoSuite,
): ReadonlySet<NodeId> {
  hash = bytesArgument(hash, 'hash')
  const members = new Set(sealers)
  const first = boundedSignatures(signatures, members.size)
  return countSigners(hash, first, byRecoveredKey(members, suite)).signers
}

/**
 * How many of the known sealers must sign a header that lists other ones. With `third`, it is more than a third. With
 * `quorum`, it is as many as a block needs; then an ordinary change of the sealers can stop the light client.
 */
export type TrustLevel = 'third' | 'quorum'

export function knownNeeded(count: number, level: TrustLevel = 'third'): number {
  return Math.max(1, level === 'quorum' ? quorumOf(count) : Math.floor(count / 3) + 1)
}
