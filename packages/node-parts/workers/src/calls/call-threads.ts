import { type Clock, isBcosError, LruMap } from '@bcos-ts/common/internal'
import type { CallAnswer } from '../lanes/lane.ts'
import {
  CallThread,
  type CallThreadInit,
  type CallThreadParts,
  type FinishedCall,
  type ThreadJob,
} from './call-thread.ts'

/** The limits of the first thread. */
const SHORT = { limitMs: 250, memoryMiB: 32 } as const
/** Each new address can waste one attempt, so attempts are shorter while many long calls wait. */
const CROWDED_MS = 100
const SHORT_WAITING_MAX = 1000
const LONG_WAITING_MAX = 100
/** After a wasted attempt, clients whose long calls wait get none for this multiple of its time. */
const PAUSE_FACTOR = 20
const KINDS_MAX = 1000

/** Two threads, so that short calls do not wait for long ones. A call that outgrows the first starts again on the second. */
export class CallThreads {
  readonly #short: CallThread | undefined
  readonly #long: CallThread
  readonly #clock: Clock
  /** For each kind of call: whether its last attempt has ended in time. */
  readonly #isShort = new LruMap<string, boolean>(KINDS_MAX)
  /** Kinds that were short have their own pause, so that a getter does not wait for the endless calls of the same client. */
  readonly #pausedUntilMs = { short: -Infinity, other: -Infinity }

  constructor(init: CallThreadInit, parts: CallThreadParts) {
    this.#clock = parts.clock
    const memoryMiB = Math.min(SHORT.memoryMiB, init.memoryMiB ?? Infinity)
    const short = { ...init, ...SHORT, memoryMiB, isShort: true }
    this.#short = init.limitMs > SHORT.limitMs ? new CallThread(short, parts) : undefined
    this.#long = new CallThread(init, parts)
  }

  async stop(): Promise<void> {
    await Promise.all([this.#short?.stop(), this.#long.stop()])
  }

  /** Throws the errors of {@link CallThread.run}. */
  async run<T>(job: ThreadJob<T>): Promise<FinishedCall<T>> {
    const attempt: ThreadJob<T> = { ...job, ask: (...args) => this.#attempt(job, ...args) }
    try {
      if (this.#short !== undefined)
        return await this.#short.run(attempt, job.isLarge ? LONG_WAITING_MAX : SHORT_WAITING_MAX)
    } catch (error) {
      if (!isOverLimit(error)) throw error
    }
    const finished = await this.#long.run(job, LONG_WAITING_MAX)
    this.#prefetch(job, finished)
    return finished
  }

  /** A call may have been long only because it waited for a database server. With its rows, the next one is short. */
  #prefetch({ client, fields }: ThreadJob<unknown>, { missed = [] }: FinishedCall<unknown>): void {
    if (missed.length === 0) return
    const ask: ThreadJob<void>['ask'] = (thread, { limitMs }) =>
      thread.call('prefetch', missed, limitMs)
    // After a failure, the next call reads the rows itself.
    this.#short?.run({ client, fields, isLarge: true, ask }, LONG_WAITING_MAX).catch(() => {})
  }

  async #attempt<T>(
    { client, kind, ask }: ThreadJob<T>,
    ...[thread, usual]: Parameters<ThreadJob<T>['ask']>
  ): Promise<CallAnswer<T>> {
    const limits = this.#long.isCrowded ? { ...usual, limitMs: CROWDED_MS } : usual
    const startMs = this.#clock.nowMs()
    const hasLongCalls = this.#long.waitingOf(client) > 0
    const pause = kind !== undefined && this.#isShort.get(kind) === true ? 'short' : 'other'
    if (hasLongCalls && startMs < this.#pausedUntilMs[pause]) return { type: 'tooLong' }
    let answer: CallAnswer<T> | undefined
    try {
      return (answer = await ask(thread, limits))
    } finally {
      if (kind !== undefined) this.#isShort.set(kind, answer?.type === 'done')
      if (hasLongCalls && answer?.type !== 'done')
        this.#pausedUntilMs[pause] = startMs + PAUSE_FACTOR * (this.#clock.nowMs() - startMs)
    }
  }
}

function isOverLimit(error: unknown): boolean {
  return (
    isBcosError(error, 'EXECUTOR_CALL_TOO_LONG') || isBcosError(error, 'EXECUTOR_CALL_TOO_LARGE')
  )
}
