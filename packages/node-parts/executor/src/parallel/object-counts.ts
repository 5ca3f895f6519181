/**
 * Predicts how many temporary objects, such as opened tables, native contracts create during a
 * call. Each object gets the next address from a counter that runs through the whole block. So a
 * thread that executes a call in parallel must be told how many objects all earlier calls create.
 * The actual counts are compared with the predictions afterwards, so a wrong prediction costs only
 * time.
 * @module
 */
import { LruMap } from '@bcos-ts/common/internal'

const KINDS_MAX = 4096
/**
 * Cap on `Majority.lead`. If a function starts to create a different number of objects, the
 * prediction then follows after about this many calls.
 */
const LEAD_MAX = 16

/**
 * A running majority vote on how many objects the calls of one function create. `count` is the
 * number that most recent calls had, and `lead` is its margin in calls.
 */
interface Majority {
  count: number
  lead: number
}

export class ObjectCounts {
  readonly #kinds = new LruMap<string, Majority>(KINDS_MAX)

  /**
   * Predicts for each call how many temporary objects native contracts will create. `kinds` names
   * the contract and function of each call.
   */
  of(kinds: readonly (string | undefined)[]): Float64Array {
    const counts = new Float64Array(kinds.length)
    if (this.#kinds.isEmpty) return counts
    kinds.forEach((kind, index) => {
      if (kind !== undefined) counts[index] = this.#kinds.get(kind)?.count ?? 0
    })
    return counts
  }

  note(kind: string, count: number): void {
    if (count === 0 && this.#kinds.isEmpty) return
    const known = this.#kinds.get(kind)
    if (known === undefined) {
      if (count > 0) this.#kinds.set(kind, { count, lead: 1 })
    } else if (known.count === count) known.lead = Math.min(LEAD_MAX, known.lead + 1)
    else if (known.lead > 0) known.lead -= 1
    else known.count = count
  }
}
