import { performance } from 'node:perf_hooks'
import { toHex } from '@bcos-ts/common'
import { CallTooLongError, type Inspection, type InspectionResult } from '@bcos-ts/executor'
import {
  type BlockExecutor,
  type CallRequest,
  type CallResult,
  createDeadline,
  type Deadline,
} from '@bcos-ts/protocol/ports'
import { CALL_LIMIT_KEY, type CallThread, type FinishedCall, NoThreadError } from './call-thread.ts'

/** Limit for the processor time of a call on the consensus thread. */
const HERE_MS = 5
/** Gas between two checks of the clock. */
const HERE_GAS = 50_000
/** The clock is ignored before this check, because the first runs of a function are slow. */
const HERE_LOOKS = 4
/** Operations with more gas than this, such as a pairing, run on the other thread immediately. */
const PIECE_GAS_MAX = 20_000
/** A call with an uninterrupted operation of this length, twice in a row, no longer starts on this thread. */
const SLOW_MS = 20
/** A call that finishes within this time on the other thread may start here again. */
const QUICK_MS = 2
const REMEMBERED_MAX = 1000
const SELECTOR_BYTES = 4

/** Cancels a call on this thread. */
class TakesLong extends Error {
  override readonly name = 'TakesLong'
}

type OtherThread = Pick<CallThread, 'run'> & Partial<Pick<CallThread, 'inspect'>>

/** The same work on either thread. */
interface Work<TResult> {
  /** Work of one kind takes about the same time. `undefined`: it always takes long. */
  readonly kind: string | undefined
  readonly here: (deadline: Deadline) => TResult
  readonly there: (() => Promise<FinishedCall<TResult>>) | undefined
}

export interface CallSchedulerInit {
  readonly executor: Pick<BlockExecutor, 'call'>
  /** Absent where threads cannot run the chain's contracts. Calls then run here, with the time limit. */
  readonly thread: OtherThread | undefined
  readonly limitMs: number
}

/**
 * Answers read-only calls. Most take microseconds and run immediately. A longer one starts again on a separate thread,
 * so that consensus never waits for a client.
 */
export class CallScheduler {
  readonly #init: CallSchedulerInit
  #thread: OtherThread | undefined
  /** Contract functions whose last call took long. */
  readonly #slow = new Set<string>()
  readonly #suspects = new Set<string>()

  constructor(init: CallSchedulerInit) {
    this.#init = init
    this.#thread = init.thread
  }

  call(request: CallRequest): CallResult | Promise<CallResult> {
    return this.#schedule({
      kind: kindOf(request),
      here: (deadline) => this.#init.executor.call(request, deadline),
      there: this.#thread?.run.bind(this.#thread, request),
    })
  }

  inspect(
    job: Inspection,
    here: (deadline: Deadline) => InspectionResult,
  ): InspectionResult | Promise<InspectionResult> {
    return this.#schedule({
      kind: kindOfInspection(job),
      here,
      there: this.#thread?.inspect?.bind(this.#thread, job),
    })
  }

  #schedule<T>(work: Work<T>): T | Promise<T> {
    const { kind, here, there } = work
    if (there === undefined) return this.#callToTheEnd(here)
    const isSlow = kind === undefined || this.#slow.has(kind)
    return (isSlow ? undefined : this.#tryHere(here, kind)) ?? this.#callThere(there, work)
  }

  #tryHere<T>(here: Work<T>['here'], kind: string): T | undefined {
    const workMs = startWork()
    let looks = 0
    const check = (ahead = 0): void => {
      looks += 1
      const isLong = looks >= HERE_LOOKS && workMs() > HERE_MS
      if (isLong || ahead > PIECE_GAS_MAX) throw new TakesLong()
    }
    try {
      const result = here(createDeadline(HERE_GAS, check))
      this.#judge(kind, workMs())
      return result
    } catch (error) {
      if (!(error instanceof TakesLong)) throw error
      remember(this.#slow, kind)
      return undefined
    }
  }

  #judge(kind: string, ms: number): void {
    if (ms < SLOW_MS) this.#suspects.delete(kind)
    else if (this.#suspects.delete(kind)) remember(this.#slow, kind)
    else remember(this.#suspects, kind)
  }

  async #callThere<T>(
    there: () => Promise<FinishedCall<T>>,
    { kind = '', here }: Work<T>,
  ): Promise<T> {
    try {
      const { result, ms } = await there()
      if (ms < QUICK_MS) this.#slow.delete(kind)
      return result
    } catch (error) {
      if (!(error instanceof NoThreadError)) throw error
      this.#thread = undefined
      return this.#callToTheEnd(here)
    }
  }

  #callToTheEnd<T>(here: Work<T>['here']): T {
    const { limitMs } = this.#init
    const endMs = performance.now() + limitMs
    const check = (): void => {
      if (performance.now() > endMs) throw new CallTooLongError(limitMs, CALL_LIMIT_KEY)
    }
    return here(createDeadline(HERE_GAS, check))
  }
}

/**
 * Measures the work of this thread from now on, in milliseconds. Elapsed time also passes while the thread waits for a
 * core, and processor time includes other threads, so the smaller of both counts.
 */
function startWork(): () => number {
  const startMs = performance.now()
  const start = process.cpuUsage()
  return () => {
    const elapsedMs = performance.now() - startMs
    if (elapsedMs < HERE_MS) return elapsedMs
    const { user, system } = process.cpuUsage(start)
    return Math.min(elapsedMs, (user + system) / 1000)
  }
}

function remember(kinds: Set<string>, kind: string): void {
  const [oldest] = kinds
  if (kinds.size >= REMEMBERED_MAX && oldest !== undefined) kinds.delete(oldest)
  kinds.add(kind)
}

/** Contract and function selector. */
function kindOf({ to, data }: Pick<CallRequest, 'to' | 'data'>): string {
  return `${to} ${toHex(data.subarray(0, SELECTOR_BYTES))}`
}

function kindOfInspection(job: Inspection): string | undefined {
  if (job.type === 'traceBlock') return undefined
  return `${job.type} ${'address' in job ? job.address : kindOf(job.simulation)}`
}
