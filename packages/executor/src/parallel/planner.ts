/**
 * Plans parallel execution from the conflict keys of a block's transactions.
 *
 * Transactions that share a key, directly or through others, form a unit. One lane executes a unit in block order. A
 * transaction that cannot run in parallel is a barrier: everything before it is finished first, as in C++ nodes
 * (protocol/parallel-execution §2). Segments between barriers are executed serially when a second lane is not worthwhile.
 * @module
 */

/** Information about a transaction for the plan. */
export interface PlannedCall {
  /**
   * Conflict keys. An empty list means that nothing is declared and that parallel execution is tried. `undefined` means
   * a barrier.
   */
  readonly keys: readonly string[] | undefined
  /** Expected execution time in microseconds. */
  readonly cost: number
}

export type Segment =
  | { readonly type: 'serial'; readonly start: number; readonly end: number }
  | {
      readonly type: 'parallel'
      readonly start: number
      readonly end: number
      /** Ascending indexes of transactions per unit, the most expensive unit first. */
      readonly units: readonly (readonly number[])[]
    }

export interface PlanOptions {
  /** Number of lanes, including the caller's own. */
  readonly lanes: number
  /** Microseconds to start the lanes, and to merge one result. */
  readonly overhead: { readonly segment: number; readonly transaction: number }
}

/** Segments in block order, which together contain every transaction. */
export function planBlock(calls: readonly PlannedCall[], options: PlanOptions): Segment[] {
  const segments: Segment[] = []
  let start = 0
  for (let end = 0; end <= calls.length; end++) {
    if (end < calls.length && calls[end]?.keys !== undefined) continue
    if (end > start) segments.push(segmentOf(calls, { start, end }, options))
    if (end < calls.length) segments.push({ type: 'serial', start: end, end: end + 1 })
    start = end + 1
  }
  return joined(segments)
}

interface Range {
  readonly start: number
  readonly end: number
}

function segmentOf(
  calls: readonly PlannedCall[],
  { start, end }: Range,
  options: PlanOptions,
): Segment {
  const serial: Segment = { type: 'serial', start, end }
  let total = 0
  for (let i = start; i < end; i++) total += calls[i]?.cost ?? 0
  // An early check without units, which decides most blocks.
  if (!isWorthIt(total, { longest: 0, count: end - start }, options)) return serial
  const units = unitsOf(calls, { start, end })
  const costs = new Map(units.map((unit) => [unit, costOf(unit, calls)]))
  const sorted = units.toSorted((a, b) => (costs.get(b) ?? 0) - (costs.get(a) ?? 0))
  const longest = costs.get(sorted[0] ?? []) ?? 0
  if (!isWorthIt(total, { longest, count: end - start }, options)) return serial
  return { type: 'parallel', start, end, units: sorted }
}

function costOf(unit: readonly number[], calls: readonly PlannedCall[]): number {
  return unit.reduce((sum, index) => sum + (calls[index]?.cost ?? 0), 0)
}

/** Minimum saving as a share of the serial time. Smaller savings are within the measurement error. */
const GAIN_MIN = 0.15

function isWorthIt(
  total: number,
  { longest, count }: { readonly longest: number; readonly count: number },
  { lanes, overhead }: PlanOptions,
): boolean {
  if (lanes < 2 || count < 2) return false
  const parallel = Math.max(total / lanes, longest)
  return total - parallel - overhead.segment - count * overhead.transaction > GAIN_MIN * total
}

/** Groups transactions by shared keys. */
function unitsOf(calls: readonly PlannedCall[], { start, end }: Range): number[][] {
  const sets = new DisjointSets()
  const lastOfKey = new Map<string, number>()
  for (let index = start; index < end; index++) {
    for (const key of calls[index]?.keys ?? []) {
      const before = lastOfKey.get(key)
      if (before !== undefined) sets.join(before, index)
      lastOfKey.set(key, index)
    }
  }
  const units = new Map<number, number[]>()
  for (let index = start; index < end; index++) {
    const leader = sets.of(index)
    const unit = units.get(leader)
    if (unit === undefined) units.set(leader, [index])
    else unit.push(index)
  }
  return [...units.values()]
}

/** Disjoint sets of indexes, each represented by one member. */
class DisjointSets {
  readonly #parents = new Map<number, number>()

  of(index: number): number {
    let leader = index
    for (;;) {
      const parent = this.#parents.get(leader)
      if (parent === undefined) break
      leader = parent
    }
    if (leader !== index) this.#parents.set(index, leader)
    return leader
  }

  join(a: number, b: number): void {
    const [first, second] = [this.of(a), this.of(b)]
    if (first !== second) this.#parents.set(Math.max(first, second), Math.min(first, second))
  }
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
