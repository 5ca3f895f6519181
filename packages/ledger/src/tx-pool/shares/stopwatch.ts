/**
 * Measures one execution of a block, and ends the trial of a leader when its time is over (protocol/shares §4).
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import type { WorkWatch } from '@bcos-ts/protocol/ports'

/** With less work, a long time is the fault of the machine: a pause, or code that is not compiled yet. */
const NOTABLE_WORK = 2_000_000
/** Work of a transaction that the executor does not count. */
const BASE_WORK = 2000
/** Usual time of a unit of work, and the least that is expected of a step that cannot be interrupted. */
const UNIT_MS = 0.000_01
const LEAST_UNIT_MS = UNIT_MS / 4
/** Hashing, writing and indexing results takes this time after the execution. Ordinary transactions store less. */
const STORED_BYTE_MS = 0.000_3
const FREE_BYTES = 4096

export interface StopwatchInit {
  readonly clock: Clock
  readonly count: number
  readonly blockMs: number
  readonly tableMs: number
  /** Only for a trial: the time that a transaction may take; `Infinity` for any. */
  readonly limitOf: ((index: number) => number) | undefined
  readonly laneMs: number
  /** Whether a slow transaction ends the whole block, so that the leader chooses again without it. */
  readonly startsAnew: boolean
  /** Whether the first transaction runs to its end, because only that shows whether it would end a C++ node. */
  readonly finishesFirst: boolean
}

/** What some transactions of a block have used. */
export interface Usage {
  count: number
  work: number
  /** Estimated time of storing their results. */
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
  /** Over all passes. */
  readonly #spentMs: Float64Array
  #passEndMs = Infinity
  #readMs = 0
  #earlierStoreMs = 0
  #isOfLane = false
  #hasBegunInTime = false
  /** Of the earlier transactions of this pass that have begun too late. */
  #lateWork = 0
  #earlierWork = 0
  /** Whether only small transactions came before the current one. */
  #isFirstLong = false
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

  /** Late passes get less time, but enough for a useful block. */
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
      return (this.#fitting = this.#init.startsAnew ? 0 : index)
    }
    // The time of the lanes is spent already.
    const leftMs = this.#isOfLane ? blockMs : this.#passEndMs - nowMs
    return this.#earlierStoreMs + storeMs <= leftMs
      ? undefined
      : this.#afterBlockTime(limitOf(index))
  }

  /** The number of transactions that stay, or `undefined` when the current one continues. */
  #afterBlockTime(limitMs: number): number | undefined {
    const { index } = this
    // A stalled machine must not make tiny blocks, each of which costs more than these transactions.
    if (this.#storeMs[index] === 0 && this.#lateWork + this.#work[index]! < NOTABLE_WORK)
      return undefined
    // Left out, it would cost the next leaders the same time, because only a block charges its sender everywhere.
    if (this.#isFirstLong && limitMs <= this.#init.blockMs) return undefined
    if (index > 0) return (this.#fitting = index)
    // A longer trial would cost the view. The others execute it beside the leader.
    return limitMs === Infinity && !this.#init.finishesFirst ? 1 : undefined
  }

  /** Returns the time of the whole execution. */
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

  /** The measured time is divided by work, because lanes run several transactions at once. */
  timeOf({ work, storeMs }: Usage): number {
    const unitMs = work < NOTABLE_WORK ? Math.min(UNIT_MS, this.#unitMs) : this.#unitMs
    return work * unitMs + storeMs
  }
}
