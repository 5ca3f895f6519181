import type { ByteText } from '@bcos-ts/common'

/** Maximum number of entries, a prime: a megabyte per direction. */
const PAIRS = 4093
/** The limit below which numbers are not cached, because they are faster to convert than to look up. */
const SMALL = BigInt(Number.MAX_SAFE_INTEGER)
const SMALL_DIGITS = 15
const PLACES = BigInt(PAIRS)
/** A template for the arrays of the memo. Copying it is much faster than `Array.from`. */
const ZEROS: readonly bigint[] = Array.from<bigint>({ length: PAIRS }).fill(0n)
const ZERO_TEXTS: readonly ByteText[] = Array.from<ByteText>({ length: PAIRS }).fill('0')

/**
 * Caches conversions between numbers and decimal text, the form of slots and values in tables. A conversion of 256 bits
 * takes longer than most instructions, and contracts use the same slots and values repeatedly.
 *
 * The numbers are not keys of a `Map`, because engines hash a bigint by its lowest 64 bits only. Short strings in
 * storage share those bits, so every lookup would scan all of them. This cache has one place per hash and keeps the
 * latest entry.
 */
export class DecimalMemo {
  readonly #values: bigint[] = ZEROS.slice()
  readonly #texts: ByteText[] = ZERO_TEXTS.slice()
  /** The index in the memo of the last converted number. It is tried first, because a write usually follows a read of the same slot. */
  #last = 0
  #young = new Map<ByteText, bigint>()
  #old: ReadonlyMap<ByteText, bigint> = new Map()

  text(value: bigint): ByteText {
    if (value <= SMALL) return String(Number(value))
    if (this.#values[this.#last] !== value) this.#last = Number(value % PLACES)
    const place = this.#last
    if (this.#values[place] === value) return this.#texts[place] ?? ''
    const text = String(value)
    this.#values[place] = value
    this.#texts[place] = text
    return text
  }

  value(text: ByteText): bigint {
    if (text.length <= SMALL_DIGITS) return BigInt(text)
    const known = this.#young.get(text)
    if (known !== undefined) return known
    const value = this.#old.get(text) ?? BigInt(text)
    // When the young generation is full, it becomes the old one. Entries of the old one that were not requested are
    // dropped.
    if (this.#young.size >= PAIRS) {
      this.#old = this.#young
      this.#young = new Map()
    }
    this.#young.set(text, value)
    return value
  }
}
