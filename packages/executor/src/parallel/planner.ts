/**
 * Plans parallel execution from the conflict keys of a block's transactions.
 *
 * Transactions that share a key, directly or through others, form a unit. Units are dealt into batches for the lanes. A
 * transaction that cannot run in parallel is a barrier: everything before it is finished first, as in C++ nodes
 * (protocol/parallel-execution §2). Segments between barriers are executed serially when a second lane is not worthwhile.
 * @module
 */

/** What the planner knows about a transaction. */
export interface PlannedCall {
  /** The transaction's conflict keys. With an empty list, parallel execution is tried. With `undefined`, it runs alone. */
  readonly keys: readonly string[] | undefined
  /** Expected execution time in microseconds. */
  readonly cost: number
}

export type Segment =
  | { readonly type: 'serial'; readonly start: number; readonly end: number }
  | ParallelSegment

/** The division of a segment among lanes. */
export interface BatchPlan {
  /** For each batch, the indexes of its transactions in ascending order. No batch is empty. */
  readonly indexes: readonly (readonly number[])[]
  /** The batch of each transaction of the segment. */
  readonly batchOf: Int32Array
}

export interface PlanOptions {
  /** Number of lanes, including the caller's own. */
  readonly lanes: number
  /** Microseconds to start the lanes, and to merge one result. */
  readonly overhead: { readonly segment: number; readonly transaction: number }
  /** A segment ends once it has reached this cost and has at least one transaction per lane. @default Infinity */
  readonly costMax?: number
}

/** Divides a block into serial and parallel segments. The segments are in block order, and cover every transaction. */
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
  /** Cost of the most expensive unit, which is a set of transactions linked by conflict keys. */
  readonly longest: number
}

function segmentOf(calls: readonly PlannedCall[], load: Load, options: PlanOptions): Segment {
  // Checks the total cost first. That rules out most blocks before their transactions are grouped.
  const segment = isWorthIt(load, options) ? new ParallelSegment(calls, load) : undefined
  if (segment !== undefined && isWorthIt(segment, options)) return segment
  return { type: 'serial', start: load.start, end: load.end }
}

/** Minimum saving as a fraction of the serial time. Smaller savings are within the measurement error. */
const GAIN_MIN = 0.15
/** Microseconds to copy the changes of an earlier transaction of the block to the lanes. */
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

/** Units that cost less than this fraction of a batch are assigned to batches without sorting. */
const SMALL = 1 / 16

class ParallelSegment implements Load {
  readonly type = 'parallel'
  readonly start: number
  readonly end: number
  readonly cost: number
  readonly longest: number
  /** For each transaction, the index of the first transaction of its unit. Indexes count from the start of the segment. */
  readonly #firsts: Int32Array
  /** The total cost of each unit, stored at the index of its first transaction. */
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
   * Divides the segment into at most one batch per lane and round. A round has half the cost of the one before it, and
   * the last two are equal, so that lanes of different speeds end at about the same time.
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

  /** Assigns each unit to the batch that `choose` returns. Units that cost at least `large` go first, by descending cost. */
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
