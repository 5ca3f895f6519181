/**
 * The thread for expensive read-only calls, which run one after the other. It starts with the first call and stops
 * after an idle period.
 * @module
 */
import { performance } from 'node:perf_hooks'
import {
  type LogFields,
  type Logger,
  messageOf,
  type Startable,
  type Timers,
} from '@bcos-ts/common'
import { Thread } from '@bcos-ts/common/threads'
import {
  CallsWaitError,
  CallTooLongError,
  type Inspection,
  type InspectionResult,
} from '@bcos-ts/executor'
import type { CallRequest, CallResult } from '@bcos-ts/protocol/ports'
import type { CallAnswer, CallState, InspectingLane, LaneThreadData } from '../lanes/lane.ts'

export const CALL_LIMIT_KEY = 'tx_execute.call_time_limit'
/** A start costs more than most calls, and takes long on a busy machine. */
const IDLE_MS = 3_600_000
const WAITING_MAX = 100
/** The client of a call that has waited longer has given up, or has gone. */
const WAIT_MS = 8000
/**
 * Additional time for operations that cannot be interrupted, such as native contracts, before the thread is terminated.
 */
const GRACE_MS = 2000
/** Time until a committed block is visible to all threads. */
const COMMIT_MS = 5
/** Calls that run or wait longer are logged. */
const LONG_MS = 1000

export interface CallThreadInit {
  readonly thread: LaneThreadData
  /** Module of the thread, which calls `serveLane`. */
  readonly entry: URL
  readonly limitMs: number
  /** The latest block. */
  readonly state: () => CallState
  /** @default 3_600_000 */
  readonly idleMs?: number
}

type Question<TResult> = (thread: Thread<InspectingLane>) => Promise<CallAnswer<TResult>>

export interface FinishedCall<TResult = CallResult> {
  readonly result: TResult
  readonly ms: number
}

/** The thread could not start. No further attempt is made. */
export class NoThreadError extends Error {
  override readonly name = 'NoThreadError'
}

export class CallThread implements Startable {
  readonly #init: CallThreadInit
  readonly #timers: Timers
  readonly #log: Logger
  #thread: Thread<InspectingLane> | undefined
  /** Resolves when the last call has ended, also after a failure. */
  #tail: Promise<unknown> = Promise.resolve()
  /** The running call, and those that wait. */
  #calls = 0
  /** Why no more calls run. */
  #end: Error | undefined
  #cancelIdle = (): void => {}

  constructor(
    init: CallThreadInit,
    { timers, logger }: { readonly timers: Timers; readonly logger: Logger },
  ) {
    this.#init = init
    this.#timers = timers
    this.#log = logger
  }

  start(): void {}

  async stop(): Promise<void> {
    this.#end = new Error('the group is stopping')
    this.#cancelIdle()
    await this.#endThread(this.#calls === 0 ? GRACE_MS : 0)
  }

  /** Throws `EXECUTOR_CALL_TOO_LONG`, `EXECUTOR_CALLS_WAIT` or {@link NoThreadError}. */
  run(request: CallRequest): Promise<FinishedCall> {
    const { limitMs, state } = this.#init
    const ask: Question<CallResult> = (thread) =>
      thread.call('call', { request, state: state(), limitMs })
    return this.#queue(ask, { to: request.to })
  }

  /** Waits in the same queue, and throws the same errors. */
  inspect(job: Inspection): Promise<FinishedCall<InspectionResult>> {
    const ask: Question<InspectionResult> = (thread) =>
      thread.call('inspect', job, this.#init.limitMs)
    return this.#queue(ask, { type: job.type, block: job.block })
  }

  async #queue<T>(question: Question<T>, fields: LogFields): Promise<FinishedCall<T>> {
    if (this.#calls > WAITING_MAX) throw new CallsWaitError(WAITING_MAX)
    this.#calls += 1
    this.#cancelIdle()
    const startMs = performance.now()
    const finished = this.#tail.then(() => {
      const isLate = performance.now() - startMs > Math.max(WAIT_MS, this.#init.limitMs)
      if (isLate) throw new CallsWaitError(this.#calls)
      return this.#run(question)
    })
    this.#tail = finished.catch(() => {})
    try {
      const call = await finished
      const allMs = performance.now() - startMs
      if (allMs >= LONG_MS) {
        const [ms, waitedMs] = [call.ms, allMs - call.ms].map(Math.round)
        this.#log.info('Slow call', { ...fields, ms, waitedMs })
      }
      return call
    } finally {
      this.#calls -= 1
      if (this.#calls === 0 && this.#end === undefined) {
        const { idleMs = IDLE_MS } = this.#init
        this.#cancelIdle = this.#timers.after(idleMs, () => void this.#endThread(GRACE_MS))
      }
    }
  }

  async #run<T>(question: Question<T>): Promise<FinishedCall<T>> {
    for (;;) {
      const answer = await this.#ask(await this.#readyThread(), question)
      if (answer.type === 'tooLong') throw new CallTooLongError(this.#init.limitMs, CALL_LIMIT_KEY)
      if (answer.type === 'done') return answer
      await new Promise<void>((resolve) => void this.#timers.after(COMMIT_MS, resolve))
    }
  }

  /** The call may have ended the thread, so it is not repeated after a failure. */
  async #ask<T>(thread: Thread<InspectingLane>, question: Question<T>): Promise<CallAnswer<T>> {
    const { limitMs } = this.#init
    let cancel: (() => void) | undefined
    const overdue = new Promise<CallAnswer<T>>((resolve) => {
      cancel = this.#timers.after(limitMs + GRACE_MS, () => {
        resolve({ type: 'tooLong' })
        void this.#endThread(0)
      })
    })
    try {
      return await Promise.race([question(thread), overdue])
    } finally {
      cancel?.()
    }
  }

  async #readyThread(): Promise<Thread<InspectingLane>> {
    if (this.#end !== undefined) throw this.#end
    const thread = (this.#thread ??= this.#startThread())
    try {
      await thread.opened()
      return thread
    } catch (error) {
      throw (this.#end ??= new NoThreadError(messageOf(error)))
    }
  }

  #startThread(): Thread<InspectingLane> {
    const { thread: data, entry } = this.#init
    const onLost = ({ message }: Error): void => {
      this.#log.warn('Thread for expensive calls failed', { reason: message })
      this.#thread = undefined
    }
    this.#log.debug('Thread for expensive calls started')
    return new Thread({ entry, name: 'calls', data, timers: this.#timers, onLost })
  }

  async #endThread(graceMs: number): Promise<void> {
    const thread = this.#thread
    this.#thread = undefined
    await thread?.stop(graceMs)
  }
}
