/**
 * Lanes on threads of this process. They start when a block can use them and stop after an idle period. Their failures
 * cost time but never affect a block.
 * @module
 */
import { availableParallelism } from 'node:os'
import {
  Backoff,
  type Clock,
  type Logger,
  messageOf,
  monotonicClock,
  type Startable,
  type Timers,
} from '@bcos-ts/common/internal'
import { type BlockingCall, plannedCores, Thread } from '@bcos-ts/common/internal/threads'
import type { LaneJob, LanePool, LaneWork } from '@bcos-ts/executor/internal'
import { cellsOf } from '@bcos-ts/protocol/internal/cells'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { type Lane, type LaneThreadData, sharedUnits, takeUnit } from './lane.ts'

/** How many lanes there are, and how their threads start. */
export interface ThreadLanesInit {
  /** Number of lanes in addition to the thread that executes blocks. */
  readonly count: number
  /**
   * The cores for which the node plans. Plans count on one lane for each, or for each processor if there are more.
   * @default `BCOS_TS_CORES`, or all
   */
  readonly cores?: number | undefined
  readonly thread: LaneThreadData
  /** Module of the threads, which calls `serveLane`. */
  readonly entry: URL
  /**
   * Idle time after which threads stop.
   * @default 60_000
   */
  readonly idleMs?: number
  /**
   * Minimum time limit for other lanes after the caller's own has finished.
   * @default 2000
   */
  readonly timeoutMs?: number
}

export interface ThreadLanesComponents {
  /** Measures how long a block waits for the lanes. @default monotonicClock */
  readonly workClock?: Clock
  readonly timers: Timers
  readonly logger: Logger
  /** Of the group. If it is a row cache, the lanes use that too. */
  readonly storage?: TableStorage | undefined
}

/** Lanes for the parallel executor, on threads of this process. */
export function createThreadLanes(
  init: ThreadLanesInit,
  components: ThreadLanesComponents,
): LanePool & Startable {
  return new ThreadLanes(init, components)
}

const IDLE_MS = 60_000
const TIMEOUT_MS = 2000
/** The same limit as a multiple of the time of the caller's own lane. */
const TIMEOUT_FACTOR = 5
/** After a failure of the threads, blocks run without them for a pause. */
const BACKOFF = { firstMs: 10_000, maxMs: 600_000 }

class ThreadLanes implements LanePool, Startable {
  readonly size: number
  readonly #init: ThreadLanesInit
  readonly #clock: Clock
  readonly #components: ThreadLanesComponents
  #threads: Thread<Lane>[] = []
  /** Memory for one job after the other. A message would copy it twice for each thread. */
  #job: Uint8Array | undefined
  #isStopped = false
  readonly #backoff = new Backoff(BACKOFF)
  #pausedUntilMs = -Infinity
  /** Whether lanes were requested since the last idle check. */
  #isWanted = false
  #cancelIdleCheck: (() => void) | undefined

  constructor(init: ThreadLanesInit, components: ThreadLanesComponents) {
    // Threads without a processor would only cost memory.
    const processors = Math.max(init.cores ?? plannedCores(), availableParallelism())
    this.size = Math.min(init.count, Math.max(1, processors - 1))
    this.#init = init
    this.#clock = components.workClock ?? monotonicClock
    this.#components = components
  }

  start(): void {}

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#stopThreads()
  }

  ready(wanted: number = this.#init.count): number {
    if (this.#isStopped || this.#clock.nowMs() < this.#pausedUntilMs) return 0
    this.#isWanted = true
    const count = Math.min(wanted, this.#init.count)
    if (this.#threads.length < count) this.#startThreads(count)
    return this.#threads.filter((one) => one.isReady).length
  }

  begin({ bytes, unitCount }: LaneJob): LaneWork {
    const units = sharedUnits(unitCount)
    const start = this.#clock.nowMs()
    if (this.#job === undefined || this.#job.length < bytes.length)
      this.#job = new Uint8Array(new SharedArrayBuffer(2 * bytes.length))
    const job = this.#job.subarray(0, bytes.length)
    job.set(bytes)
    const { storage } = this.#components
    const cache = storage && cellsOf(storage)
    const cells = cache?.lend?.()
    const threads = this.#threads
    const calls = threads
      .filter((one) => one.isReady)
      .map((lane) => lane.begin('run', job, units, cells))
    return {
      take: () => takeUnit(units),
      finish: () => {
        const reports = this.#finish(calls, this.#clock.nowMs() - start)
        // A thread that was given up may still read the cells.
        cache?.reclaim?.(this.#threads === threads)
        return reports
      },
    }
  }

  #finish(calls: readonly BlockingCall<Uint8Array>[], ownMs: number): readonly Uint8Array[] {
    const { timeoutMs = TIMEOUT_MS } = this.#init
    const endMs = this.#clock.nowMs() + Math.max(timeoutMs, TIMEOUT_FACTOR * ownMs)
    const reports: Uint8Array[] = []
    for (const call of calls) {
      try {
        const answer = call.wait(endMs - this.#clock.nowMs())
        if (answer === undefined) {
          this.#pause('they do not answer')
          return []
        }
        reports.push(answer.result)
      } catch (error) {
        this.#components.logger.debug('Lane failed', { reason: messageOf(error) })
      }
    }
    return reports
  }

  #startThreads(count: number): void {
    const { entry, thread: data } = this.#init
    const { logger, timers } = this.#components
    logger.info('Parallel execution started', { threads: count })
    const threads = this.#threads
    const onLost = ({ message }: Error): void => {
      if (this.#threads === threads) this.#pause(message)
    }
    try {
      while (this.#threads.length < count)
        this.#threads.push(
          new Thread<Lane>({ entry, name: 'lane', data, timers, clock: this.#clock, onLost }),
        )
    } catch (error) {
      return this.#pause(messageOf(error))
    }
    this.#watchIdle()
  }

  /** A busy machine passes, but a fault would repeat with every block. */
  #pause(reason: string): void {
    const nowMs = this.#clock.nowMs()
    if (nowMs > this.#pausedUntilMs + BACKOFF.maxMs) this.#backoff.reset()
    const pauseMs = this.#backoff.next()
    this.#pausedUntilMs = nowMs + pauseMs
    this.#components.logger.warn('Parallel execution is paused: its threads failed', {
      reason,
      seconds: pauseMs / 1000,
    })
    void this.#stopThreads()
  }

  #watchIdle(): void {
    this.#cancelIdleCheck?.()
    this.#isWanted = false
    this.#cancelIdleCheck = this.#components.timers.after(this.#init.idleMs ?? IDLE_MS, () => {
      if (this.#isWanted) return this.#watchIdle()
      void this.#stopThreads()
    })
  }

  async #stopThreads(): Promise<void> {
    this.#cancelIdleCheck?.()
    this.#cancelIdleCheck = undefined
    const threads = this.#threads
    this.#threads = []
    this.#job = undefined
    await Promise.all(threads.map((one) => one.stop()))
  }
}
