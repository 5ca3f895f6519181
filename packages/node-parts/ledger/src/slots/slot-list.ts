/**
 * A slot is a small integer that identifies a transaction in arrays ("columns"), linked lists and indexes. Unlike maps
 * and sets, such structures give the garbage collector no work.
 * @module
 */
export type Slot = number

export const NO_SLOT = -1

/** Returns `column` if it has at least this length, and otherwise a longer copy. */
export function withRoom(column: Int32Array, length: number): Int32Array {
  if (length <= column.length) return column
  const longer = new Int32Array(Math.max(length, 2 * column.length))
  longer.set(column)
  return longer
}

/** The ends and the size of a linked list of slots. Only {@link SlotLinks} changes these fields. */
export class SlotList {
  first: Slot = NO_SLOT
  last: Slot = NO_SLOT
  size = 0
}

/** Stores the links of any number of doubly linked lists of slots. A slot is in at most one of the lists. */
export class SlotLinks {
  /** Two entries per slot: the previous slot and the next slot of its list. */
  #links: Int32Array = new Int32Array(0)

  next(slot: Slot): Slot {
    return this.#links[2 * slot + 1]!
  }

  append(list: SlotList, slot: Slot): void {
    const links = (this.#links = withRoom(this.#links, 2 * slot + 2))
    links[2 * slot] = list.last
    links[2 * slot + 1] = NO_SLOT
    if (list.last === NO_SLOT) list.first = slot
    else links[2 * list.last + 1] = slot
    list.last = slot
    list.size += 1
  }

  remove(list: SlotList, slot: Slot): void {
    const links = this.#links
    const previous = links[2 * slot]!
    const next = links[2 * slot + 1]!
    if (previous === NO_SLOT) list.first = next
    else links[2 * previous + 1] = next
    if (next === NO_SLOT) list.last = previous
    else links[2 * next] = previous
    list.size -= 1
  }
}

/** Allocates slots and reuses released ones, so that arrays indexed by slot grow only to the peak number in use. */
export class SlotSupply {
  #free: Int32Array = new Int32Array(0)
  #freeCount = 0
  #made = 0

  get used(): number {
    return this.#made - this.#freeCount
  }

  take(): Slot {
    return this.#freeCount > 0 ? this.#free[--this.#freeCount]! : this.#made++
  }

  release(slot: Slot): void {
    this.#free = withRoom(this.#free, this.#freeCount + 1)
    this.#free[this.#freeCount++] = slot
  }
}
