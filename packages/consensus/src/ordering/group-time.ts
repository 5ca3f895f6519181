/**
 * The time on which the members agree, from the reports in their bundles. Both its measures are medians, so no minority can
 * move them beyond what an honest voter has reported.
 *
 * The *time of day* is what the clocks of a majority have reached. The *elapsed time* needs no clock, and grows in *rounds*:
 * each voter counts its heartbeats from the start of a round, and the round ends when a quorum has reported its length.
 * @module
 */
import { type ByteText, bytesToText } from '@bcos-ts/common'
import { encodeInteger, encodeList, type RlpList } from '@bcos-ts/protocol/internal'
import type { RoundReport } from './bundle.ts'
import { encodeText, rowsOf } from './rows.ts'

export interface VoterTime {
  readonly clockMs: number
  /** The length of the present round, or 0 until the voter reports it. */
  readonly roundMs: number
}

/** The median. Of an even number of values, it is the lower of the two in the middle. */
const medianOf = (values: readonly number[]): number =>
  values.toSorted((a, b) => b - a)[values.length >> 1] ?? 0

export class GroupTime {
  round = 0
  elapsedMs = 0
  /** The last report of each voter, by public key. */
  readonly #reports = new Map<ByteText, VoterTime>()

  /** Starts without reports, or with the state in `table`, which is a result of {@link encode}. */
  constructor(table?: RlpList) {
    if (table === undefined) return
    this.round = table.number(0)
    this.elapsedMs = table.number(1)
    for (const row of rowsOf(table.list(2))) {
      const report = { clockMs: row.number(1), roundMs: row.number(2) }
      this.#reports.set(bytesToText(row.bytes(0)), report)
    }
  }

  reportOf(voter: ByteText): VoterTime {
    return this.#reports.get(voter) ?? { clockMs: 0, roundMs: 0 }
  }

  timeOfDay(voters: readonly ByteText[]): number {
    return medianOf(voters.map((voter) => this.reportOf(voter).clockMs))
  }

  /** Records a voter's clock and the length of its round. The length of another round than the present one does not count. */
  note(voter: ByteText, clockMs: number, { round, lengthMs }: RoundReport): void {
    const roundMs = Math.max(this.reportOf(voter).roundMs, round === this.round ? lengthMs : 0)
    this.#reports.set(voter, { clockMs, roundMs })
  }

  /** Ends the round if a quorum has reported its length, and returns whether it has. */
  endRound(voters: readonly ByteText[], quorum: number): boolean {
    const lengths = voters.map((voter) => this.reportOf(voter).roundMs).filter((ms) => ms > 0)
    if (lengths.length < quorum) return false
    this.round++
    this.elapsedMs += medianOf(lengths)
    for (const [voter, { clockMs }] of this.#reports) {
      if (voters.includes(voter)) this.#reports.set(voter, { clockMs, roundMs: 0 })
      else this.#reports.delete(voter)
    }
    return true
  }

  /** Encodes the group's time as `[round, elapsed time, [[public key, clock, length of the round], …]]`. */
  encode(): Uint8Array {
    const rows = [...this.#reports].map(([voter, { clockMs, roundMs }]) =>
      encodeList([encodeText(voter), ...[clockMs, roundMs].map(encodeInteger)]),
    )
    return encodeList([...[this.round, this.elapsedMs].map(encodeInteger), encodeList(rows)])
  }
}
