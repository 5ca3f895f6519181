/**
 * Encodes the persisted term, vote and accepted block.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import {
  decodeBlock,
  decodeList,
  encodeBytes,
  encodeInteger,
  type RlpList,
} from '@bcos-ts/protocol/internal'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { CHECK_BYTES, newestOf, openRecord, sealRecord } from '../driver/sealed-record.ts'
import { completeProposal, encodeWholeProposal } from '../pbft/proposal.ts'
import { stringOf } from '../wrapped.ts'
import { STORED_TERM_MAX } from './limits.ts'
import type { DurableRaft } from './state.ts'

const FORMAT = 1

export interface RaftRecord {
  /** The number of this record, which increases with every write. The readable record with the highest number is valid. */
  readonly sequence: number
  readonly kept: DurableRaft
  /** The sequence numbers of the other sealers. A stored record can lack them. */
  readonly sequences?: Uint8Array
}

/** Encodes the record of a Raft node. The bytes end with a checksum, so that a torn record is detected. */
export function encodeRaftRecord(record: RaftRecord, suite: CryptoSuite): Uint8Array {
  const { sequence, kept, sequences } = record
  const { term, votedFor, entry } = kept
  return sealRecord(
    [
      encodeInteger(FORMAT),
      encodeInteger(sequence),
      encodeInteger(term),
      // 0 stands for no vote.
      encodeInteger(votedFor === undefined ? 0 : votedFor + 1),
      encodeInteger(entry?.term ?? 0),
      ...(entry === undefined
        ? [encodeBytes(EMPTY_BYTES)]
        : stringOf(encodeWholeProposal(entry.proposal.block, suite))),
      ...(sequences === undefined ? [] : [encodeBytes(sequences)]),
    ],
    suite.hash,
  )
}

/** Decodes the record of a Raft node, or returns `undefined` for a torn one. Throws `PROTOCOL_NEWER_DATA` for a record of a newer release. */
export function decodeRaftRecord(bytes: Uint8Array, suite: CryptoSuite): RaftRecord | undefined {
  const list = openRecord(bytes, suite, FORMAT)
  if (list === undefined) return undefined
  const voted = list.number(3)
  const block = list.bytes(5)
  const entry =
    block.length === 0
      ? undefined
      : {
          term: termAt(list, 4),
          proposal: completeProposal(decodeBlock(block, suite).block, suite),
        }
  const kept = { term: termAt(list, 2), votedFor: voted === 0 ? undefined : voted - 1, entry }
  return { sequence: list.number(1), kept, ...(list.length > 6 && { sequences: list.bytes(6) }) }
}

/** Reads a term from a stored record, which can have any term that a message had, also one above the limit. */
function termAt(list: RlpList, index: number): number {
  return Math.min(Number(list.bigint(index, 32)), Number.MAX_SAFE_INTEGER)
}

/** What a node keeps of a record with an impossible term: its block. `undefined` for any other record. */
export function withoutImpossibleTerm({ term, entry }: DurableRaft): DurableRaft | undefined {
  if (term <= STORED_TERM_MAX) return undefined
  const acceptedTerm = entry === undefined || entry.term > STORED_TERM_MAX ? 0 : entry.term
  return {
    term: acceptedTerm,
    votedFor: undefined,
    entry: entry && { ...entry, term: acceptedTerm },
  }
}

/** Whether an intact record has an accepted block. The block is not decoded. */
export function hasEntry(record: Uint8Array): boolean {
  return decodeList(record.subarray(0, -CHECK_BYTES)).bytes(5).length > 0
}

/** The newest readable record. Throws `CONSENSUS_VOTES_CORRUPT` for damaged data. */
export function newestRaftRecord(
  records: readonly Uint8Array[],
  suite: CryptoSuite,
): RaftRecord | undefined {
  return newestOf(records, (bytes) => decodeRaftRecord(bytes, suite))
}
