/**
 * Finds conflicts between the batches of transactions that lanes have executed on their own copies of the tables. The
 * *footprint* of a batch lists every cell that it has used. A cell is one key of one table.
 *
 * Invariants:
 * - A real conflict is never missed. A cell is known by a hash of 64 bits, so two cells can look like one. That reports a
 *   conflict which does not exist, and costs only a serial execution.
 * - All footprints of a block use the same random seed, so that a sender cannot choose keys whose hashes collide.
 * @module
 */
import { assert } from '@bcos-ts/common'
import { mix } from '../cache/cell-record.ts'
import { Use } from './cell.ts'

/** The numbers per cell in a footprint: the two halves of its hash, the bits of its use, and the position of a transaction that used it. */
const WIDTH = 4
/** Number of conflicts after which the search ends. It is enough to find the contract functions that cause them. */
const CONFLICTS_MAX = 64

/** The cells that one batch has used. */
export class Footprint {
  readonly #numbers: Int32Array
  readonly #seed: number
  #at = 0
  /** The hash of the name of the current table, which starts the hash of each of its cells. */
  #low = 0
  #high = 0

  constructor(cellsMax: number, seed: number) {
    // One more entry than cells is needed, because `table` hashes its name in the next free entry.
    this.#numbers = new Int32Array(WIDTH * (cellsMax + 1))
    this.#seed = seed
  }

  /** Sets the table of the next cells. */
  table(name: string): void {
    this.#hash(name, this.#seed, ~this.#seed)
    this.#low = this.#numbers[this.#at]!
    this.#high = this.#numbers[this.#at + 1]!
  }

  add(key: string, use: number, user: number): void {
    this.#hash(key, this.#low, this.#high)
    this.#numbers[this.#at + 2] = use
    this.#numbers[this.#at + 3] = user
    this.#at += WIDTH
  }

  finish(): Int32Array {
    assert(this.#at < this.#numbers.length, 'a footprint has room for all cells of its batch')
    return this.#numbers.subarray(0, this.#at)
  }

  #hash(text: string, firstLow: number, firstHigh: number): void {
    let low = mix(firstLow, text.length)
    let high = firstHigh
    for (let i = 0, word = 0; i < text.length; i++) {
      word = (word << 8) | text.charCodeAt(i)
      if ((i & 3) < 3 && i < text.length - 1) continue
      low = mix(low, word)
      high = mix(high, word)
    }
    this.#numbers[this.#at] = mix(low, this.#seed)
    this.#numbers[this.#at + 1] = high
  }
}

/** A transaction that has used a cell. */
interface User {
  /** The index of the transaction's batch. The port `TrackedTables` calls a batch a share. */
  readonly share: number
  readonly position: number
}

/**
 * Returns pairs of transactions whose uses of one cell conflict. Batches may have a cell in common if all only read it, or
 * if all only add to it. A cell that is added to and also used in another way is a conflict even within one batch, because
 * the additions are applied after all batches.
 */
export function conflictsOf(footprints: readonly Int32Array[]): User[][] {
  // The first entry of `all` stays empty, so that 0 in the index can mean a free slot.
  const all = new Int32Array(footprints.reduce((sum, { length }) => sum + length, WIDTH))
  let end = WIDTH
  const ends = footprints.map((one) => (all.set(one, end), (end += one.length)))
  const userAt = (at: number): User => ({
    share: ends.findIndex((one) => at < one),
    position: all[at + 3]!,
  })
  const index = new Int32Array(2 ** Math.ceil(Math.log2((2 * end) / WIDTH)))
  const conflicts: User[][] = []
  for (let at = WIDTH; at < end && conflicts.length < CONFLICTS_MAX; at += WIDTH) {
    const first = firstUse(all, index, at)
    const use = all[first + 2]! | all[at + 2]!
    const isAlone = first === at && (use & Use.summed) === 0
    if (!isAlone && use !== Use.read && use !== Use.summed)
      conflicts.push([userAt(first), userAt(at)])
  }
  return conflicts
}

/** Returns the position of the first entry with the same hash as the entry `at`. A new hash is added to the index. */
function firstUse(all: Int32Array, index: Int32Array, at: number): number {
  const mask = index.length - 1
  for (let slot = all[at]! & mask; ; slot = (slot + 1) & mask) {
    const known = (index[slot] ||= at)
    if (all[known] === all[at] && all[known + 1] === all[at + 1]) return known
  }
}
