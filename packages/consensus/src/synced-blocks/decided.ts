/**
 * Decides whether an honest sealer committed a synchronised block.
 *
 * The signatures of the block do not prove it. In the wire format of 2.x a sealer's signature before its lock is the
 * same as its signature in the commit vote (protocol/pbft §13, W8). A malicious leader can send its proposal to part of the
 * group and its own sign vote to nobody. It then has signatures of a quorum for a block that no sealer is locked on.
 * The group commits another block, and a node that took the first one is on a fork. At most `maxFaulty` sealers are
 * malicious, so a statement of `maxFaulty` + 1 sealers includes an honest one.
 * @module
 */
import { equalBytes, fromHex, toHex } from '@bcos-ts/common'
import type { BlockSignature, HashText, NodeId } from '@bcos-ts/protocol'
import type {
  CryptoSuite,
  SuccessorClaim,
  SyncedBlockEvidence,
} from '@bcos-ts/protocol/internal/ports'
import { countSigners } from '@bcos-ts/protocol/internal/quorum'
import type { Committee } from '../committee.ts'
import { provesCommit } from '../pbft/commit-proof.ts'

export interface DecisionTerms {
  /** Settings that apply to the block. */
  readonly committee: Committee
  /** Without `recover`, a successor proves nothing if the block has shifted the indices of its signers. */
  readonly suite: Pick<CryptoSuite, 'hash' | 'verify'> & Partial<Pick<CryptoSuite, 'recover'>>
}

/** Which block of a height was committed. `another`: it is certain that it was not this one. */
export type Decision = 'this' | 'another' | 'open'

/** What the evidence shows for a block with valid signatures. */
export function decisionOn(
  block: { readonly number: number; readonly hash: Uint8Array },
  evidence: SyncedBlockEvidence,
  terms: DecisionTerms,
): Decision {
  // With `maxFaulty` = 0, all sealers are assumed honest.
  if (terms.committee.maxFaulty === 0) return 'this'
  const hash = toHex(block.hash)
  const { claims, next, proof } = evidence
  const byClaims = decisionOfClaims(hash, claims, terms)
  if (byClaims !== 'open') return byClaims
  if (next?.number === block.number + 1 && isSignedByHonest(next, terms)) {
    // A sealer signs a successor only of a block that it has committed.
    return equalBytes(next.parentHash, block.hash) ? 'this' : 'another'
  }
  const place = { height: block.number, hash }
  return proof !== undefined && provesCommit(proof, place, terms) ? 'this' : 'open'
}

function decisionOfClaims(
  hash: HashText,
  claims: SyncedBlockEvidence['claims'],
  { committee }: DecisionTerms,
): Decision {
  const votes = new Map<HashText, number>()
  for (const id of committee.workingIds) {
    const claimed = claims.get(id)
    if (claimed !== undefined) votes.set(claimed, (votes.get(claimed) ?? 0) + 1)
  }
  if ((votes.get(hash) ?? 0) > committee.maxFaulty) return 'this'
  for (const count of votes.values()) if (count > committee.maxFaulty) return 'another'
  return 'open'
}

/**
 * Whether an honest sealer has signed the successor of a block. Counts sealers of the previous block. Some may have left with the block,
 * but the same assumption of honesty applies to those that stay.
 */
function isSignedByHonest({ hash, signatures }: SuccessorClaim, terms: DecisionTerms): boolean {
  const { workingIds, maxFaulty } = terms.committee
  return countSigners(hash, signatures, {
    signerOf(signed) {
      const signer = signerOf(signed, hash, terms)
      return workingIds.find((id) => id === signer)
    },
    isEnough: (signers) => signers > maxFaulty,
  }).isEnough
}

/** The sealer that made a signature of a successor. Its index refers to the sealers after the block, which are unknown until that is executed. */
function signerOf(
  { index, signature }: BlockSignature,
  hash: Uint8Array,
  { committee, suite }: DecisionTerms,
): NodeId | undefined {
  const likely = committee.sealers[index]
  if (likely !== undefined && suite.verify(signature, hash, fromHex(likely))) return likely
  const publicKey = suite.recover?.(signature, hash)
  return publicKey && toHex(publicKey)
}
