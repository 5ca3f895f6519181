/**
 * Plans the parallel execution of a block. Each transaction has conflict keys: values that stand
 * for the state it is expected to use.
 *
 * Transactions that share a key, directly or through others, form a *unit*. Units are distributed
 * over *batches*, each of which one thread (*lane*) executes. A transaction that cannot run in
 * parallel is a barrier: everything before it is finished first, as in C++ nodes
 * (protocol/parallel-execution §2). The range between two barriers is a *segment*, and runs
 * serially when a second thread is not worthwhile.
 * @module
 */

/** What the planner knows about a transaction. */
export interface PlannedCall {
  /**
   * Values that stand for the state that the transaction will use. Transactions with a common value
   * run on the same thread. With an empty list, no conflict is expected. With `undefined`, the
   * transaction runs alone.
   */
  readonly keys: readonly string[] | undefined
  /** Expected execution time in microseconds. */
  readonly cost: number
}

export type Segment =
  | { readonly type: 'serial'; readonly start: number; readonly end: number }
  | ParallelSegment

/**
 * How a range of a block's transactions is divided into batches, each of which one thread executes.
 */
export interface BatchPlan {
  /** For each batch, the indexes of its transactions in ascending order. No batch is empty. */
  readonly indexes: readonly (readonly number[])[]
  /** For each transaction of the range, the index of its batch. */
  readonly batchOf: Int32Array
}

export interface PlanOptions {
  /** Number of threads that execute in parallel, including the caller's own. */
  readonly lanes: number
  /**
   * Overhead in microseconds: `segment` for handing a range of transactions to the threads, and
   * `transaction` for sending one and merging its result.
   */
  readonly overhead: { readonly segment: number; readonly transaction: number }
  /**
   * A range of transactions that runs in parallel ends once its expected time has reached this many
   * microseconds, and it has at least one transaction per thread.
   * @default Infinity
   */
  readonly costMax?: number
}

/**
 * Divides a block into ranges of transactions (segments) that run serially or in parallel. The
 * segments are in block order, and cover every transaction.
 */
export function planBlock(calls: readonly PlannedCall[], options: PlanOptions): Segment[] {
  const segments: Segment[] = []
  const { lanes, costMax = Infinity } = options
  for (let start = 0, end = 0; start < calls.length; start = end) {
    let cost = 0
    while (end < calls.length && calls[end]!.keys !== undefined) {
      if (cost >= costMax && end - start >= lanes) break
      cost += calls[end++]!.cost
    }
    if (end === start) end += 1
    segments.push(segmentOf(calls, { start, end, cost, longest: 0 }, options))
  }
  return joined(segments)
}

interface Load {
  readonly start: number
  readonly end: number
  readonly cost: number
  /**
   * Expected time of the slowest group of conflicting transactions. Such a group must run on one
   * thread, so parallel execution cannot be faster than this.
   */
  readonly longest: number
}

function segmentOf(calls: readonly PlannedCall[], load: Load, options: PlanOptions): Segment {
  // First checks whether parallel execution could pay off even without conflicts. That rules out
  // most blocks before their transactions are grouped by conflicts.
  const segment = isWorthIt(load, options) ? new ParallelSegment(calls, load) : undefined
  if (segment !== undefined && isWorthIt(segment, options)) return segment
  return { type: 'serial', start: load.start, end: load.end }
}

/**
 * Parallel execution is planned only if it is expected to save this fraction of the serial time.
 * Smaller savings are within the measurement error.
 */
const GAIN_MIN = 0.15
/**
 * Microseconds to copy the changes of one earlier transaction of the block to the parallel threads.
 */
const EARLIER = 4

export function isWorthIt(
  { start, end, cost, longest }: Load,
  { lanes, overhead }: PlanOptions,
): boolean {
  if (lanes < 2 || end - start < 2) return false
  const { segment, transaction } = overhead
  const extra = segment + (end - start) * transaction + start * Math.min(EARLIER, transaction)
  return cost - Math.max(cost / lanes, longest) - extra > GAIN_MIN * cost
}

/**
 * A group of conflicting transactions that takes less than this fraction of an average batch is
 * assigned to a batch without being sorted by its cost.
 */
const SMALL = 1 / 16

