/**
 * Finds conflicts between the shares of a block. A cell is known by a hash of 64 bits. Two cells with the same hash look
 * like a conflict, which costs only time.
 * @module
 */
import { mix } from '../cache/cell-record.ts'
import { Use } from './cell.ts'

/** For each cell: two halves of its hash, the bits of its use, and its user. */
const WIDTH = 4
/** Enough to find the functions that cause them. */
const CONFLICTS_MAX = 64

/** The cells that one share has used. */
export class Footprint {
  readonly #numbers: Int32Array
  readonly #seed: number
  #at = 0
  #low = 0
  #high = 0

  constructor(cellsMax: number, seed: number) {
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

interface User {
  readonly share: number
  readonly position: number
}

/** Shares may have a cell in common when all only read it, or all only add to it. */
export function conflictsOf(footprints: readonly Int32Array[]): User[][] {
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

/** Enters a cell into the index, unless it is there. */
function firstUse(all: Int32Array, index: Int32Array, at: number): number {
  const mask = index.length - 1
  for (let slot = all[at]! & mask; ; slot = (slot + 1) & mask) {
    const known = (index[slot] ||= at)
    if (all[known] === all[at] && all[known + 1] === all[at + 1]) return known
  }
}
