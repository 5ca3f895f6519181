import { HostFailedError } from '../errors.ts'
import type { RaftHost } from './host.ts'
import { KnownSequences } from './known-sequences.ts'
import { encodeRaftRecord, newestRaftRecord } from './record.ts'
import { othersOf } from './sender.ts'
import type { DurableRaft, RaftState } from './state.ts'
import type { WorkTimes } from './work-times.ts'

/** How many sequence numbers a node skips after a loss of votes: more than the lost records can have had. */
const SEQUENCE_GAP = 2 ** 32

/** Writes the records of a node's votes, each with its sequence number and with the known numbers of the other sealers. */
export class VoteWriter {
  known: KnownSequences = new KnownSequences()
  readonly #host: RaftHost
  readonly #times: WorkTimes
  #sequence = 0
  #sequenceAtCheck = 0

  constructor(host: RaftHost, times: WorkTimes) {
    this.#host = host
    this.#times = times
  }

  /** Reads the newest record. Throws `CONSENSUS_VOTES_CORRUPT` when the persisted votes cannot be read. */
  restore(): DurableRaft | undefined {
    const { votes, suite, self } = this.#host
    const record = newestRaftRecord(votes.restore(), suite)
    this.#sequence = record?.sequence ?? 0
    this.known = new KnownSequences()
    this.known.merge(record?.sequences)
    this.known.raise(self, this.#sequence)
    this.known.hasNews = false
    return record?.kept
  }

  /** Whether the other sealers know of records that this node lacks. */
  hasLostRecords(): boolean {
    return this.known.of(this.#host.self) > this.#sequence
  }

  skipLostRecords(): void {
    this.#sequence = this.known.of(this.#host.self) + SEQUENCE_GAP
  }

  /** Writes a record of votes. The others hear of it only when no crash can take it back. */
  async persist(kept: DurableRaft, state: RaftState): Promise<undefined> {
    const end = kept.entry && this.#times.begin(kept.entry.proposal.header.number, 'votes')
    await this.#write(kept, state)
    end?.()
    this.known.raise(this.#host.self, this.#sequence)
  }

  /**
   * Stores the sequence numbers of the other sealers while this node has no votes to persist with them, so that a restart keeps them.
   * Returns the write, if one is due.
   */
  storeSequences(state: RaftState): Promise<void> | undefined {
    const isIdle = this.#sequenceAtCheck === this.#sequence
    this.#sequenceAtCheck = this.#sequence
    if (state.entry !== undefined || !isIdle || !this.known.hasNews) return undefined
    // The sequence number of this record is not announced. The other sealers would store it and announce their own records, without end.
    return this.#write(state, state)
  }

  async #write(kept: DurableRaft, state: RaftState): Promise<void> {
    const sequence = ++this.#sequence
    this.known.hasNews = false
    const sequences = this.known.encode(othersOf(state))
    const record = encodeRaftRecord({ sequence, kept, sequences }, this.#host.suite)
    try {
      await this.#host.sync.yieldTo(this.#host.votes.persist(record))
    } catch (error) {
      throw new HostFailedError('persisting a vote', state.head.number + 1, error)
    }
  }
}
