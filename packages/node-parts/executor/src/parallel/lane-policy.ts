/**
 * Decides which blocks are timed and planned for parallel execution, and when threads start. No execution result
 * depends on it.
 * @module
 */
import { type LanePayoff, PAYS_BELOW } from './lane-payoff.ts'
import type { LanePool } from './lane-pool.ts'
import { isWorthIt, type PlanOptions } from './planner.ts'

/** Costs in microseconds, which decide whether parallel execution pays. */
export interface Overhead {
  /** Fixed cost of handing one range of a block's transactions to the parallel threads. */
  readonly segment: number
  /** Cost of sending one transaction to another thread and merging its result. */
  readonly transaction: number
}

/** The measured overhead of parallel execution on idle cores. */
const MEASURED: Overhead = { segment: 1000, transaction: 2 }
/** A deliberately high overhead, with which only expensive calls run in parallel. */
const CAUTIOUS: Overhead = { segment: 2000, transaction: 100 }
/**
 * Cheap calls run in parallel only if at least this many threads (lanes) are available. With fewer
 * cores, signature checks and storage need them all.
 */
const CHEAP_CALL_LANES = 4
/**
 * A block may use more than `CHEAP_CALL_LANES` threads only if its calls are slow: one thread per
 * this many microseconds of the average call. Each thread costs memory.
 */
const CALL_US_PER_LANE = 25
/**
 * No block runs in parallel until the total execution time has reached this multiple of the fixed
 * overhead of one parallel run (100 ms by default). Before the JIT has compiled the executor, cheap
 * calls look expensive.
 */
const WARM_UP = 50
/**
 * After this many executed calls, the JIT has warmed up enough that the measured times of cheap
 * calls are reliable too.
 */
const WARM_CALLS = 20_000
/**
 * Worker threads are started once this many consecutive blocks have had a part that is worth
 * executing in parallel.
 */
const PLANS_BEFORE_START = 4
const FULL_BLOCK = 1000
/**
 * The speed of new threads is ignored until they have executed for this many microseconds, because
 * the JIT must compile their code first.
 */
const THREAD_WARM_UP_US = 3_000_000
/**
 * Time that parallel execution has saved in earlier blocks can make up for a slow one. That credit
 * is capped at this multiple of the latest block's duration.
 */
const GAINS_KEPT = 3
/**
 * Every n-th block is timed and considered for parallel execution, even if the last blocks were too
 * cheap for it.
 */
const SAMPLED = 16

export class LanePolicy {
  readonly #pool: LanePool
  readonly #payoff: Pick<LanePayoff, 'mayTry' | 'note'>
  readonly #cautious: Overhead
  readonly #measured: Overhead
  /** Average execution time per transaction in the last block, in microseconds. */
  #average = 0
  /** Total execution time of all blocks so far, in microseconds. */
  #total = 0
  #calls = 0
  /** Number of consecutive blocks whose plan had a part that is worth executing in parallel. */
  #parallelPlans = 0
  /**
   * Number of consecutive blocks that ran serially because `#payoff` advised against parallel
   * execution.
   */
  #refusals = 0
  #hasThreads = false
  #coldUs = 0
  /**
   * Microseconds that parallel execution has saved in recent blocks, beyond the minimum saving that
   * `PAYS_BELOW` requires.
   */
  #gainedUs = 0

  constructor(pool: LanePool, payoff: Pick<LanePayoff, 'mayTry' | 'note'>, overhead?: Overhead) {
    this.#pool = pool
    this.#payoff = payoff
    this.#cautious = overhead ?? CAUTIOUS
    this.#measured = overhead ?? MEASURED
  }

  noteBlock(calls: number, microseconds: number): void {
    this.#average = microseconds / calls
    this.#total += microseconds
    this.#calls += calls
  }

  /** Whether to consider parallel execution for a block. While blocks are cheap and serial, only a sample is considered. */
  shouldConsider(blockNumber: number): boolean {
    return this.#parallelPlans > 0 || this.#isSampled(blockNumber)
  }

  /** Whether to measure the calls of a block that runs serially. */
  isTimed(blockNumber: number): boolean {
    return this.#refusals < 2 || this.#isSampled(blockNumber)
  }

  #isSampled(blockNumber: number): boolean {
    return this.#average >= this.#cautious.transaction || blockNumber % SAMPLED === 0
  }

  /** The options for planning a block; `undefined` when parallel execution would not pay off even without conflicts. */
  optionsFor(calls: number, expectedUs: number): PlanOptions | undefined {
    // A pause of the process can inflate the measured time of a function. So until threads have
    // been started, the expected time of a call is capped at the last block's average.
    const needsProof = !this.#hasThreads && this.#cautious.segment > 0
    const cost = Math.min(expectedUs / calls, needsProof ? this.#average : Infinity)
    const useful = Math.max(CHEAP_CALL_LANES, Math.floor(cost / CALL_US_PER_LANE))
    const lanes = Math.min(1 + (this.#pool.size ?? 1), useful)
    const takesCheap = lanes >= CHEAP_CALL_LANES && this.#calls >= WARM_CALLS
    const overhead = takesCheap ? this.#measured : this.#cautious
    const pays = (end: number): boolean =>
      isWorthIt(
        { start: 0, end, cost: end * cost, longest: 0 },
        { lanes: takesCheap ? lanes : 2, overhead },
      )
    const isWarm = this.#total >= WARM_UP * this.#cautious.segment
    if (!isWarm || !pays(calls)) {
      // This block is not worth running in parallel. The count of consecutive parallel plans is
      // still kept if a full block would be, because a short block between full ones says nothing
      // about them.
      if (!pays(FULL_BLOCK)) this.#parallelPlans = 0
      return undefined
    }
    this.#refusals = this.#payoff.mayTry() ? 0 : this.#refusals + 1
    return this.#refusals === 0 ? { lanes, overhead } : undefined
  }

  /**
   * Returns how many threads can execute the planned block now, including the caller's own. Starts
   * the worker threads once enough consecutive plans could have used them.
   */
  lanesFor({ lanes }: PlanOptions, isParallel: boolean): number {
    this.#parallelPlans = isParallel ? this.#parallelPlans + 1 : 0
    const isFree = this.#hasThreads || this.#cautious.segment === 0
    if (this.#parallelPlans < (isFree ? 1 : PLANS_BEFORE_START)) return 1
    const others = this.#pool.ready(lanes - 1)
    this.#hasThreads = others > 0
    if (others === 0) this.#coldUs = THREAD_WARM_UP_US
    return 1 + others
  }

  /** Records the result of a parallel block: its expected serial time and its actual time. */
  noteLanes(serialUs: number, tookUs: number): void {
    this.#coldUs -= tookUs
    if (this.#coldUs > 0) return
    // Credits the time saved in earlier blocks. Otherwise a single pause or conflict would make
    // many following blocks run serially.
    this.#payoff.note(serialUs + this.#gainedUs, tookUs)
    const gainedUs = this.#gainedUs + serialUs - tookUs / PAYS_BELOW
    this.#gainedUs = Math.max(0, Math.min(gainedUs, GAINS_KEPT * tookUs))
  }
}
