/**
 * Checks a commit proof: the bound commit votes of a quorum. The signatures in a block do not prove that the group has
 * committed the block, so nodes and light clients ask for this proof (protocol/light-client §1).
 * @module
 */
import { toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import type { HashText, NodeId } from '../primitives.ts'
import { bindingOf, voteBinding } from './binding.ts'
import { BODY_ITEMS, readBody, SEALERS_MAX, type SignedBody, verifiesBody } from './signed-body.ts'
import { unwrap } from './unwrap.ts'

const HASH_BYTES = 32

/** The content of a commit proof. */
export interface CommitProof {
  /** Hash of the header before execution. Bindings cover it too. */
  readonly proposalHash: HashText
  /** Votes for one height, view and executed block. */
  readonly commits: readonly SignedBody[]
}

/** Whose votes count in a commit proof, and how many are needed. */
export interface CommitProofTerms {
  readonly quorum: number
  readonly suite: Pick<CryptoSuite, 'hash' | 'verify'>
  /** The sealer whose key must verify the vote; `undefined` if that is none of the sealers that decide the block. */
  signerOf(commit: SignedBody): NodeId | undefined
}

/** Returns `undefined` for malformed bytes. */
function decodeCommitProof(bytes: Uint8Array): CommitProof | undefined {
  try {
    const list = unwrap(bytes, 2)
    const bodies = list.list(1, SEALERS_MAX)
    return {
      proposalHash: toHex(list.fixed(0, HASH_BYTES)),
      commits: bodies.items.map((_, i) => readBody(unwrap(bodies.bytes(i), BODY_ITEMS))),
    }
  } catch {
    return undefined
  }
}

/** Whether the bytes prove the commit of this block. One vote that does not count makes the whole proof invalid. */
export function isCommitProof(
  bytes: Uint8Array,
  { height, hash }: { readonly height: number; readonly hash: HashText },
  terms: CommitProofTerms,
): boolean {
  const proof = decodeCommitProof(bytes)
  if (proof === undefined) return false
  const { quorum, suite } = terms
  const expected = voteBinding('commit', { proposal: proof.proposalHash, executed: hash }, suite)
  const view = proof.commits[0]?.view
  const signers = new Set<NodeId>()
  for (const commit of proof.commits) {
    const isInPlace = commit.height === height && commit.view === view && commit.hash === hash
    if (!isInPlace || bindingOf(commit.timestamp) !== expected) return false
    const signer = terms.signerOf(commit)
    if (signer === undefined || signers.has(signer)) return false
    if (!verifiesBody(commit, signer, suite)) return false
    signers.add(signer)
  }
  return signers.size >= quorum
}
