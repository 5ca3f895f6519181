/**
 * Encodes the persisted votes of this node.
 * @module
 */
import { EMPTY_BYTES, fromHex, toHex } from '@bcos-ts/common/internal'
import { decodeBlock, encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol/internal'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { bindingOf, voteBinding } from '../pbft/binding.ts'
import {
  decodeLockProof,
  decodeStoredRequest,
  encodeBody,
  lockProofPieces,
  signedView,
} from '../pbft/codec.ts'
import type { LockProof, Proposal } from '../pbft/messages.ts'
import { completeProposal, encodeWholeProposal, isLarge } from '../pbft/proposal.ts'
import type { DurableVotes, Lock } from '../pbft/state.ts'
import { safeInteger, stringOf } from '../wrapped.ts'
import { newestOf, openRecord, quickCheck, sealRecord } from './sealed-record.ts'

const FORMAT = 1

/** What a sealer writes to disk before it sends a vote, so that it keeps its word after a restart. */
export interface VoteRecord {
  /** The number of this record, which increases with every write. The readable record with the highest number is valid. */
  readonly sequence: number
  readonly votes: DurableVotes
  /** The signed view changes that prove the view of the votes. */
  readonly viewRequests?: readonly Uint8Array[]
}

/** The lock, in the same encoding as on the network. */
export function proofOf(height: number, lock: Lock, suite: CryptoSuite): LockProof {
  const { view, executedHash, signs, proposal } = lock
  return {
    height,
    view,
    executedHash,
    block: encodeWholeProposal(proposal.block, suite),
    signs,
  }
}

/** The lock in a record. Its signatures and transactions were checked before it was stored. */
function lockOfProof(proof: LockProof, suite: CryptoSuite): Lock {
  return lockWith(completeProposal(decodeBlock(proof.block, suite).block, suite), proof, suite)
}

/** The lock in a proof whose proposal was already read, whole or as hashes. Checks no signature. */
export function lockWith<TProposal extends Proposal>(
  proposal: TProposal,
  proof: LockProof,
  suite: CryptoSuite,
): Omit<Lock, 'proposal'> & { readonly proposal: TProposal } {
  const hashes = { proposal: proposal.hash, executed: proof.executedHash }
  const expected = voteBinding('sign', hashes, suite)
  const signs = proof.signs.map((sign) => ({ ...sign, bond: bindingOf(sign.timestamp) }))
  return {
    view: proof.view,
    proposal,
    executedHash: proof.executedHash,
    signs,
    isProvable: signs.length > 0 && signs.every((sign) => sign.bond === expected),
  }
}

/** Encodes a record of votes. The bytes end with a checksum, so that a torn record is detected. */
export function encodeVoteRecord(record: VoteRecord, suite: CryptoSuite): Uint8Array {
  const { height, view, signed, lock } = record.votes
  const { viewRequests = [] } = record
  // A large block in view 0 gets the quick checksum, because its hash would delay the vote.
  const isQuick = lock?.view === 0 && view === 0 && isLarge(lock.proposal.block)
  return sealRecord(
    [
      encodeInteger(FORMAT),
      encodeInteger(record.sequence),
      encodeInteger(height),
      encodeInteger(view),
      encodeBytes(signed === undefined ? EMPTY_BYTES : fromHex(signed)),
      ...(lock === undefined
        ? [encodeBytes(EMPTY_BYTES)]
        : stringOf(...lockProofPieces(proofOf(height, lock, suite)))),
      ...(viewRequests.length === 0 ? [] : [encodeList(viewRequests.map(encodeBytes))]),
    ],
    isQuick ? quickCheck : suite.hash,
  )
}

/** Decodes a record of votes, or returns `undefined` for a torn one. Throws `PROTOCOL_NEWER_DATA` for a record of a newer release. */
export function decodeVoteRecord(bytes: Uint8Array, suite: CryptoSuite): VoteRecord | undefined {
  const list = openRecord(bytes, suite, FORMAT)
  if (list === undefined) return undefined
  const signed = list.bytes(4)
  const lock = list.bytes(5)
  const requests = list.length > 6 ? list.list(6) : undefined
  const viewRequests = requests?.items.map((_, i) =>
    encodeBody(decodeStoredRequest(requests.bytes(i))),
  )
  return {
    sequence: list.number(1),
    ...(viewRequests && { viewRequests }),
    votes: {
      height: list.number(2),
      view: signedView(safeInteger(list, 3)),
      signed: signed.length === 0 ? undefined : toHex(signed),
      lock: lock.length === 0 ? undefined : lockOfProof(decodeLockProof(lock), suite),
    },
  }
}

/** The newest readable record. Throws `CONSENSUS_VOTES_CORRUPT` for damaged data. */
export function newestRecord(
  records: readonly Uint8Array[],
  suite: CryptoSuite,
): VoteRecord | undefined {
  return newestOf(records, (bytes) => decodeVoteRecord(bytes, suite))
}
