/**
 * A thread for read-only calls, which run one after the other. It starts with the first call and stops
 * after an idle period.
 * @module
 */
import { constants, setPriority } from 'node:os'
import {
  type Clock,
  isBcosError,
  type LogFields,
  type Logger,
  messageOf,
  type Timers,
} from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import { CallsWaitError, CallTooLongError } from '@bcos-ts/executor/internal'
import type { CallAnswer, InspectingLane, LaneThreadData, RemoteReads } from '../lanes/lane.ts'
import { CALL_LIMIT_KEY, type CallLimits } from './call-limits.ts'
import { FairQueue } from './fair-queue.ts'

/** A start costs more than most calls, and takes long on a busy machine. */
const IDLE_MS = 3_600_000
/** Under a flood, the client of a call that has waited longer has given up, or has gone. */
const WAIT_MS = 8000
/**
 * Additional time for operations outside of JavaScript, which cannot be interrupted, before the thread is terminated.
 */
const GRACE_MS = 2000
/** Time until a committed block is visible to all threads. */
const COMMIT_MS = 5
/** Calls that run or wait longer are logged. */
const LONG_MS = 1000
/**
 * A thread is flooded when more than this many calls have waited all through this time. The burst of a page is no flood.
 * The short thread waits longer: honest calls need it at full speed while it sorts out the clients of a new flood.
 */
const FLOOD = { calls: 4, busyMs: 1000, shortBusyMs: 4000 } as const
/** A priority cannot be raised again, so such a thread ends when it is idle this long after the flood. */
const LOWERED_MS = 10_000
/**
 * A call that outgrows the short thread counts this many times. Otherwise each client of a new flood could waste as much
 * time as a steady user has recently used, before that user's next call ran.
 */
const WASTE_WEIGHT = 8
const YOUNG_MIB = 6

export interface CallThreadInit extends CallLimits {
  readonly thread: LaneThreadData
  /** Module of the thread, which calls `serveLane`. */
  readonly entry: URL
  readonly isShort?: boolean
}

export interface CallThreadParts {
  /** Measures how long calls wait and run. */
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
}

/** A call, an estimate or a trace for a thread. */
export interface ThreadJob<TResult> {
  readonly client: string
  /** Work of one kind takes about the same time. `undefined`: it always takes long. */
  readonly kind?: string | undefined
  /** Whether it holds a whole block while it waits. */
  readonly isLarge: boolean
  /** For the log. */
  readonly fields: LogFields
  readonly ask: (thread: Thread<InspectingLane>, limits: CallLimits) => Promise<CallAnswer<TResult>>
}

export interface FinishedCall<TResult> extends RemoteReads {
  readonly result: TResult
  readonly ms: number
}

/** The thread could not start. No further attempt is made. */
export class NoThreadError extends Error {
  override readonly name = 'NoThreadError'
}

export class CallThread {
  readonly #init: CallThreadInit
  readonly #timers: Timers
  readonly #log: Logger
  #thread: Thread<InspectingLane> | undefined
  readonly #clock: Clock
  readonly #queue: FairQueue
  /** The running call, and those that wait. */
  #calls = 0
  #busySinceMs = 0
  #floodedAtMs = 0
  /** The system's id of the thread, where threads have their own priorities. */
  #systemId: number | undefined
  #isLowered = false
  /** Why no more calls run. */
  #end: Error | undefined
  #cancelIdle = (): void => {}

  constructor(init: CallThreadInit, { clock, timers, logger }: CallThreadParts) {
    this.#clock = clock
    this.#queue = new FairQueue(clock, { failureWeight: init.isShort === true ? WASTE_WEIGHT : 1 })
    this.#init = init
    this.#timers = timers
    this.#log = logger
  }

  async stop(): Promise<void> {
    this.#end = new Error('the group is stopping')
    this.#cancelIdle()
    await this.#endThread(this.#calls === 0 ? GRACE_MS : 0)
  }

  get isCrowded(): boolean {
    return this.#calls > FLOOD.calls
  }

  waitingOf(client: string): number {
    return this.#queue.waitingOf(client)
  }

