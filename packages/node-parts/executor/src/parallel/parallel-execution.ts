/**
 * Executes a block on several threads (lanes), with the same result as serial execution. See
 * `docs/explanation/parallel-execution.md`.
 * @module
 */
import { repeatGuarded } from '../defect-guard.ts'
import type { UnrootedReceipt } from '../executable.ts'
import { executeInOrder, executeNext, openConflicts } from '../serial.ts'
import { ArgumentKeys } from './argument-keys.ts'
import { ConflictKeys } from './conflict-keys.ts'
import { LanePayoff } from './lane-payoff.ts'
import { LanePolicy, type Overhead } from './lane-policy.ts'
import type { LanePool } from './lane-pool.ts'
import type { LaneComponents } from './lane-runner.ts'
import { ObjectCounts } from './object-counts.ts'
import { type BatchPlan, planBlock, type PlannedCall, type Segment } from './planner.ts'
import { ExecutionProfile, kindsOf, type Profile } from './profile.ts'
import { type BlockRun, type LaneRun, type Rejection, runInLanes } from './run-in-lanes.ts'

/** The threads (lanes) for parallel execution, and the clocks and statistics that decide whether to use them. */
export interface ParallelInit {
  readonly pool: LanePool
  /** Clock in microseconds to measure blocks. Results do not depend on it. */
  readonly now: () => number
  /**
   * Processor time in microseconds to measure calls. On a busy machine, elapsed time would be too high.
   * @default now
   */
  readonly spent?: () => number
  /**
   * Overhead of parallel execution in microseconds.
   * @default { segment: 1000, transaction: 2 } for JIT-compiled code on four threads or more, else
   * { segment: 2000, transaction: 100 }
   */
  readonly overhead?: Overhead
  /** The costs and conflicts of earlier calls, from which blocks are planned. @default measured by this executor */
  readonly profile?: Profile
  /** Decides from the times of earlier blocks whether parallel execution pays off. @default measured by this executor */
  readonly payoff?: Pick<LanePayoff, 'mayTry' | 'note'>
}

/** A block in execution, with the kind (contract and function) of each call, and the receipts so far. */
interface Progress extends LaneRun {
  readonly kinds: readonly (string | undefined)[]
}

/**
 * Up to this many consecutive calls of the same function are timed together, because reading the
 * clock costs half as much as a cheap call.
 */
const TIMED_TOGETHER = 16
/**
 * If a thread's transactions are expected to take at least this many microseconds, they are split
 * into several batches, so that a fast thread can take some over from a slow one.
 */
const SEVERAL_BATCHES_US = 20_000
/**
 * If the average call takes this many microseconds, a thread's transactions are split into several
 * batches even below `SEVERAL_BATCHES_US`. That is cheap then, because few calls leave few changes
 * to copy for each batch.
 */
const EXPENSIVE_CALL_US = 250
/** Minimum duration of a batch in microseconds, because each batch has the overhead of opening its own tables. */
const BATCH_US_MIN = 1000
const ROUNDS_MAX = 6
/**
 * A range of transactions that runs in parallel is planned to take at most this fraction of the
 * threads' time limit, because all its results are lost if it exceeds the limit.
 */
const SEGMENT_OF_LIMIT = 1 / 4

export class ParallelExecution {
  readonly #init: ParallelInit
  readonly #components: Omit<LaneComponents, 'hashOf'>
  readonly #spent: () => number
  readonly #profile: Profile
  readonly #policy: LanePolicy
  readonly #keys: ConflictKeys
  readonly #learnedKeys = new ArgumentKeys()
  readonly #objects = new ObjectCounts()

  constructor(init: ParallelInit, components: Omit<LaneComponents, 'hashOf'>) {
    this.#init = init
    this.#components = components
    this.#spent = init.spent ?? init.now
    this.#profile = init.profile ?? new ExecutionProfile()
    this.#policy = new LanePolicy(init.pool, init.payoff ?? new LanePayoff(), init.overhead)
    this.#keys = new ConflictKeys(components.suite)
  }

