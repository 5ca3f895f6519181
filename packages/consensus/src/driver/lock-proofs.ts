/**
 * Sends locks between sealers and reads them (README, "Locks that can be proven").
 * @module
 */
import type { VersionRules } from '@bcos-ts/protocol'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { encodeLockProof } from '../pbft/codec.ts'
import { type LockProof, PacketId, type Proposal } from '../pbft/messages.ts'
import {
  announcedHash,
  type CompleteProposal,
  decodeProposal,
  encodeHashedProposal,
  hasListRoot,
  isLarge,
} from '../pbft/proposal.ts'
import type { Lock } from '../pbft/state.ts'
import { lockWith, proofOf } from './vote-record.ts'

/** A lock as proof for a peer. Peers request the transactions of a large proposal separately. */
export function lockProofPacket(
  height: number,
  lock: Lock,
  suite: CryptoSuite,
): { readonly packetId: number; readonly data: Uint8Array } {
  const { view, executedHash, signs, proposal } = lock
  if (!isLarge(proposal.block)) {
    return {
      packetId: PacketId.lockProof,
      data: encodeLockProof(proofOf(height, lock, suite)),
    }
  }
  const block = encodeHashedProposal(proposal)
  return {
    packetId: PacketId.lockProofByHashes,
    data: encodeLockProof({ height, view, executedHash, signs, block }),
  }
}

/** The lock that a proof describes, before its transactions are known. */
export type HashedLock = Omit<Lock, 'proposal'> & { readonly proposal: Proposal }

/**
 * Reads a lock proof whose proposal is whole or by hashes. The sign votes cover only the header, so the transactions must match its root.
 * Does not check the signatures. Throws a typed error for malformed bytes.
 */
export function hashedLockOf(
  proof: LockProof,
  terms: { readonly txCountLimit: number; readonly rules: VersionRules | undefined },
  suite: CryptoSuite,
): HashedLock {
  const proposal = decodeProposal(
    proof.block,
    { ...terms, hash: announcedHash(proof.block) },
    suite,
  )
  return lockWith(proposal, proof, suite)
}

/**
 * The lock with its complete proposal, or `undefined` if the transactions are not those of the header. Before format 2.2, their hashes
 * alone cannot show that.
 */
export function withProposal(
  lock: HashedLock,
  proposal: CompleteProposal,
  { suite, rules }: { readonly suite: CryptoSuite; readonly rules?: VersionRules | undefined },
): Lock | undefined {
  const hasRoot = rules?.hasHashTrees !== false || hasListRoot(proposal, suite, rules)
  return hasRoot ? { ...lock, proposal } : undefined
}
