/**
 * Everything in which an orderer with PBFT differs from one with Raft.
 * @module
 */
import { equalBytes, fromHex, toHex } from '@bcos-ts/common'
import {
  type BlockHeader,
  decodeHeader,
  decodeList,
  encodeBytes,
  encodeHeader,
  encodeList,
  hashHeader,
  type NodeId,
} from '@bcos-ts/protocol/internal'
import { quorumOf } from '@bcos-ts/protocol/internal/quorum'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { committeeOf } from '../committee.ts'
import type { PbftHost } from '../driver/host.ts'
import { PbftDriver } from '../driver/pbft-driver.ts'
import type { BuiltInEngine } from '../driver/standing.ts'
import { decodeVoteRecord } from '../driver/vote-record.ts'
import { provesCommit } from '../pbft/commit-proof.ts'
import type { RaftHost, RaftOptions } from '../raft/host.ts'
import { RaftDriver } from '../raft/raft-driver.ts'
import { decodeRaftRecord, hasEntry } from '../raft/record.ts'
import { raftQuorum } from '../raft/step.ts'
import type { Keyring } from './keyring.ts'

/** The header of a batch, and what its engine has left as the proof of its commit. */
export interface Commit {
  readonly header: BlockHeader
  readonly proof: Uint8Array
}

export interface Protocol {
  /** The gas limit of the first header. It separates the logs of the two protocols. */
  readonly mark: bigint
  /** The key of the engine's votes in the store. */
  readonly votesKey: string
  /** A batch that the log had when this record of votes was written, or `undefined` for a damaged record. */
  headIn(votes: Uint8Array, suite: CryptoSuite): number | undefined
  /** Whether {@link headIn} gives the last batch that the log had when this record of votes was written. */
  namesHead(votes: Uint8Array): boolean
  /** Whether one member proposes all batches. Only that member then needs the waiting values. */
  readonly hasOneLeader: boolean
  /** How many of `n` members may cheat. */
  cheaters(n: number): number
  /** How many of `n` members commit a batch or sign a snapshot. */
  quorum(n: number): number
  /** How many of `n` members must vote to add or remove a member. */
  votesForChange(n: number): number
  createEngine(host: PbftHost & RaftHost, options: RaftOptions): BuiltInEngine
  isCommitted(commit: Commit, members: readonly NodeId[], keyring: Keyring): boolean
  /** Evidence of a batch that has changed the members. The receipts root of that batch is the digest of the change. */
  proveChange(commit: Commit, self: NodeId, keyring: Keyring): Uint8Array
  /** Whether the evidence of a change of the members is the signature of a voter, which a learner cannot give. */
  readonly signsChanges: boolean
  /** Whether the proof of a change is valid. `members` are those before the change. Throws a typed error for malformed bytes. */
  isChangeProven(
    proof: Uint8Array,
    digest: Uint8Array,
    members: readonly NodeId[],
    keyring: Keyring,
  ): boolean
}

const pbft: Protocol = {
  mark: 0n,
  votesKey: 'votes',
  headIn(record, suite) {
    const height = decodeVoteRecord(record, suite)?.votes.height
    return height === undefined ? undefined : height - 1
  },
  namesHead: () => true,
  hasOneLeader: false,
  cheaters: (n) => n - quorumOf(n),
  quorum: quorumOf,
  votesForChange: quorumOf,
  createEngine: (host, options) => new PbftDriver({ host, options }),
  isCommitted({ header, proof }, sealers, { suite }) {
    const committee = committeeOf({ sealers, workingSealers: sealers }, '')
    const place = { height: header.number, hash: toHex(hashHeader(header, suite)) }
    return provesCommit(proof, place, { committee, suite })
  },
  signsChanges: false,
  proveChange: ({ header, proof }) => encodeList([encodeHeader(header), encodeBytes(proof)]),
  isChangeProven(proof, digest, members, keyring) {
    const items = decodeList(proof, 2)
    const header = decodeHeader(items.list(0))
    if (!equalBytes(header.receiptsRoot, digest)) return false
    return pbft.isCommitted({ header, proof: items.bytes(1) }, members, keyring)
  },
}

/** The rules with Raft. Members do not cheat, so the word of one is enough. A change is signed, because a stranger may bring it. */
const raft: Protocol = {
  mark: 1n,
  votesKey: 'raft-votes',
  headIn(record, suite) {
    const kept = decodeRaftRecord(record, suite)?.kept
    return kept && (kept.entry?.proposal.header.number ?? 1) - 1
  },
  namesHead: hasEntry,
  hasOneLeader: true,
  cheaters: () => 0,
  quorum: raftQuorum,
  votesForChange: () => 1,
  createEngine: (host, options) => new RaftDriver({ host, options }),
  isCommitted: () => true,
  signsChanges: true,
  proveChange: ({ header }, self, keyring) =>
    encodeList([fromHex(self), keyring.sign(header.receiptsRoot)].map(encodeBytes)),
  isChangeProven(proof, digest, members, keyring) {
    const items = decodeList(proof, 2)
    const signer = toHex(items.bytes(0))
    return members.includes(signer) && keyring.verify(items.bytes(1), digest, signer)
  },
}

export const PROTOCOLS: Readonly<Record<'pbft' | 'raft', Protocol>> = { pbft, raft }
