import { equalBytes } from '@bcos-ts/common'
import {
  type BlockHeader,
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  type NodeId,
} from '@bcos-ts/protocol/internal'
import { StateDiffersError } from '../errors.ts'
import type { SavedState } from './application.ts'
import type { Context } from './context.ts'
import type { Links } from './links.ts'
import type { LogState } from './log-state.ts'
import { learnersOf } from './member-votes.ts'
import { OrdererMessage } from './messages.ts'
import {
  type Certificate,
  type Manifest,
  manifestOf,
  type SignedManifest,
  snapshotDigest,
  verifyCertificate,
} from './snapshot.ts'

/** By default, the log between two snapshots weighs at least this much, and four times the size of the last snapshot. */
const WEIGHT_MIN: number = 16 << 20
const WEIGHT_FOR_A_BYTE = 4
/** The number of consecutive snapshots without a quorum that causes a warning. */
const UNSIGNED_MAX = 8
/** The most snapshot votes of one member that are kept until the slower application here reaches their batches. */
const EARLY_VOTES_MAX = 256
const SIGNATURE_BYTES_MAX = 1 << 16

/** A member's signature for the manifest with this hash: `[batch, hash, signature]`. */
interface Vote {
  readonly batch: number
  readonly hash: Uint8Array
  readonly signature: Uint8Array
}

/** A snapshot of this member that no quorum has signed yet. */
interface Candidate {
  readonly manifest: Manifest
  readonly data: Uint8Array
  readonly ownVote: Uint8Array
  /** The verified votes for the same batch. */
  readonly votes: Map<NodeId, Vote>
}

export interface CheckpointsInit {
  readonly context: Context
  readonly links: Links
  readonly every: number | undefined
  readonly onCertified: (certificate: Certificate, data: Uint8Array) => void
  readonly onFailure: (error: StateDiffersError) => void
}

/** Decides after which batches a snapshot is taken, and collects the signatures of a quorum for it. */
export class Checkpoints {
  readonly #init: CheckpointsInit
  /** The last snapshot votes of each member, by batch. This member may not have reached those batches. */
  readonly #early = new Map<NodeId, Map<number, Vote>>()
  /** The snapshots that wait for a quorum: the newest, and before it one that waits for members whose applications are slower. */
  #candidates: readonly Candidate[] = []
  #lastSize = 0
  #unsigned = 0

  constructor(init: CheckpointsInit) {
    this.#init = init
  }

