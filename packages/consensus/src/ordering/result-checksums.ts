/**
 * Checksums of the results of `deliver`, by which members compare them. They find accidents, and need not resist an attack: a member that
 * cheats can claim any checksum anyway.
 * @module
 */

/** The checksum of a result that is not compared, or that this member does not have. */
export const UNKNOWN = 0
/** A page has the checksums of this many positions, from a multiple of that number on. */
export const PAGE_SIZE = 1024
/** The pages that a member keeps: about a million checksums in 4 MiB. */
const PAGES_MAX = 1024

/** The limit of the work for one result. Each byte and character counts 1, and each value and key counts {@link ITEM_COST} more. */
const COST_MAX = 1 << 17
const ITEM_COST = 128
const DEPTH_MAX = 32

const Kind = {
  absent: 1,
  word: 2,
  text: 3,
  integer: 4,
  number: 5,
  bigint: 6,
  bytes: 7,
  array: 8,
  object: 9,
} as const

/** Adds a number to a checksum. Different numbers give different checksums. */
function mix(checksum: number, number: number): number {
  const product = Math.imul(checksum ^ number, 0x9e_37_79_b1)
  return ((product ^ (product >>> 15)) + 0x7f_4a_7c_15) | 0
}

/** Computes checksums of results. Forms that a `save` and a `load` may change count as equal, such as the order of an object's keys. */
class Checksummer {
  /** Objects with too many keys. Listing those takes long, and `deliver` may return its whole state each time. */
  readonly #largeObjects = new WeakSet<object>()
  /** The work that the current result may still cause. Below 0, that result is not compared. */
  #room = 0

  checksumOf(result: unknown): number {
    this.#room = COST_MAX
    try {
      const checksum = this.#ofValue(result, 0)
      return this.#room < 0 ? UNKNOWN : checksum || 1
    } catch {
      // A proxy in a result can throw.
      return UNKNOWN
    }
  }

  #ofValue(value: unknown, depth: number): number {
    if (typeof value === 'string') return this.#ofText(Kind.text, value)
    if (typeof value === 'bigint') return this.#ofText(Kind.bigint, value.toString(16))
    if (typeof value === 'number' && value !== (value | 0))
      return this.#ofText(Kind.number, String(value))
    if (typeof value === 'boolean' || value === null) return this.#ofText(Kind.word, String(value))
    this.#room -= ITEM_COST
    if (value === undefined) return mix(0, Kind.absent)
    if (typeof value === 'number') return mix(mix(0, Kind.integer), value)
    return typeof value === 'object' && depth < DEPTH_MAX
      ? this.#ofContainer(value, depth)
      : this.#giveUp()
  }

  #ofContainer(value: object, depth: number): number {
    if (value instanceof Uint8Array) return this.#ofBytes(value)
    const prototype: unknown = Object.getPrototypeOf(value)
    if (prototype === Array.prototype && Array.isArray(value)) return this.#ofArray(value, depth)
    const isPlain = prototype === Object.prototype || prototype === null
    return isPlain ? this.#ofObject(value, depth) : this.#giveUp()
  }

  #ofText(kind: number, text: string): number {
    if ((this.#room -= ITEM_COST + text.length) < 0) return UNKNOWN
    let checksum = mix(0, kind)
    for (let i = 0; i < text.length; i++) checksum = mix(checksum, text.charCodeAt(i))
    return checksum
  }

  #ofBytes(bytes: Uint8Array): number {
    const { length } = bytes
    if ((this.#room -= length) < 0) return UNKNOWN
    let [checksum, i] = [mix(mix(0, Kind.bytes), length), 0]
    for (; i + 4 <= length; i += 4) {
      const word = bytes[i]! | (bytes[i + 1]! << 8) | (bytes[i + 2]! << 16) | (bytes[i + 3]! << 24)
      checksum = mix(checksum, word)
    }
    for (; i < length; i++) checksum = mix(checksum, bytes[i]!)
    return checksum
  }

  #ofArray(items: readonly unknown[], depth: number): number {
    if (items.length * ITEM_COST > this.#room) return this.#giveUp()
    let checksum = mix(0, Kind.array)
    for (let i = 0; i < items.length && this.#room >= 0; i++)
      checksum = mix(checksum, this.#ofValue(items[i], depth + 1))
    return checksum
  }

  #ofObject(object: object, depth: number): number {
    if (this.#largeObjects.has(object)) return this.#giveUp()
    const keys = Object.keys(object)
    if (2 * keys.length * ITEM_COST > COST_MAX) {
      this.#largeObjects.add(object)
      return this.#giveUp()
    }
    let sum = 0
    for (const key of keys) {
      // A getter is code of the program, which could change the state.
      const property = Object.getOwnPropertyDescriptor(object, key)!
      if (!('value' in property) || this.#room < 0) return this.#giveUp()
      const { value } = property
      const checksum = mix(this.#ofText(Kind.text, key), mix(0, this.#ofValue(value, depth + 1)))
      if (value !== undefined) sum = (sum + checksum) | 0
    }
    return mix(mix(0, Kind.object), sum)
  }

  #giveUp(): number {
    this.#room = -1
    return UNKNOWN
  }
}

/** The first position after the page that contains this position. */
export const endOfPage = (position: number): number => position - (position % PAGE_SIZE) + PAGE_SIZE

/** The first position whose checksum a member keeps when it has delivered `count` values. */
export const firstKept = (count: number): number =>
  Math.max(0, endOfPage(count) - PAGES_MAX * PAGE_SIZE)

/** The checksums of the newest results of this member, by position. */
export class ResultChecksums {
  readonly #checksummer = new Checksummer()
  /** The pages by their ends, oldest first. */
  readonly #pages = new Map<number, Int32Array>()
  #newest = new Int32Array()
  #endOfNewest = 0

  /** Notes what `deliver` has returned. Positions must rise. */
  add(position: number, result: unknown): void {
    if (position >= this.#endOfNewest) {
      for (const end of this.#pages.keys()) {
        if (end > firstKept(position)) break
        this.#pages.delete(end)
      }
      this.#endOfNewest = endOfPage(position)
      this.#newest = new Int32Array(PAGE_SIZE)
      this.#pages.set(this.#endOfNewest, this.#newest)
    }
    this.#newest[position % PAGE_SIZE] = this.#checksummer.checksumOf(result)
  }

  /** The checksums from `start` up to `end` or the end of that page, or none if this member lacks the page. */
  range(start: number, end: number): Int32Array {
    const offset = start % PAGE_SIZE
    const page = this.#pages.get(endOfPage(start))
    return page?.subarray(offset, offset + end - start) ?? new Int32Array()
  }

  /** One checksum for those of {@link range}. It is {@link UNKNOWN} if all of them are. */
  summary(start: number, end: number): number {
    const checksums = this.range(start, end)
    let [summary, known] = [0, UNKNOWN]
    for (let i = 0; i < checksums.length; i++) {
      summary = mix(summary, checksums[i]!)
      known |= checksums[i]!
    }
    return known === UNKNOWN ? UNKNOWN : summary || 1
  }
}
