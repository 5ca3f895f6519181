/** The largest radix of the sort by ids. A sort by comparisons would take as long as the hash of the rows. */
const RADIX_MAX = 512

/** Puts pieces of bytes one after the other, in ascending order of their ids. */
export class Layout {
  /** The total length of all pieces. */
  length = 0
  readonly #ids: Float64Array
  readonly #lengths: Int32Array
  /** The radix of the sort, which follows the number of pieces because most tables have few changes. */
  readonly #radix: number
  #count = 0
  #least = Infinity
  #most = 0

  constructor(count: number) {
    this.#radix = Math.min(RADIX_MAX, 4 << (32 - Math.clz32(count)))
    this.#ids = new Float64Array(count)
    this.#lengths = new Int32Array(count)
  }

  add(id: number, length: number): void {
    this.#ids[this.#count] = id
    this.#lengths[this.#count++] = length
    this.#least = Math.min(this.#least, id)
    this.#most = Math.max(this.#most, id)
    this.length += length
  }

  /** Where each piece starts, in the order of their addition. */
  offsets(): Int32Array {
    let order = new Int32Array(this.#count)
    let spare = new Int32Array(this.#count)
    for (let i = 0; i < order.length; i++) order[i] = i
    for (let unit = 1; unit <= this.#most - this.#least; unit *= this.#radix) {
      this.#sortByDigit(order, spare, 1 / unit)
      ;[order, spare] = [spare, order]
    }
    for (let i = 0, at = 0; i < order.length; i++) {
      spare[order[i]!] = at
      at += this.#lengths[order[i]!]!
    }
    return spare
  }

  #sortByDigit(from: Int32Array, into: Int32Array, scale: number): void {
    starts.fill(0, 0, this.#radix + 1)
    for (let i = 0; i < from.length; i++) starts[this.#digit(i, scale) + 1]! += 1
    for (let digit = 1; digit < this.#radix; digit++) starts[digit]! += starts[digit - 1]!
    for (let i = 0; i < from.length; i++) into[starts[this.#digit(from[i]!, scale)]!++] = from[i]!
  }

  #digit(index: number, scale: number): number {
    return ((this.#ids[index]! - this.#least) * scale) & (this.#radix - 1)
  }
}

const starts = new Int32Array(RADIX_MAX + 1)
