/**
 * Measures one execution of a block. When a leader executes its own block before proposing it (a
 * *trial*), also cuts the block short once its time limit has passed (protocol/shares §4).
 *
 * A *pass* is one run through the block. With a database server the executor can need several,
 * while it fetches missing rows. The time of a transaction is the measured time of its execution,
 * plus an estimate for storing its results afterwards.
 *
 * Invariants:
 * - Only a trial is ever cut short. A sealer that checks the proposal of another leader only
 *   measures it.
 * - Without a time limit for single transactions, a block that is cut short keeps at least its
 *   first transaction.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import type { WorkWatch } from '@bcos-ts/protocol/internal/ports'

/**
 * A transaction with less work (the executor's machine-independent count of effort) than this is
 * never blamed for taking long. The cause is then a stalled machine, or code that is not compiled
 * yet.
 */
const NOTABLE_WORK = 2_000_000
/**
 * A fixed amount that is added to the executor's count of effort (work) of every transaction, for
 * the steps that the executor does not count.
 */
const BASE_WORK = 2000
/**
 * The usual execution time of one unit of work. The executor counts one such unit per gas of
 * ordinary instructions.
 */
const UNIT_MS = 0.000_01
/**
 * The minimum execution time of one unit of the executor's count of effort (work). Used to predict
 * the time of a step that cannot be interrupted, before that step runs.
 */
const LEAST_UNIT_MS = UNIT_MS / 4
/** Hashing, writing and indexing one byte of results takes this time after the execution. */
const STORED_BYTE_MS = 0.000_3
/**
 * This many bytes of a transaction's results are not charged as storage time. An ordinary
 * transaction produces fewer.
 */
const FREE_BYTES = 4096

export interface StopwatchInit {
  readonly clock: Clock
  readonly count: number
  readonly blockMs: number
  readonly tableMs: number
  /**
   * Returns the time limit of the transaction at `index`, which can be `Infinity`. Set only when
   * the leader executes its own block before proposing it.
   */
  readonly limitOf: ((index: number) => number) | undefined
  /** The time after which lanes, the threads that execute transactions in parallel, give up. 0 means no limit. */
  readonly laneMs: number
  /**
   * Whether the leader discards the whole block when one transaction is too slow, and chooses a new
   * block without that transaction.
   */
  readonly discardsBlockIfSlow: boolean
  /** Whether the first transaction runs to its end, because only that shows whether it would crash a C++ node. */
  readonly finishesFirst: boolean
}

/**
 * What some transactions of a block have used: their number, the executor's count of their effort
 * (`work`), and storage time.
 */
export interface Usage {
  count: number
  work: number
  /** Estimated time to store the results of these transactions. */
  storeMs: number
}

export class Stopwatch implements WorkWatch {
  readonly laneMs: number
  readonly startedMs: number
  /** The index in the block of a transaction that has exceeded its own time limit, if any. */
  slow: number | undefined
  /** Position of the last transaction that has begun. */
  index = 0
  readonly #init: StopwatchInit
  readonly #work: Float64Array
  readonly #storeMs: Float64Array
  /**
   * The measured time of each transaction. If the block is run several times to fetch missing rows,
   * the times of all runs are added up.
   */
  readonly #spentMs: Float64Array
  #passEndMs = Infinity
  #readMs = 0
  #earlierStoreMs = 0
  #isOfLane = false
  #hasBegunInTime = false
  /**
   * The counted effort (work) of the transactions in this run that started after the block's time
   * limit had passed, without the current one.
   */
  #lateWork = 0
  #earlierWork = 0
  /** Whether only cheap transactions came before the current one in the block. */
  #isFirstLong = false
  /**
   * Once the execution was cut short for taking too long: how many transactions stay in the
   * leader's block.
   */
  #fitting = Infinity
  #unitMs = UNIT_MS

  constructor(init: StopwatchInit) {
    this.#init = init
    this.laneMs = init.laneMs
    this.startedMs = init.clock.nowMs()
    this.#work = new Float64Array(init.count)
    this.#storeMs = new Float64Array(init.count)
    this.#spentMs = new Float64Array(init.count)
  }

  /**
   * Starts one run through the block. The executor needs several if it must fetch rows from a
   * database server. All runs share the block's time limit, but each gets at least a quarter of it,
   * so that the block does not become tiny.
   */
  startPass(): void {
    const { clock, blockMs } = this.#init
    const nowMs = clock.nowMs()
    this.#passEndMs = Math.max(this.startedMs + blockMs, nowMs + blockMs / 4)
    this.#earlierStoreMs = this.#earlierWork = this.#lateWork = 0
  }