  /** Throws `EXECUTOR_CALL_TOO_LONG`, `EXECUTOR_CALL_TOO_LARGE`, `EXECUTOR_CALLS_WAIT` or {@link NoThreadError}. */
  async run<T>(job: ThreadJob<T>, waitingMax: number): Promise<FinishedCall<T>> {
    const { client, fields } = job
    this.#calls += 1
    this.#cancelIdle()
    const startMs = this.#clock.nowMs()
    this.#watchLoad(startMs)
    // A client can wait for one whole call of another.
    const waitMs = Math.max(WAIT_MS, this.#init.limitMs + GRACE_MS)
    try {
      const call = await this.#queue.add({
        client,
        waitingMax,
        waitMs,
        chargeMaxMs: this.#init.limitMs,
        run: () => this.#run(job),
      })
      const allMs = this.#clock.nowMs() - startMs
      if (allMs >= LONG_MS) {
        const [ms, waitedMs] = [call.ms, allMs - call.ms].map(Math.round)
        this.#log.info('Slow call', { ...fields, ms, waitedMs })
      }
      return call
    } finally {
      this.#calls -= 1
      if (this.#calls === 0 && this.#end === undefined) {
        this.#cancelIdle = this.#timers.after(
          this.#isLowered
            ? Math.max(0, this.#floodedAtMs + LOWERED_MS - this.#clock.nowMs())
            : IDLE_MS,
          () => void this.#endThread(GRACE_MS),
        )
      }
    }
  }

  /** Under a flood, the thread gives way to consensus on a busy machine. */
  #watchLoad(nowMs: number): void {
    if (!this.isCrowded || this.#systemId === undefined) this.#busySinceMs = nowMs
    const busyMs = this.#init.isShort === true ? FLOOD.shortBusyMs : FLOOD.busyMs
    const isFlooded = this.isCrowded && nowMs - this.#busySinceMs > busyMs
    if (isFlooded) this.#floodedAtMs = nowMs
    if (!isFlooded || this.#isLowered) return
    this.#isLowered = true
    const { PRIORITY_BELOW_NORMAL, PRIORITY_LOW } = constants.priority
    try {
      setPriority(
        this.#systemId!,
        this.#init.isShort === true ? PRIORITY_BELOW_NORMAL : PRIORITY_LOW,
      )
    } catch {
      // The priority of the process is lower already.
    }
  }

  async #run<T>(job: ThreadJob<T>): Promise<FinishedCall<T>> {
    for (let waitedMs = 0; waitedMs < GRACE_MS; waitedMs += COMMIT_MS) {
      const answer = await this.#ask(await this.#readyThread(), job)
      if (answer.type === 'tooLong') throw new CallTooLongError(this.#init.limitMs, CALL_LIMIT_KEY)
      if (answer.type === 'done') return answer
      await new Promise<void>((resolve) => void this.#timers.after(COMMIT_MS, resolve))
    }
    throw new CallsWaitError(this.#calls)
  }

  /** The call may have ended the thread, so it is not repeated after a failure. */
  async #ask<T>(thread: Thread<InspectingLane>, job: ThreadJob<T>): Promise<CallAnswer<T>> {
    const { limitMs, memoryMiB, isShort = false } = this.#init
    let cancel: (() => void) | undefined
    const overdue = new Promise<CallAnswer<T>>((resolve) => {
      // A new thread would cost more than waiting for a short call.
      cancel = this.#timers.after(isShort ? WAIT_MS : limitMs + GRACE_MS, () => {
        resolve({ type: 'tooLong' })
        void this.#endThread(0)
      })
    })
    try {
      return await Promise.race([job.ask(thread, { limitMs, memoryMiB }), overdue])
    } finally {
      cancel?.()
    }
  }

  async #readyThread(): Promise<Thread<InspectingLane>> {
    if (this.#end !== undefined) throw this.#end
    const thread = (this.#thread ??= this.#startThread())
    try {
      if (!thread.isReady) {
        await thread.opened()
        this.#systemId = await thread.call('systemId').catch(() => undefined)
      }
      return thread
    } catch (error) {
      // A database server can come back.
      if (isBcosError(error) && error.code.startsWith('STORAGE_')) throw error
      throw (this.#end ??= new NoThreadError(messageOf(error)))
    }
  }

  #startThread(): Thread<InspectingLane> {
    const { thread: data, entry, isShort = false } = this.#init
    const onLost = ({ message }: Error): void => {
      this.#log.warn('Thread for expensive calls failed', { reason: message })
      this.#thread = this.#systemId = undefined
    }
    this.#isLowered = false
    this.#log.debug('Thread for expensive calls started')
    return new Thread({
      entry,
      name: isShort ? 'calls' : 'long calls',
      youngMiB: YOUNG_MIB,
      data,
      timers: this.#timers,
      onLost,
    })
  }

  async #endThread(graceMs: number): Promise<void> {
    const thread = this.#thread
    this.#thread = this.#systemId = undefined
    await thread?.stop(graceMs)
  }
}
