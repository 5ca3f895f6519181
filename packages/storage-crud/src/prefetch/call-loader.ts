import { type Clock, sleep, systemTimers } from '@bcos-ts/common/internal'
import type { CryptoSuite, Transaction } from '@bcos-ts/protocol'
import {
  type BlockExecutor,
  type CallRequest,
  createDeadline,
  type TableKey,
  type TxPool,
} from '@bcos-ts/protocol/internal/ports'

const WAITING_MAX = 4000
const BATCH_CALLS = 500
/** How long the loader waits for a batch of calls to fill. */
const COLLECT_MS = 20
/** Maximum number of passes over a batch of calls. Each pass finds the rows that depend on those of the previous one. */
const PASSES = 4
/** A tried call is checked after each `STEP_GAS`. It ends after `CALL_CHECKS` checks, or before an operation with more gas. */
const STEP_GAS = 20_000
const CALL_CHECKS = 12
/** At most this many missing rows of one call are loaded. */
const CALL_KEYS = 16
/** The time of work after which the loader rests for twice as long. */
const WORK_MS = 5

const TOO_LONG = new Error('the call is too long to try')

/** The pool whose calls are tried. */
export interface CallSource {
  readonly suite: CryptoSuite
  readonly pool: Pick<TxPool, 'onAdded' | 'has'>
  readonly executor: Pick<BlockExecutor, 'openCalls'>
}

interface Rows {
  /** Runs `work` without reading the storage, and returns the keys that the cache lacked. */
  missedBy(work: () => void): readonly TableKey[]
  /** Brings the rows of these keys into the cache. */
  load(keys: readonly TableKey[]): Promise<void>
}

/** Tries the calls that a pool admits, and loads their rows in batches while the thread does other work. */
export class CallLoader {
  /** Whether calls are tried. It is set by a block that has missed rows, and ends when a batch of calls misses none. */
  isNeeded = false
  readonly #source: CallSource
  readonly #rows: Rows
  readonly #clock: Clock
  #waiting: Transaction[] = []
  #isRunning = false
  #workedMs = 0

  constructor(source: CallSource, rows: Rows, clock: Clock) {
    this.#clock = clock
    this.#source = source
    this.#rows = rows
    source.pool.onAdded((transaction) => {
      if (!this.isNeeded || transaction.to === undefined || this.#waiting.length >= WAITING_MAX)
        return
      this.#waiting.push(transaction)
      if (!this.#isRunning) void this.#run()
    })
  }

  async #run(): Promise<void> {
    this.#isRunning = true
    try {
      while (this.isNeeded && this.#waiting.length > 0) {
        if (this.#waiting.length < BATCH_CALLS) await sleep(systemTimers, COLLECT_MS)
        await this.#load(this.#waiting.splice(0, BATCH_CALLS))
      }
    } catch {
      // The error is ignored here: the execution of a block meets it too, and reports it.
    }
    this.#waiting = []
    this.#isRunning = false
  }

  async #load(batch: readonly Transaction[]): Promise<void> {
    for (let pass = 0, left = batch; pass < PASSES && left.length > 0; pass++) {
      const missed = await this.#try(left)
      left = [...missed.keys()]
      if (left.length > 0) await this.#rows.load([...missed.values()].flat())
      else if (pass === 0) this.isNeeded = false
    }
  }

  /** Tries a batch of calls, and returns those that miss rows, with the missing keys. */
  async #try(batch: readonly Transaction[]): Promise<Map<Transaction, readonly TableKey[]>> {
    const { suite, pool, executor } = this.#source
    const missed = new Map<Transaction, readonly TableKey[]>()
    let checks = 0
    const deadline = createDeadline(STEP_GAS, (ahead = 0) => {
      if ((checks += 1) > CALL_CHECKS || ahead > STEP_GAS) throw TOO_LONG
    })
    let call: ((request: CallRequest) => unknown) | undefined
    for (const one of batch) {
      if (this.#workedMs > WORK_MS) {
        await sleep(systemTimers, 2 * this.#workedMs)
        this.#workedMs = 0
        call = undefined
      }
      const from = pool.has(one.hashText) ? one.sender(suite) : undefined
      if (from === undefined) continue
      const startMs = this.#clock.nowMs()
      checks = 0
      const keys = this.#rows.missedBy(() => {
        try {
          call ??= executor.openCalls(deadline)
          call({ from, to: one.to, value: one.value, data: one.data })
        } catch {
          call = undefined
        }
      })
      if (keys.length > 0) missed.set(one, keys.slice(0, CALL_KEYS))
      this.#workedMs += this.#clock.nowMs() - startMs
    }
    return missed
  }
}
