/**
 * Tracks the hazards (unsafe behaviours of transactions) that another sealer refuses and this one would tolerate
 * (protocol/shares §7). While such a sealer is needed for the quorum, no block with the hazard is committed, so this
 * node must refuse it too. A report alone drops nothing: this node drops a transaction only when its own execution
 * finds the hazard.
 * @module
 */
import { type Clock, LruMap } from '@bcos-ts/common/internal'
import type { HashText, Transaction } from '@bcos-ts/protocol'
import type { Hazard } from '@bcos-ts/protocol/internal/ports'

/** How long a sealer's report of C++ members stays valid. The sealer repeats the report several times within this time. */
const CPP_REPORT_LIFETIME_MS = 15_000
/**
 * When another sealer reports a transaction as unsafe, this node still tolerates it in this many
 * proposals, so that one sealer alone cannot overrule the others.
 */
const TOLERATED_PROPOSALS = 2
const REPORTED_MAX = 4096
const NONE: readonly Hazard[] = []

export class Disputes {
  readonly #clock: Clock
  readonly #reported = new LruMap<HashText, { hazards: Set<Hazard>; proposals: number }>(
    REPORTED_MAX,
  )
  #cppUntilMs = -Infinity

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Whether another sealer has lately said that the group has C++ members. */
  get hasCppMembers(): boolean {
    // This getter runs for each transaction, so it reads the clock only after a report.
    return this.#cppUntilMs !== -Infinity && this.#clock.nowMs() < this.#cppUntilMs
  }

  note(hash: HashText, hazard: Hazard): void {
    if (hazard === 'endsCppNodes') {
      this.#cppUntilMs = this.#clock.nowMs() + CPP_REPORT_LIFETIME_MS
      return
    }
    const report = this.#reported.get(hash) ?? { hazards: new Set(), proposals: 0 }
    report.hazards.add(hazard)
    this.#reported.set(hash, report)
  }

  /**
   * Call this once for each proposal. Returns the kinds of unsafe behaviour (hazards) that this
   * node must now refuse: those that another sealer has reported for a transaction which was
   * proposed too often without being committed.
   */
  refusedIn(transactions: readonly Transaction[]): readonly Hazard[] {
    if (this.#reported.isEmpty) return NONE
    const refused: Hazard[] = []
    for (const { hashText } of transactions) {
      const report = this.#reported.get(hashText)
      if (report !== undefined && ++report.proposals > TOLERATED_PROPOSALS)
        refused.push(...report.hazards)
    }
    return refused
  }
}
