/**
 * Loads the rows of a serial block on other threads. Idle lanes execute its transactions from the end, which brings their
 * rows into the shared cache. Their results are discarded, so the result of the block does not depend on them.
 * @module
 */
import type { ExecutableTransaction } from '../executable.ts'
import { type LaneBatch, packJob } from './lane-job.ts'
import type { LanePayoff } from './lane-payoff.ts'
import type { LanePool } from './lane-pool.ts'
import { type BlockRun, laneBlockOf } from './run-in-lanes.ts'

/** Other threads that load. With fewer cores, signatures and storage need them all. */
const LOADERS = 3
/** The block waits at its end for the batches that have begun, so they are short. */
const BATCH_CALLS = 32
const CALLS_MIN = 4 * BATCH_CALLS
/** Microseconds of reads for each call from which loading is tried. A state that fits into the caches stays far below. */
const READ_US_MIN = 30
/** Reads are timed in every n-th block, and in all blocks while they are slow. */
const SAMPLED = 16
/** Threads start when this many blocks in a row had slow reads. */
const BLOCKS_BEFORE_START = 4
/** New threads compile their code first, so their speed counts only after this many blocks. */
const COLD_BLOCKS = 16

export class LoadAhead {
  readonly #pool: LanePool
  readonly #now: () => number
  readonly #payoff: Pick<LanePayoff, 'mayTry' | 'note'>
  #slowBlocks = 0
  #coldBlocks = 0
  /** Microseconds of a call in the last block that was timed. */
  #serialUs = 0

  constructor(pool: LanePool, now: () => number, payoff: Pick<LanePayoff, 'mayTry' | 'note'>) {
    this.#pool = pool
    this.#now = now
    this.#payoff = payoff
  }

  /** `execute` executes the whole block on this thread. */
  during<T>(run: BlockRun, execute: () => T): T {
    if ((this.#pool.size ?? 1) < LOADERS || run.calls.length < CALLS_MIN) return execute()
    if (this.#slowBlocks >= BLOCKS_BEFORE_START && this.#payoff.mayTry()) {
      if (this.#pool.ready(LOADERS) > 0) return this.#loading(run, execute)
      this.#coldBlocks = COLD_BLOCKS
    }
    const isTimed = this.#slowBlocks > 0 || run.place.header.number % SAMPLED === 0
    return isTimed ? this.#timing(run, execute) : execute()
  }

  #timing<T>({ place, calls }: BlockRun, execute: () => T): T {
    const startUs = this.#now()
    const stop = place.tables.copies?.timeReads?.(this.#now)
    const result = execute()
    const readUs = stop?.() ?? 0
    this.#serialUs = (this.#now() - startUs) / calls.length
    this.#slowBlocks = readUs >= READ_US_MIN * calls.length ? this.#slowBlocks + 1 : 0
    return result
  }

  #loading<T>(run: BlockRun, execute: () => T): T {
    const startUs = this.#now()
    const serialUs = this.#serialUs * run.calls.length
    // A lane sees another state than the block, in which a call may run much longer. Only counted work has a time limit.
    const block = { ...laneBlockOf(run, Math.ceil(serialUs / 1000)), isWorkLimited: true }
    const batches = batchesFromEnd(run.calls)
    const job = this.#pool.begin({ bytes: packJob(block, batches), unitCount: batches.length })
    try {
      return execute()
    } finally {
      while (job.take() !== undefined);
      job.finish()
      if ((this.#coldBlocks -= 1) < 0) this.#payoff.note(serialUs, this.#now() - startUs)
    }
  }
}

/** Leaves out the first calls, which the block reaches before any lane. */
function batchesFromEnd(calls: readonly ExecutableTransaction[]): LaneBatch[] {
  const batches: LaneBatch[] = []
  const objectsBefore = new Float64Array(BATCH_CALLS)
  for (let end = calls.length; end >= 2 * BATCH_CALLS; end -= BATCH_CALLS) {
    batches.push({ calls: calls.slice(end - BATCH_CALLS, end).map(withoutNonce), objectsBefore })
  }
  return batches
}

/** The nonce of an Ethereum transaction would not fit the state before the block. */
function withoutNonce(call: ExecutableTransaction): ExecutableTransaction {
  return call.ethereum === undefined ? call : { ...call, ethereum: undefined }
}
