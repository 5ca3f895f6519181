/**
 * Bound commit votes of a quorum. Nodes of this implementation send them to each other, because the signatures in a
 * block do not prove that it was committed. See `binding.ts`.
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import { encodeBytes, encodeList, type HashText } from '@bcos-ts/protocol/internal'
import { type CommitProof, isCommitProof } from '@bcos-ts/protocol/internal/quorum'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import type { Committee } from '../committee.ts'
import { wrap } from '../wrapped.ts'
import type { VoteBinding } from './binding.ts'
import { encodeBody } from './codec.ts'
import type { SignedBody } from './messages.ts'

/** Encodes the hash of a proposal with the commit votes for it. */
export function encodeCommitProof({ proposalHash, commits }: CommitProof): Uint8Array {
  const bodies = commits.map((commit) => encodeBytes(encodeBody(commit)))
  return wrap(encodeBytes(fromHex(proposalHash)), encodeList(bodies))
}

/** The bound commit votes of a quorum; `undefined` when too many came from C++ nodes, which do not bind votes. */
export function commitProofOf(
  proposalHash: HashText,
  commits: readonly (SignedBody & { readonly bond: VoteBinding | undefined })[],
  quorum: number,
): CommitProof | undefined {
  const bound = commits.filter(({ bond }) => bond !== undefined).slice(0, quorum)
  return bound.length < quorum ? undefined : { proposalHash, commits: bound }
}

/** Whether the bytes are a valid commit proof. Never throws. */
export function provesCommit(
  bytes: Uint8Array,
  place: { readonly height: number; readonly hash: HashText },
  {
    committee,
    suite,
  }: { readonly committee: Committee; readonly suite: Pick<CryptoSuite, 'hash' | 'verify'> },
): boolean {
  const { sealers, working, quorum } = committee
  return isCommitProof(bytes, place, {
    quorum,
    suite,
    signerOf: ({ index }) => (working.includes(index) ? sealers[index] : undefined),
  })
}
