/**
 * Keeps in the tables what they lack, and finds out when they must be written again.
 * @module
 */
import type { ChainIndex, IndexGap, ReportDatabase } from '@bcos-ts/protocol/internal/ports'
import { COVERAGE, GAPS, STATE } from './tables.ts'

/** Tables of an earlier format lack kinds of payments. */
const FORMAT = 2
/** What the index has not seen. Apart from `deposits`, all other kinds follow from a filter, or show in the rows themselves. */
const KINDS: ReadonlySet<string> = new Set(['rows', 'calls', 'undone'])

export class ReportGaps {
  readonly #database: ReportDatabase
  /** The latest range of each kind. */
  readonly #latest = new Map<string, IndexGap>()
  #first = 0
  #last = 0
  #isChecked = false

  constructor(database: ReportDatabase) {
    this.#database = database
  }

  /** Returns the block up to which the tables are written. */
  async open(): Promise<number> {
    const database = this.#database
    const block = (await database.greatest(STATE, 'block_number')) ?? 0
    const format = await database.greatest(COVERAGE, 'format')
    this.#first = (await database.greatest(COVERAGE, 'first_gap')) ?? 0
    this.#last = (await database.greatest(COVERAGE, 'last_gap')) ?? 0
    this.#latest.clear()
    this.#isChecked = false
    if (format === FORMAT && block > 0) return block
    return this.#rewind(0, block)
  }

  /** Once after opening: goes back to the first gap, if the index has all that the tables lack. */
  async heal(index: ChainIndex, written: number, indexedBlock: number): Promise<number> {
    if (this.#isChecked || indexedBlock < this.#last) return written
    this.#isChecked = true
    if (this.#last === 0) return written
    const blocks = { fromBlock: this.#first, toBlock: this.#last, limit: 1 }
    const pages = [await index.rowChanges(blocks), await index.transactions(blocks)]
    const { gaps: ofPayments = [] } = await index.transfers(blocks)
    const gaps = [...pages.flatMap((page) => page.gaps ?? []), ...ofPayments.filter(isOfCalls)]
    const isLacking = gaps.some(
      (gap) => gap.kind === 'behind' || (KINDS.has(gap.kind) && gap.transactionHash === undefined),
    )
    return isLacking ? written : this.#rewind(Math.min(written, this.#first - 1), written)
  }

  /** Before the state passes their blocks. */
  async write(found: readonly IndexGap[]): Promise<void> {
    const rows = new Map<string, IndexGap>()
    for (const gap of found.filter(({ kind }) => KINDS.has(kind))) {
      const one = gap.transactionHash === undefined ? this.#joined(gap) : gap
      rows.set(`${one.kind} ${one.fromBlock} ${one.transactionHash}`, one)
    }
    // No execution closes this gap, so it is outside the coverage.
    for (const gap of found.filter(isOfDeposits)) rows.set(`${gap.kind} ${gap.fromBlock}`, gap)
    if (rows.size === 0) return
    await this.#writeCoverage()
    await this.#database.write(
      GAPS,
      Array.from(rows.values(), (gap) => GAPS.rowOf(gap, 0)),
    )
  }

  #joined(gap: IndexGap): IndexGap {
    const latest = this.#latest.get(gap.kind)
    const isJoined =
      latest !== undefined &&
      gap.fromBlock >= latest.fromBlock &&
      gap.fromBlock <= latest.toBlock + 1
    const joined = isJoined ? { ...latest, toBlock: Math.max(latest.toBlock, gap.toBlock) } : gap
    this.#latest.set(gap.kind, joined)
    this.#first = Math.min(this.#first || Infinity, gap.fromBlock)
    this.#last = Math.max(this.#last, gap.toBlock)
    return joined
  }

  /** The state goes back first, so that no crash leaves it above a gap that has no row. */
  async #rewind(block: number, written: number): Promise<number> {
    if (block < written) await this.#database.write(STATE, [[1, block]])
    for (const kind of KINDS) await this.#database.remove(GAPS, { kind, transaction_hash: '' })
    this.#latest.clear()
    this.#first = this.#last = 0
    await this.#writeCoverage()
    return block
  }

  #writeCoverage(): Promise<void> {
    return this.#database.write(COVERAGE, [[1, FORMAT, this.#first, this.#last]])
  }
}

/** The transactions name their undone writes one by one, where a list of payments can sum them up. */
export const isOfCalls = ({ kind }: IndexGap): boolean => kind === 'calls'
export const isOfDeposits = ({ kind }: IndexGap): boolean => kind === 'deposits'
