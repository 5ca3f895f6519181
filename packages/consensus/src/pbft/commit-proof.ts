/**
 * Bound commit votes of a quorum. Nodes of this implementation send them to each other, because the signatures in a
 * block do not prove that it was committed. See `binding.ts`.
 * @module
 */
import { fromHex, isBcosError, toHex } from '@bcos-ts/common'
import { encodeBytes, encodeList, type HashText } from '@bcos-ts/protocol'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import type { Committee } from '../committee.ts'
import { unwrap, wrap } from '../wrapped.ts'
import { type VoteBinding, bindingOf, voteBinding } from './binding.ts'
import { decodeBody, encodeBody, reading, SEALERS_MAX, verifiesBody } from './codec.ts'
import type { SignedBody } from './messages.ts'

const HASH_BYTES = 32

export interface CommitProof {
  /** Hash of the header before execution. Bindings cover it too. */
  readonly proposalHash: HashText
  /** Votes for one height, view and executed block. */
  readonly commits: readonly SignedBody[]
}

export function encodeCommitProof({ proposalHash, commits }: CommitProof): Uint8Array {
  const bodies = commits.map((commit) => encodeBytes(encodeBody(commit)))
  return wrap(encodeBytes(fromHex(proposalHash)), encodeList(bodies))
}

function decodeCommitProof(bytes: Uint8Array): CommitProof {
  return reading('commit proof', () => {
    const list = unwrap(bytes, 2)
    const bodies = list.list(1, SEALERS_MAX)
    return {
      proposalHash: toHex(list.fixed(0, HASH_BYTES)),
      commits: bodies.items.map((_, i) => decodeBody(bodies.bytes(i))),
    }
  })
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

/** Never throws: returns whether the bytes are a valid proof. */
export function provesCommit(
  bytes: Uint8Array,
  { height, hash }: { readonly height: number; readonly hash: HashText },
  {
    committee,
    suite,
  }: { readonly committee: Committee; readonly suite: Pick<CryptoSuite, 'hash' | 'verify'> },
): boolean {
  let proof: CommitProof
  try {
    proof = decodeCommitProof(bytes)
  } catch (error) {
    if (!isBcosError(error)) throw error
    return false
  }
  const expected = voteBinding('commit', { proposal: proof.proposalHash, executed: hash }, suite)
  const view = proof.commits[0]?.view
  const signers = new Set<number>()
  for (const commit of proof.commits) {
    const { index, timestamp } = commit
    const signer = committee.sealers[index]
    const isInPlace = commit.height === height && commit.view === view && commit.hash === hash
    const isBound = bindingOf(timestamp) === expected
    if (signer === undefined || !committee.working.includes(index)) return false
    if (!isInPlace || !isBound || signers.has(index)) return false
    if (!verifiesBody(commit, signer, suite)) return false
    signers.add(index)
  }
  return signers.size >= committee.quorum
}
