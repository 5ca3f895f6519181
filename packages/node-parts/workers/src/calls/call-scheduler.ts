import { type Clock, monotonicClock } from '@bcos-ts/common/internal'
import { createDeadline, type Deadline } from '@bcos-ts/protocol/ports'
import { type CallLimits, CHECKS_MIN, runWithin } from './call-limits.ts'
import { NoThreadError, type ThreadJob } from './call-thread.ts'
import type { CallThreads } from './call-threads.ts'

/** The time of a call on the thread of the group, and the gas between two checks of the clock. */
const INLINE = { ms: 5, gas: 50_000 } as const
/** Where a read waits for a database server. */
const INLINE_REMOTE = { ms: 20, gas: 5000 } as const
/** Operations with more gas than this, such as a pairing, run on another thread immediately. */
const PIECE_GAS_MAX = 20_000
/** Any request may take this time, so a call is charged only for the rest. */
const FREE_MS = 1
/** The share of this thread that all calls get, and how much of it they can save. */
const SHARE = 0.1
const CREDIT_MAX_MS = 150
/** A call that finishes within this time on another thread may start here again. */
const QUICK_MS = 2
/** A call with more reads of a database server stays on its thread, whose cache has made it quick. */
const QUICK_READS_MAX = 64
const REMEMBERED_MAX = 1000

/** Cancels a call on this thread. */
class TakesLong extends Error {
  override readonly name = 'TakesLong'
}

/** The same work on any thread. */
export interface Work<TResult> extends ThreadJob<TResult> {
  readonly inline: (deadline: Deadline) => TResult
}

export interface CallSchedulerInit extends CallLimits {
  /** Absent where threads cannot run the chain's contracts. Calls then run here, within the limits. */
  readonly threads: Pick<CallThreads, 'run'> | undefined
  readonly hasInlineCalls?: boolean | undefined
  readonly isRemote?: boolean | undefined
}

/**
 * Decides where a call runs. Most take microseconds and run immediately. A longer one starts again on another thread.
 * So does every call while calls have used up their share of this thread.
 */
export class CallScheduler {
  readonly #init: CallSchedulerInit
  readonly #clock: Clock
  #threads: CallSchedulerInit['threads']
  /** Kinds whose last call took long. */
  readonly #slow = new Set<string>()
  #creditMs = CREDIT_MAX_MS
  #creditAtMs: number

  constructor(init: CallSchedulerInit, clock: Clock = monotonicClock) {
    this.#clock = clock
    this.#creditAtMs = clock.nowMs()
    this.#init = init
    this.#threads = init.threads
  }

  run<T>(work: Work<T>): T | Promise<T> {
    const { kind, inline } = work
    const threads = this.#threads
    if (threads === undefined) return runWithin(this.#init, inline, this.#clock)
    const isInline = kind !== undefined && !this.#slow.has(kind) && this.#hasCredit()
    return (isInline ? this.#tryInline(inline, kind) : undefined) ?? this.#runOn(threads, work)
  }

  #hasCredit(): boolean {
    const nowMs = this.#clock.nowMs()
    this.#creditMs = Math.min(CREDIT_MAX_MS, this.#creditMs + SHARE * (nowMs - this.#creditAtMs))
    this.#creditAtMs = nowMs
    return this.#creditMs > 0 && this.#init.hasInlineCalls !== false
  }

  #tryInline<T>(inline: Work<T>['inline'], kind: string): T | undefined {
    const isRemote = this.#init.isRemote === true
    const limit = isRemote ? INLINE_REMOTE : INLINE
    const workMs = startWork(this.#clock, isRemote)
    let checks = 0
    const check = (ahead = 0): void => {
      checks += 1
      const isLong = checks >= CHECKS_MIN && workMs() > limit.ms
      if (isLong || ahead > PIECE_GAS_MAX) throw new TakesLong()
    }
    try {
      return inline(createDeadline(limit.gas, check))
    } catch (error) {
      if (!(error instanceof TakesLong)) throw error
      const [oldest = ''] = this.#slow
      if (this.#slow.size >= REMEMBERED_MAX) this.#slow.delete(oldest)
      this.#slow.add(kind)
      return undefined
    } finally {
      this.#creditMs -= Math.max(0, workMs() - FREE_MS)
    }
  }

  async #runOn<T>(threads: Pick<CallThreads, 'run'>, work: Work<T>): Promise<T> {
    try {
      const { result, ms, reads = 0 } = await threads.run(work)
      const quickMs = this.#init.isRemote === true ? INLINE_REMOTE.ms : QUICK_MS
      if (ms < quickMs && reads <= QUICK_READS_MAX) this.#slow.delete(work.kind ?? '')
      return result
    } catch (error) {
      if (!(error instanceof NoThreadError)) throw error
      this.#threads = undefined
      return runWithin(this.#init, work.inline, this.#clock)
    }
  }
}

/**
 * Measures the work of this thread from now on, in milliseconds. Elapsed time also passes while the thread waits for a
 * core, and processor time includes other threads, so the smaller of both counts. Waiting for a server counts in full.
 */
function startWork(clock: Clock, isRemote: boolean): () => number {
  const startMs = clock.nowMs()
  const start = process.cpuUsage()
  return () => {
    const elapsedMs = clock.nowMs() - startMs
    if (isRemote || elapsedMs < FREE_MS) return elapsedMs
    const { user, system } = process.cpuUsage(start)
    return Math.min(elapsedMs, (user + system) / 1000)
  }
}
