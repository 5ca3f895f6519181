import { systemRandom } from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import { NO_SLOT, type Slot, withRoom } from './slot-list.ts'

const START_BITS = 4
/** Number of 32-bit words per entry: the two halves of the key, and the next slot in the same bucket. */
const WIDTH = 3
const NEXT = 2
const WORD_DIGITS = 8

/**
 * A hash index that finds slots (the small integers that stand for transactions) by a 64-bit key,
 * given as two signed halves. Several slots can have one key. Secret multipliers choose the bucket,
 * so a sender cannot choose hashes that collide.
 */
export class SlotIndex {
  readonly #multipliers = new Int32Array(new Uint8Array(systemRandom.bytes(8)).buffer).map(
    (one) => one | 1,
  )
  #buckets = new Int32Array(1 << START_BITS).fill(NO_SLOT)
  #shift = 32 - START_BITS
  #entries: Int32Array = new Int32Array(0)
  #count = 0

  /** A slot with this key, or `NO_SLOT`. */
  find(high: number, low: number): Slot {
    return this.#search(this.#buckets[this.#bucketOf(high, low)]!, high, low)
  }

  /** The next slot with the same key as `slot`, or `NO_SLOT`. */
  findAfter(slot: Slot): Slot {
    return this.#search(this.#entries[WIDTH * slot + NEXT]!, this.high(slot), this.low(slot))
  }

  high(slot: Slot): number {
    return this.#entries[WIDTH * slot]!
  }

  low(slot: Slot): number {
    return this.#entries[WIDTH * slot + 1]!
  }

  add(slot: Slot, high: number, low: number): void {
    if (2 * ++this.#count > this.#buckets.length) this.#grow()
    this.#entries = withRoom(this.#entries, WIDTH * (slot + 1))
    this.#entries[WIDTH * slot] = high
    this.#entries[WIDTH * slot + 1] = low
    this.#link(slot)
  }

  /** Removes a slot, which must be in the index. */
  remove(slot: Slot): void {
    const entries = this.#entries
    const bucket = this.#bucketOf(this.high(slot), this.low(slot))
    const after = entries[WIDTH * slot + NEXT]!
    let at = this.#buckets[bucket]!
    if (at === slot) this.#buckets[bucket] = after
    for (; at !== NO_SLOT && at !== after; at = entries[WIDTH * at + NEXT]!) {
      if (entries[WIDTH * at + NEXT] === slot) entries[WIDTH * at + NEXT] = after
    }
    this.#count -= 1
  }

  clear(): void {
    this.#buckets.fill(NO_SLOT)
    this.#count = 0
  }

  #bucketOf(high: number, low: number): number {
    return (
      (Math.imul(high, this.#multipliers[0]!) + Math.imul(low, this.#multipliers[1]!)) >>>
      this.#shift
    )
  }

  #search(first: Slot, high: number, low: number): Slot {
    const entries = this.#entries
    let slot = first
    while (
      slot !== NO_SLOT &&
      (entries[WIDTH * slot] !== high || entries[WIDTH * slot + 1] !== low)
    )
      slot = entries[WIDTH * slot + NEXT]!
    return slot
  }

  #link(slot: Slot): void {
    const bucket = this.#bucketOf(this.high(slot), this.low(slot))
    this.#entries[WIDTH * slot + NEXT] = this.#buckets[bucket]!
    this.#buckets[bucket] = slot
  }

  #grow(): void {
    const previous = this.#buckets
    this.#buckets = new Int32Array(2 * previous.length).fill(NO_SLOT)
    this.#shift -= 1
    for (let slot of previous) {
      while (slot !== NO_SLOT) {
        const next = this.#entries[WIDTH * slot + NEXT]!
        this.#link(slot)
        slot = next
      }
    }
  }
}

/** Returns the 32-bit word at `index` of a hexadecimal hash, with the same result as `Transaction.hashWord`. */
export function hashWordOf(hash: HashText, index: number): number {
  let word = 0
  for (let i = index * WORD_DIGITS; i < (index + 1) * WORD_DIGITS; i++) {
    const code = hash.charCodeAt(i)
    // Decodes a hex digit without a branch: the codes of `a` to `f` end with 1 to 6, and only those have bit 6 set.
    word = (word << 4) | ((code & 15) + 9 * (code >> 6))
  }
  return word
}