  /**
   * Whether a snapshot is due after a batch. The default intervals are powers of two, so members that disagree about the last size still
   * share some batches.
   */
  isDue(before: LogState, after: LogState): boolean {
    const { every } = this.#init
    const weight = Math.max(WEIGHT_MIN, WEIGHT_FOR_A_BYTE * this.#lastSize)
    const interval = every ?? 2 ** (weight - 1).toString(2).length
    const countOf = (state: LogState): number =>
      Math.floor((every === undefined ? state.weight : state.entries) / interval)
    return countOf(after) > countOf(before) || after.snapshotFormat > before.snapshotFormat
  }

  /** Signs the state of the application after a batch, and tells the other members. */
  async propose(saved: SavedState, header: BlockHeader, state: LogState): Promise<void> {
    const { context } = this.#init
    const { data } = saved
    const manifest = await manifestOf(saved, { header, state }, context)
    const { hash } = manifest
    const batch = header.number
    const signature = context.keyring.sign(snapshotDigest(batch, hash, context))
    const ownVote = encodeList([encodeInteger(batch), encodeBytes(hash), encodeBytes(signature)])
    this.#unsigned = this.#candidates.length === 0 ? 0 : this.#unsigned + 1
    if (this.#unsigned === UNSIGNED_MAX) {
      context.warn(
        'No quorum signs the snapshots of this member, so its log grows. Give all members the option snapshots, with the same every',
      )
    }
    this.#lastSize = data.length
    const awaited = this.#candidates.find((one) => !this.#isPassed(one))
    const candidate = { manifest, data, ownVote, votes: new Map() }
    this.#candidates = awaited === undefined ? [candidate] : [awaited, candidate]
    this.sendVotes()
    this.#count(context.self, { batch, hash, signature })
    for (const [id, votes] of this.#early) if (votes.has(batch)) this.#count(id, votes.get(batch)!)
  }

  /** Notes a loaded snapshot, which replaces any earlier one of this member. */
  onLoaded({ size }: Manifest): void {
    this.#candidates = []
    this.#lastSize = size
  }

  /** Repeats the votes of this member until a quorum has signed. */
  sendVotes(): void {
    for (const {
      manifest: { state },
      ownVote,
    } of this.#candidates) {
      const to = [...state.members.keys(), ...learnersOf(state).map(([id]) => id)]
      this.#init.links.post(to, OrdererMessage.snapshotVote, ownVote)
    }
  }

  /** Counts a member's vote for a snapshot, and returns the batch of that snapshot. Throws a typed error for malformed bytes. */
  onVote(payload: Uint8Array, from: NodeId): number {
    const items = decodeList(payload, 3)
    const vote = { batch: items.number(0), hash: items.fixed(1, 32), signature: items.bytes(2) }
    const early = this.#early.get(from) ?? new Map<number, Vote>()
    if (payload.length <= SIGNATURE_BYTES_MAX) this.#early.set(from, early.set(vote.batch, vote))
    if (early.size > EARLY_VOTES_MAX) early.delete(Math.min(...early.keys()))
    this.#count(from, vote)
    return vote.batch
  }

  /**
   * Counts the signatures in a snapshot's certificate as votes, but only if they are a quorum. A smaller set could be outdated: signed
   * before a fault in the application was repaired.
   */
  onCertificate(certificate: SignedManifest): void {
    const { header, hash } = certificate
    const manifest = this.#candidateAt(header.number)?.manifest
    if (manifest === undefined) return
    const members = [...manifest.state.members.keys()]
    const { signatures = [] } = verifyCertificate(certificate, members, this.#init.context) ?? {}
    for (const [id, signature] of signatures)
      this.#count(id, { batch: header.number, hash, signature })
  }

  #candidateAt(batch: number): Candidate | undefined {
    return this.#candidates.find(({ manifest }) => manifest.header.number === batch)
  }

  /** Whether a quorum, counting this member, has voted for later snapshots. The missing votes for this snapshot must then have been lost. */
  #isPassed({ manifest: { header, state } }: Candidate): boolean {
    const ahead = [...this.#early].filter(
      ([id, votes]) => state.members.has(id) && Math.max(...votes.keys()) > header.number,
    )
    return ahead.length + 1 >= this.#init.context.protocol.quorum(state.members.size)
  }

  #count(id: NodeId, vote: Vote): void {
    const { context } = this.#init
    const candidate = this.#candidateAt(vote.batch)
    if (candidate === undefined) return
    const { manifest, votes } = candidate
    if (!manifest.state.members.has(id) || votes.has(id)) return
    const digest = snapshotDigest(vote.batch, vote.hash, context)
    if (!context.keyring.verify(vote.signature, digest, id)) return
    votes.set(id, vote)
    this.#conclude(candidate)
  }

  #conclude({ manifest, data, votes }: Candidate): void {
    const { context, onCertified, onFailure } = this.#init
    const { members, position } = manifest.state
    const quorum = context.protocol.quorum(members.size)
    const equal = [...votes].filter(([, { hash }]) => equalBytes(hash, manifest.hash))
    const differing = votes.size - equal.length
    if (equal.length >= quorum) {
      const batch = manifest.header.number
      this.#candidates = this.#candidates.filter((one) => one.manifest.header.number > batch)
      this.#unsigned = 0
      const signatures = new Map(equal.map(([id, { signature }]) => [id, signature]))
      onCertified({ ...manifest, signatures }, data)
    } else if (differing > members.size - quorum) {
      // More members differ than may be faulty, so the cause is not a cheating member.
      this.#candidates = []
      onFailure(new StateDiffersError(position, differing))
    }
  }
}
