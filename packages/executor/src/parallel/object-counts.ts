/**
 * Predicts how many objects a call creates, such as opened tables and entries. Their addresses are consecutive through the
 * block, so a lane needs the number of all earlier ones. The block checks each prediction, and a wrong one costs only time.
 * @module
 */
import { LruMap } from '@bcos-ts/common'

const KINDS_MAX = 4096
/** Cap on `lead`, so that the prediction follows a function whose count has changed after about this many calls. */
const LEAD_MAX = 16

/** A majority vote: the object count that most recent calls had, and by how many calls it leads over all other counts. */
interface Majority {
  count: number
  lead: number
}

export class ObjectCounts {
  readonly #kinds = new LruMap<string, Majority>(KINDS_MAX)

  /** The predicted number of objects that each call creates, by the kind of the call. */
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