  /**
   * Executes a block, in parallel where that pays off. Returns `undefined` if a call needed a
   * temporary object of a native contract, such as an opened table, that existed only in another
   * thread. The caller must then execute the block again, serially and on new tables.
   */
  execute(run: BlockRun): UnrootedReceipt[] | undefined {
    const { world, calls, place } = run
    // If the group charges gas to prepaid balances, every transaction depends on the earlier ones
    // of its sender. C++ nodes execute such blocks serially, and so does this node.
    const isSerial = world.charging.isOn || place.tables.copies === undefined
    if (isSerial || calls.length < 2) return executeInOrder(run)
    const start = this.#spent()
    const receipts = this.#policy.shouldConsider(place.header.number)
      ? this.#executeChecked(run)
      : executeInOrder(run)
    this.#policy.noteBlock(calls.length, this.#spent() - start)
    return receipts
  }

  #executeChecked({ place, world, calls }: BlockRun): UnrootedReceipt[] | undefined {
    const kinds = kindsOf(calls)
    const objects = this.#objects.of(kinds)
    try {
      const receipts = this.#executePlanned({ place, world, calls, kinds, objects, receipts: [] })
      if (world.native.objects?.hasMissed !== true) return receipts
    } catch (error) {
      // A call that needed an object which existed only in another thread can throw anything. That
      // error is ignored, because the block is executed again.
      if (world.native.objects?.hasMissed !== true) throw error
    }
    for (const [index, kind] of kinds.entries())
      if (kind !== undefined && objects[index]! > 0) this.#profile.noteConflict(kind)
    return undefined
  }

  #executePlanned(run: Progress): UnrootedReceipt[] {
    const { calls, world } = run
    const costs = this.#costsOf(run)
    const options = this.#policy.optionsFor(
      calls.length,
      costs.reduce((sum, cost) => sum + cost),
    )
    if (options === undefined) {
      if (!this.#policy.isTimed(run.place.header.number)) return executeInOrder(run)
      openConflicts(calls, world)
    } else {
      const startUs = this.#init.now()
      const limitUs = 1000 * (world.work?.laneMs || Infinity)
      const costMax = SEGMENT_OF_LIMIT * options.lanes * limitUs
      const plan = planBlock(this.#describe(run, costs), { ...options, costMax })
      const lanes = this.#policy.lanesFor(
        options,
        plan.some(({ type }) => type === 'parallel'),
      )
      if (lanes > 1)
        this.#executeInLanes(run, plan, { lanes, limitUs, planUs: this.#init.now() - startUs })
    }
    this.#executeUntil(calls.length, run)
    return run.receipts
  }

  #costsOf({ kinds }: Progress): number[] {
    let last: string | undefined
    let cost = 0
    return kinds.map((kind) => {
      if (kind !== last) cost = kind === undefined ? 0 : this.#profile.costOf(kind)
      last = kind
      return cost
    })
  }

  #describe({ calls, kinds, world }: Progress, costs: readonly number[]): PlannedCall[] {
    let admitted: string | undefined
    this.#learnedKeys.noteBlock()
    // Custom contracts compute their own conflict keys, so that code needs the guard too.
    const guard = this.#components.hasCustomCode === true ? world.work?.guard : undefined
    const declared: ReturnType<ConflictKeys['of']>[] = []
    repeatGuarded(guard, () => {
      guard?.begin(declared.length)
      return declared.push(this.#keys.of(calls[declared.length]!, world)) < calls.length
    })
    return calls.map((call, index) => {
      const keys = declared[index]
      const kind = kinds[index]
      if (kind !== admitted && kind !== undefined && this.#profile.mayRunBeside(kind))
        admitted = kind
      const cost = costs[index]!
      if (keys === undefined || kind === undefined || kind !== admitted)
        return { keys: undefined, cost }
      const learned = this.#learnedKeys.of(call, kind)
      return { keys: learned === undefined ? keys : keys.concat(learned), cost }
    })
  }

  /**
   * Executes a block up to the end of the last range of transactions that the plan runs in
   * parallel, or until the threads cannot be used. The caller executes the rest serially.
   */
  #executeInLanes(
    run: Progress,
    plan: readonly Segment[],
    { lanes, limitUs, planUs }: Readonly<Record<'lanes' | 'limitUs' | 'planUs', number>>,
  ): void {
    const { now } = this.#init
    let [savedUs, tookUs] = [0, 0]
    let hasLearned = false
    for (const segment of plan) {
      if (segment.type === 'serial') continue
      this.#executeUntil(segment.start, run)
      // Stops executing in parallel when the threads have used up their time limit, or when the
      // block's changes so far cannot be copied to them exactly.
      if (run.place.tables.isExact === false || tookUs >= limitUs) break
      if (run.world.native.objects?.hasMissed === true) break
      const startUs = now()
      const batches = segment.batches(lanes, roundsOf(segment, lanes))
      const rejection = this.#executeSegment(run, batches, limitUs - tookUs)
      tookUs += now() - startUs
      if (rejection === undefined) savedUs += segment.cost
      // The parallel results were discarded. Learns from that only if the threads stayed within
      // their time limit, because a timeout is not the fault of a contract function.
      else if (tookUs < limitUs) hasLearned = this.#learnFrom(rejection, run) || hasLearned
    }
    // Records whether parallel execution paid off, unless new causes of conflicts were just
    // learned. The next block is then planned differently, so this one's time says nothing about
    // it.
    if (!hasLearned) this.#policy.noteLanes(savedUs, planUs + tookUs)
  }

  /**
   * Executes a range of transactions in parallel. If it was mispredicted how many temporary objects
   * (such as opened tables) the calls create, tries once more with the actual numbers.
   */
  #executeSegment(run: Progress, batches: BatchPlan, leftUs: number): Rejection | undefined {
    const { pool, now } = this.#init
    const start = run.receipts.length
    const attempt = (us: number): Rejection | undefined => {
      const limitMs = us === Infinity ? 0 : Math.max(1, Math.ceil(us / 1000))
      return runInLanes(run, batches, { pool, components: this.#components, limitMs })
    }
    const endUs = now() + leftUs
    const first = attempt(leftUs)
    const rejection = first?.type === 'miscounted' ? attempt(endUs - now()) : first
    for (let index = start; index < run.receipts.length; index++)
      this.#objects.note(run.kinds[index]!, run.objects[index]!)
    return rejection
  }

  /** Executes the next calls serially up to the index `end`, and measures their costs. */
  #executeUntil(end: number, { calls, kinds, world, receipts }: Progress): void {
    if (receipts.length === end) return
    const { objects } = world.native
    let [index, before] = [receipts.length, this.#spent()]
    repeatGuarded(world.work?.guard, () => {
      const first = index
      const kind = kinds[first]
      const last = Math.min(end, first + TIMED_TOGETHER)
      do {
        const earlier = objects?.count ?? 0
        receipts.push(executeNext(calls[index++]!, world))
        if (kind !== undefined) this.#objects.note(kind, (objects?.count ?? 0) - earlier)
      } while (index < last && kinds[index] === kind)
      const after = this.#spent()
      const cost = (after - before) / (index - first)
      before = after
      if (kind === undefined) return index < end
      // A time far below the function's known average gets more weight, because it shows that the
      // average came from a pause or from code that was not compiled yet.
      const weight = 2 * cost > this.#profile.costOf(kind) ? 1 : index - first
      for (let i = 0; i < weight; i++) this.#profile.noteCost(kind, cost)
      return index < end
    })
  }

  /**
   * After parallel results were discarded, tries to learn which arguments caused the conflicts, and
   * returns whether it found new ones. If not, the contract functions involved run serially for a
   * while.
   */
  #learnFrom({ type, causes }: Rejection, run: Progress): boolean {
    if (type === 'conflicts' && this.#learnedKeys.learn(run, causes)) return true
    for (const indexes of causes) this.#penalize(run, indexes)
    return false
  }

  /**
   * Makes the contract functions of conflicting calls run serially for a while. If the conflicts of
   * some of these functions cannot be predicted at all, only those are blamed.
   */
  #penalize({ calls, kinds, world }: Progress, indexes: readonly number[]): void {
    const unknown = indexes.filter(
      (index) => this.#keys.ofFunction(calls[index]!, world) === undefined,
    )
    for (const index of unknown.length === 0 ? indexes : unknown)
      this.#profile.noteConflict(kinds[index]!)
  }
}

function roundsOf({ start, end, cost }: Segment & { type: 'parallel' }, lanes: number): number {
  const laneUs = cost / lanes
  const isExpensive = cost >= EXPENSIVE_CALL_US * (end - start)
  if (laneUs < (isExpensive ? BATCH_US_MIN : SEVERAL_BATCHES_US)) return 1
  return Math.min(ROUNDS_MAX, 1 + Math.floor(Math.log2(laneUs / BATCH_US_MIN)))
}
