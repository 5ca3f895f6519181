/**
 * Decides which blocks are measured and planned, and when threads start. Results do not depend on it.
 * @module
 */
import { type LanePayoff, PAYS_BELOW } from './lane-payoff.ts'
import type { LanePool } from './lane-pool.ts'
import { isWorthIt, type PlanOptions } from './planner.ts'

/** Costs in microseconds, which decide whether parallel execution pays. */
export interface Overhead {
  /** Overhead to start the lanes. */
  readonly segment: number
  /** Overhead to send one transaction and to merge its result. */
  readonly transaction: number
}

/** What lanes cost on idle cores. */
const MEASURED: Overhead = { segment: 1000, transaction: 2 }
/** Admits only expensive calls. */
const CAUTIOUS: Overhead = { segment: 2000, transaction: 100 }
/** Cheap calls use this many lanes. With fewer cores, signatures and storage need them all. */
const LANES_OF_CHEAP = 4
/** A further thread needs this many microseconds of each call to be worth its memory. */
const CALL_OF_LANE = 25
/** Until the engine has compiled the executor, cheap calls look expensive. In overheads of a segment: 100 ms. */
const WARM_UP = 50
/** After this many calls, the costs of cheap ones are reliable too. */
const WARM_CALLS = 20_000
/** Threads start when this many plans in a row have wanted them. */
const PLANS_BEFORE_START = 4
const FULL_BLOCK = 1000
/** New threads compile their code first. Their speed counts after this many microseconds of jobs. */
const COLD_THREADS = 3_000_000
/** Gains of earlier blocks count up to this many times the duration of a block. */
const GAINS_KEPT = 3
/** Measures every n-th block although the last ones were cheap. */
const SAMPLED = 16

export class LanePolicy {
  readonly #pool: LanePool
  readonly #payoff: Pick<LanePayoff, 'mayTry' | 'note'>
  readonly #cautious: Overhead
  readonly #measured: Overhead
  /** Microseconds per transaction in the last block. */
  #average = 0
  /** Of all blocks so far. */
  #total = 0
  #calls = 0
  /** Plans in a row that have wanted lanes. */
  #wishes = 0
  /** Blocks in a row that the payoff has kept from lanes. */
  #refusals = 0
  #hasThreads = false
  #coldUs = 0
  /** What recent blocks in lanes have saved beyond the required part. */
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

  /** Cheap blocks without use for lanes are only sampled. */
  isWorthALook(blockNumber: number): boolean {
    return this.#wishes > 0 || this.#isSampled(blockNumber)
  }

  /** Whether serial calls are timed. */
  isTimed(blockNumber: number): boolean {
    return this.#refusals < 2 || this.#isSampled(blockNumber)
  }

  #isSampled(blockNumber: number): boolean {
    return this.#average >= this.#cautious.transaction || blockNumber % SAMPLED === 0
  }

  /** How to plan a block; `undefined` when lanes would not pay even without conflicts. */
  optionsFor(calls: number, expectedUs: number): PlanOptions | undefined {
    // A pause can raise the cost of a function. The last block was serial, and must confirm it.
    const needsProof = !this.#hasThreads && this.#cautious.segment > 0
    const cost = Math.min(expectedUs / calls, needsProof ? this.#average : Infinity)
    const useful = Math.max(LANES_OF_CHEAP, Math.floor(cost / CALL_OF_LANE))
    const lanes = Math.min(1 + (this.#pool.size ?? 1), useful)
    const takesCheap = lanes >= LANES_OF_CHEAP && this.#calls >= WARM_CALLS
    const overhead = takesCheap ? this.#measured : this.#cautious
    const pays = (end: number): boolean =>
      isWorthIt(
        { start: 0, end, cost: end * cost, longest: 0 },
        { lanes: takesCheap ? lanes : 2, overhead },
      )
    const isWarm = this.#total >= WARM_UP * this.#cautious.segment
    if (!isWarm || !pays(calls)) {
      // A short block between full ones says nothing about them.
      if (!pays(FULL_BLOCK)) this.#wishes = 0
      return undefined
    }
    this.#refusals = this.#payoff.mayTry() ? 0 : this.#refusals + 1
    return this.#refusals === 0 ? { lanes, overhead } : undefined
  }

  /** The number of lanes for a plan, with the caller's own. Starts their threads. */
  lanesFor({ lanes }: PlanOptions, isParallel: boolean): number {
    this.#wishes = isParallel ? this.#wishes + 1 : 0
    const isFree = this.#hasThreads || this.#cautious.segment === 0
    if (this.#wishes < (isFree ? 1 : PLANS_BEFORE_START)) return 1
    const others = this.#pool.ready(lanes - 1)
    this.#hasThreads = others > 0
    if (others === 0) this.#coldUs = COLD_THREADS
    return 1 + others
  }

  /** Reports a block in lanes: its expected serial time and its actual time. */
  noteLanes(serialUs: number, tookUs: number): void {
    this.#coldUs -= tookUs
    if (this.#coldUs > 0) return
    // Earlier gains excuse a single pause or conflict, which would otherwise keep many blocks from the lanes.
    this.#payoff.note(serialUs + this.#gainedUs, tookUs)
    const gainedUs = this.#gainedUs + serialUs - tookUs / PAYS_BELOW
    this.#gainedUs = Math.max(0, Math.min(gainedUs, GAINS_KEPT * tookUs))
  }
}