class ParallelSegment implements Load {
  readonly type = 'parallel'
  readonly start: number
  readonly end: number
  readonly cost: number
  readonly longest: number
  /**
   * For each transaction, the index of the first transaction in its group of conflicting ones.
   * Indexes count from `start`.
   */
  readonly #firsts: Int32Array
  /**
   * The expected time of each group of conflicting transactions, stored at the index of the group's
   * first transaction.
   */
  readonly #costs: Float64Array

  constructor(calls: readonly PlannedCall[], { start, end, cost }: Load) {
    this.start = start
    this.end = end
    this.cost = cost
    this.#firsts = firstsOf(calls.slice(start, end))
    this.#costs = new Float64Array(end - start)
    let longest = 0
    for (let i = 0; i < end - start; i++) {
      longest = Math.max(longest, (this.#costs[this.#firsts[i]!]! += calls[start + i]!.cost))
    }
    this.longest = longest
  }

  /** The groups of transactions that are linked by conflict keys, as ascending indexes. The most expensive group is first. */
  get units(): BatchPlan['indexes'] {
    let next = 0
    return this.#deal(0, () => next++).indexes
  }

  /**
   * Divides these transactions into at most `lanes * rounds` batches, where `lanes` is the number
   * of threads. The batches of each round take half as long as those of the round before, and the
   * last two rounds are equal. Threads of different speeds then finish at about the same time.
   */
  batches(lanes: number, rounds = 1): BatchPlan {
    const count = lanes * rounds
    const costs = new Float64Array(count)
    const factors = costs.map((_, batch) => 2 ** Math.min(Math.floor(batch / lanes), rounds - 2))
    return this.#deal((SMALL * this.cost) / count, (unit) => {
      let least = 0
      for (let batch = 1; batch < count; batch++) if (costs[batch]! < costs[least]!) least = batch
      costs[least]! += factors[least]! * this.#costs[unit]!
      return least
    })
  }

  /**
   * Assigns each group of conflicting transactions (a unit) to the batch that `choose` returns.
   * Groups that cost at least `large` are assigned first, the most expensive first.
   */
  #deal(large: number, choose: (unit: number) => number): BatchPlan {
    const [firsts, costs] = [this.#firsts, this.#costs]
    const early: number[] = []
    for (let i = 0; i < firsts.length; i++) if (firsts[i] === i && costs[i]! >= large) early.push(i)
    const batchOf = new Int32Array(firsts.length).fill(-1)
    for (const unit of early.toSorted((a, b) => costs[b]! - costs[a]!)) batchOf[unit] = choose(unit)
    const indexes: number[][] = []
    for (let i = 0; i < firsts.length; i++) {
      const known = batchOf[firsts[i]!]!
      batchOf[i] = known < 0 ? choose(i) : known
      ;(indexes[batchOf[i]!] ??= []).push(this.start + i)
    }
    return { indexes, batchOf }
  }
}

/** Groups transactions that share a key, by union-find. Returns for each transaction the index of the first one in its group. */
function firstsOf(calls: readonly PlannedCall[]): Int32Array {
  const firsts = new Int32Array(calls.length)
  const firstOf = (index: number): number => {
    let at = index
    while (firsts[at] !== at) at = firsts[at] = firsts[firsts[at]!]!
    return at
  }
  const users = new Map<string, number>()
  for (let index = 0; index < calls.length; index++) {
    firsts[index] = index
    for (const key of calls[index]!.keys!) {
      const user = users.get(key)
      if (user === undefined) {
        users.set(key, index)
        continue
      }
      const other = firstOf(user)
      const own = firstOf(index)
      firsts[Math.max(own, other)] = Math.min(own, other)
    }
  }
  for (let index = 0; index < calls.length; index++) firsts[index] = firsts[firsts[index]!]!
  return firsts
}

/** Joins adjacent serial segments. */
function joined(segments: readonly Segment[]): Segment[] {
  const result: Segment[] = []
  for (const segment of segments) {
    const last = result.at(-1)
    if (last?.type === 'serial' && segment.type === 'serial') {
      result[result.length - 1] = { type: 'serial', start: last.start, end: segment.end }
    } else {
      result.push(segment)
    }
  }
  return result
}
