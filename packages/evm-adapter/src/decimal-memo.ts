import type { ByteText } from '@bcos-ts/common'

/** Maximum number of entries, a power of two: a megabyte per direction. */
const PAIRS = 4096
/** Smaller numbers are faster to convert than to look up. */
const SMALL = BigInt(Number.MAX_SAFE_INTEGER)
const SMALL_DIGITS = 15
const MIX_BITS = 32
/** Copying them is much faster than `Array.from`. */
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
  #young = new Map<ByteText, bigint>()
  #old: ReadonlyMap<ByteText, bigint> = new Map()

  text(value: bigint): ByteText {
    if (value <= SMALL) return String(Number(value))
    const place = placeOf(value)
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

/** Uses bits of the lowest, a middle and the highest word. Numbers that differ only elsewhere collide. */
function placeOf(value: bigint): number {
  const low = Number(BigInt.asUintN(MIX_BITS, value))
  const middle = Number(BigInt.asUintN(MIX_BITS, value >> 96n))
  const high = Number(BigInt.asUintN(MIX_BITS, value >> 224n))
  const mixed = Math.imul(low ^ Math.imul(middle ^ (high >>> 7), 0x9e37_79b1) ^ high, 0x85eb_ca6b)
  return (mixed >>> 15) & (PAIRS - 1)
}