  begin(index: number, isOfLane: boolean): void {
    this.index = index
    if (this.#init.limitOf === undefined) return
    if (index > 0) this.#earlierStoreMs += this.#storeMs[index - 1]!
    const lastWork = index > 0 ? BASE_WORK + this.#work[index - 1]! : 0
    this.#earlierWork += lastWork
    if (!this.#hasBegunInTime) this.#lateWork += lastWork
    this.#isOfLane = isOfLane
    this.#readMs = this.#init.clock.nowMs()
    this.#hasBegunInTime = !isOfLane && this.#readMs + this.#earlierStoreMs < this.#passEndMs
    this.#isFirstLong = !isOfLane && this.#earlierWork < NOTABLE_WORK && this.#earlierStoreMs === 0
  }

  note(work: number, tables: number, bytes: number, ahead: number): number | undefined {
    const { index } = this
    const { clock, limitOf, tableMs, blockMs } = this.#init
    this.#work[index] = work
    const storeMs = tables * tableMs + STORED_BYTE_MS * Math.max(0, bytes - FREE_BYTES)
    this.#storeMs[index] = storeMs
    if (limitOf === undefined) return undefined
    if (index >= this.#fitting) return this.#fitting
    const nowMs = clock.nowMs()
    const spentMs = (this.#spentMs[index]! += nowMs - this.#readMs)
    this.#readMs = nowMs
    const ownMs = storeMs + (work < NOTABLE_WORK ? 0 : spentMs + LEAST_UNIT_MS * ahead)
    if (ownMs > 0 && ownMs > limitOf(index)) {
      this.slow = index
      return (this.#fitting = this.#init.discardsBlockIfSlow ? 0 : index)
    }
    // If a parallel thread (lane) has executed this transaction already, leaving it out would save
    // only the time of storing its results. So only storage time is compared with the limit.
    const leftMs = this.#isOfLane ? blockMs : this.#passEndMs - nowMs
    return this.#earlierStoreMs + storeMs <= leftMs
      ? undefined
      : this.#afterBlockTime(limitOf(index))
  }

  /**
   * Decides whether to cut the block short now that its time limit has passed. Returns the number
   * of transactions that stay in the block, or `undefined` to continue executing.
   */
  #afterBlockTime(limitMs: number): number | undefined {
    const { index } = this
    // A few cheap transactions may still run after the block's time limit. Otherwise a stalled
    // machine would make tiny blocks, which cost more time overall.
    if (this.#storeMs[index] === 0 && this.#lateWork + this.#work[index]! < NOTABLE_WORK)
      return undefined
    // The block's first expensive transaction may finish if its own time limit is at most that of a
    // block. If it were left out, each following leader would waste the same time on it, because
    // other nodes charge a sender only for a committed block.
    if (this.#isFirstLong && limitMs <= this.#init.blockMs) return undefined
    if (index > 0) return (this.#fitting = index)
    // The very first transaction has used up the block's time, so it gets a block of its own.
    // Unless it has its own time limit or must finish, the leader stops executing it and proposes
    // it at once, before the PBFT view times out.
    return limitMs === Infinity && !this.#init.finishesFirst ? 1 : undefined
  }

  /** Ends the measurement. Returns the time of the whole execution, plus the estimated time to store its results. */
  stop(): number {
    const { clock, count } = this.#init
    const tookMs = clock.nowMs() - this.startedMs
    const all = { count: 0, work: 0, storeMs: 0 }
    for (let index = 0; index < count; index++) this.addTo(all, index)
    this.#unitMs = tookMs / Math.max(1, all.work)
    return tookMs + all.storeMs
  }

  addTo(usage: Usage, index: number): void {
    usage.count += 1
    usage.work += BASE_WORK + Math.max(0, this.#work[index]!)
    usage.storeMs += this.#storeMs[index]!
  }

  /**
   * Estimates the execution time of some transactions from their fraction of the block's counted
   * effort (work). They cannot be timed directly, because parallel threads run several at once.
   */
  timeOf({ work, storeMs }: Usage): number {
    const unitMs = work < NOTABLE_WORK ? Math.min(UNIT_MS, this.#unitMs) : this.#unitMs
    return work * unitMs + storeMs
  }
}
