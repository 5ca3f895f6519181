/**
 * Measures one execution of a block, and ends the trial of a leader when its time is over (protocol/shares §4).
 *
 * A *pass* is one run through the block. With a database server the executor can need several, while it fetches missing rows.
 * The time of a transaction is the measured time of its execution, plus an estimate for storing its results afterwards.
 *
 * Invariants:
 * - Only a trial is ever ended. A sealer that checks the proposal of another leader only measures it.
 * - Without a time limit for transactions, an ended trial keeps at least the first transaction.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import type { WorkWatch } from '@bcos-ts/protocol/ports'

/** A transaction with less work than this is never blamed for taking long. The cause is then a stalled machine, or uncompiled code. */
const NOTABLE_WORK = 2_000_000
/** Work that is added to every transaction, for the steps that the executor does not count. */
const BASE_WORK = 2000
/** The usual time of a unit of work. */
const UNIT_MS = 0.000_01
/** The minimum time of a unit of work. Used to predict a step that cannot be interrupted, before that step runs. */
const LEAST_UNIT_MS = UNIT_MS / 4
/** Hashing, writing and indexing one byte of results takes this time after the execution. */
const STORED_BYTE_MS = 0.000_3
/** The results of an ordinary transaction are smaller than this, and are not charged. */
const FREE_BYTES = 4096

export interface StopwatchInit {
  readonly clock: Clock
  readonly count: number
  readonly blockMs: number
  readonly tableMs: number
  /** Returns the time that a transaction may take, which can be `Infinity`. Set only for a leader's trial execution. */
  readonly limitOf: ((index: number) => number) | undefined
  /** The time after which lanes, the threads that execute transactions in parallel, give up. 0 means no limit. */
  readonly laneMs: number
  /** Whether a slow transaction ends the whole block, so that the leader chooses again without it. */
  readonly discardsBlockIfSlow: boolean
  /** Whether the first transaction runs to its end, because only that shows whether it would crash a C++ node. */
  readonly finishesFirst: boolean
}

/** The work and the storage time that some transactions of a block have used. */
export interface Usage {
  count: number
  work: number
  /** Estimated time to store the results of these transactions. */
  storeMs: number
}

export class Stopwatch implements WorkWatch {
  readonly laneMs: number
  readonly startedMs: number
  /** Position of a transaction that has exceeded its own limit. */
  slow: number | undefined
  /** Position of the last transaction that has begun. */
  index = 0
  readonly #init: StopwatchInit
  readonly #work: Float64Array
  readonly #storeMs: Float64Array
  /** The measured time of each transaction, added up over all passes. */
  readonly #spentMs: Float64Array
  #passEndMs = Infinity
  #readMs = 0
  #earlierStoreMs = 0
  #isOfLane = false
  #hasBegunInTime = false
  /** The work of the earlier transactions of this pass that began after the time of the block was over. */
  #lateWork = 0
  #earlierWork = 0
  /** Whether only transactions with little work came before the current one. */
  #isFirstLong = false
  /** Once the trial has been ended: the number of transactions that stay in the block. */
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
   * Starts a run through the block. All runs share the time of one block, but each gets at least a quarter, to fill a
   * useful block.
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
    // A lane has executed this transaction already, so leaving it out would save only the time of storing it.
    const leftMs = this.#isOfLane ? blockMs : this.#passEndMs - nowMs
    return this.#earlierStoreMs + storeMs <= leftMs
      ? undefined
      : this.#afterBlockTime(limitOf(index))
  }

  /** Decides after the time of the block is over. Returns the number of transactions that stay, or `undefined` to go on. */
  #afterBlockTime(limitMs: number): number | undefined {
    const { index } = this
    // A few small transactions may follow. Otherwise a stalled machine would make tiny blocks, which cost more time.
    if (this.#storeMs[index] === 0 && this.#lateWork + this.#work[index]! < NOTABLE_WORK)
      return undefined
    // The first long transaction may finish if its own limit is within the time of a block. If it were left out, each next leader would spend the same time on it,
    // because other nodes charge a sender only for a committed block.
    if (this.#isFirstLong && limitMs <= this.#init.blockMs) return undefined
    if (index > 0) return (this.#fitting = index)
    // If the first transaction overruns, it gets a block of its own. Its trial execution is cut short, because it would
    // outlast the view.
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
   * Estimates the time of some transactions from their part of the block's work. They cannot be timed directly, because
   * lanes run several at once.
   */
  timeOf({ work, storeMs }: Usage): number {
    const unitMs = work < NOTABLE_WORK ? Math.min(UNIT_MS, this.#unitMs) : this.#unitMs
    return work * unitMs + storeMs
  }
}
