/**
 * Arithmetic on 256-bit words. Most words in real contracts are small, such as offsets, lengths and flags. A small word
 * is a number, which needs no allocation.
 * @module
 */

/**
 * A value from 0 to 2^256 - 1 in canonical form: a number up to {@link SAFE}, otherwise a bigint. Two words are
 * therefore equal exactly when they are `===`.
 */
export type Word = number | bigint

/** The largest word that is a number: 2^53 - 1. */
export const SAFE: number = Number.MAX_SAFE_INTEGER

const SAFE_BIG = BigInt(SAFE)
const MODULUS = 2n ** 256n
const MASK = MODULUS - 1n
const SIGN = 2n ** 255n
const BITS_OF_NUMBER = 53
const LIMB = 2 ** 32
const INT31 = 0x7fff_ffff

/**
 * The bigints from 0 to 256. This table, the two after it and `CONVERTER` are several times faster than the functions `BigInt`, `Number`
 * and `BigInt.asUintN`, which call into the engine's native code.
 */
const SMALL = Array.from({ length: 257 }, (_, value) => BigInt(value))
const LOW_MASKS = SMALL.map((bits) => (1n << bits) - 1n)
const POWERS_OF_2 = SMALL.map((bits) => Number(1n << bits))
const CONVERTER = new DataView(new ArrayBuffer(8))

/** Converts a value below 2^256 to canonical form. */
export function toWord(value: bigint): Word {
  return value <= SAFE_BIG ? lowBits(value) : value
}

/** Any value modulo 2^256. */
function wrapWord(value: bigint): Word {
  return toWord(value >= 0n && value < MODULUS ? value : value & MASK)
}

export function fromWord(word: Word): bigint {
  if (typeof word !== 'number') return word
  if (word < SMALL.length) return SMALL[word]!
  CONVERTER.setUint32(0, word / LIMB)
  CONVERTER.setUint32(4, word)
  return CONVERTER.getBigUint64(0)
}

/** The low 53 bits of a word. */
function lowBits(word: Word): number {
  if (typeof word === 'number') return word
  CONVERTER.setBigUint64(0, word)
  const high = CONVERTER.getUint32(0) & 0x1f_ffff
  const low = CONVERTER.getUint32(4)
  return high === 0 ? low : high * LIMB + low
}

/** The low 32 bits. */
export function lowInt32(word: Word): number {
  return lowBits(word) >>> 0
}

const isNegative = (word: Word): word is bigint => typeof word !== 'number' && word >= SIGN

function signed(word: Word): bigint {
  return isNegative(word) ? word - MODULUS : fromWord(word)
}

export function add(a: Word, b: Word): Word {
  if (typeof a === 'number' && typeof b === 'number') {
    const small = a + b
    if (small <= SAFE) return small
  }
  // This sum is above `SAFE`, so it is a word unless it overflows.
  const sum = fromWord(a) + fromWord(b)
  return sum < MODULUS ? sum : toWord(sum - MODULUS)
}

export function sub(a: Word, b: Word): Word {
  if (typeof a === 'number' && typeof b === 'number')
    return a >= b ? a - b : MODULUS - fromWord(b - a)
  const difference = fromWord(a) - fromWord(b)
  return toWord(difference < 0n ? difference + MODULUS : difference)
}

export function mul(a: Word, b: Word): Word {
  if (typeof a === 'number' && typeof b === 'number') {
    const product = a * b
    if (product <= SAFE) return product
  }
  return wrapWord(fromWord(a) * fromWord(b))
}

export function div(a: Word, b: Word): Word {
  if (b === 0) return 0
  // A quotient of doubles may be rounded up to the next integer. This division is exact.
  if (typeof a === 'number' && typeof b === 'number') return (a - (a % b)) / b
  return toWord(fromWord(a) / fromWord(b))
}

export function sdiv(a: Word, b: Word): Word {
  if (typeof a === 'number' && typeof b === 'number') return div(a, b)
  return b === 0 ? 0 : wrapWord(signed(a) / signed(b))
}

export function mod(a: Word, b: Word): Word {
  if (b === 0) return 0
  if (typeof a === 'number' && typeof b === 'number') return a % b
  return toWord(fromWord(a) % fromWord(b))
}

export function smod(a: Word, b: Word): Word {
  if (typeof a === 'number' && typeof b === 'number') return mod(a, b)
  return b === 0 ? 0 : wrapWord(signed(a) % signed(b))
}

export function addmod(a: Word, b: Word, n: Word): Word {
  return n === 0 ? 0 : toWord((fromWord(a) + fromWord(b)) % fromWord(n))
}

export function mulmod(a: Word, b: Word, n: Word): Word {
  return n === 0 ? 0 : toWord((fromWord(a) * fromWord(b)) % fromWord(n))
}

/** The powers of 256, from which Solidity builds masks for strings and packed fields. */
const POWERS_OF_256 = Array.from({ length: 32 }, (_, i) => toWord(1n << BigInt(8 * i)))

const truncated = (value: bigint): bigint => BigInt.asUintN(256, value)

/** A power with a long exponent. Takes four bits of the exponent at a time, which saves a third of the multiplications. */
export function longPower(
  base: bigint,
  exponent: bigint,
  reduce: (value: bigint) => bigint,
): bigint {
  const powers = [reduce(1n), reduce(base)]
  for (let i = 2; i < 16; i++) powers.push(reduce(powers[i - 1]! * powers[1]!))
  let result = powers[0]!
  for (const digit of exponent.toString(16)) {
    for (let bit = 0; bit < 4; bit++) result = reduce(result * result)
    result = reduce(result * powers[Number.parseInt(digit, 16)]!)
  }
  return result
}

/** `base` to the power of `exponent`, modulo 2^256, by square and multiply. */
export function exp(base: Word, exponent: Word): Word {
  if (base === 2) return shl(exponent, 1)
  if (base === 256) return POWERS_OF_256[Number(exponent)] ?? 0
  if (typeof exponent === 'bigint') return toWord(longPower(fromWord(base), exponent, truncated))
  let result = 1n
  let square = fromWord(base)
  for (let rest = fromWord(exponent); rest > 0n; rest >>= 1n) {
    if ((rest & 1n) === 1n) result = BigInt.asUintN(256, result * square)
    square = BigInt.asUintN(256, square * square)
  }
  return toWord(result)
}

/** Number of bytes without leading zeros. */
export function significantBytes(word: Word): number {
  if (word < 256) return word === 0 ? 0 : 1
  return Math.ceil(word.toString(16).length / 2)
}

/** Extends the sign of byte `size`, counted from the lowest. */
export function signextend(size: Word, x: Word): Word {
  if (typeof size !== 'number' || size >= 31) return x
  const bits = 8 * (size + 1)
  if (typeof x === 'number' && x < POWERS_OF_2[bits - 1]!) return x
  return wrapWord(BigInt.asIntN(bits, fromWord(x)))
}

export function lt(a: Word, b: Word): boolean {
  return a < b
}

export function gt(a: Word, b: Word): boolean {
  return a > b
}

export function slt(a: Word, b: Word): boolean {
  return isNegative(a) === isNegative(b) ? a < b : isNegative(a)
}

export function sgt(a: Word, b: Word): boolean {
  return slt(b, a)
}

export function eq(a: Word, b: Word): boolean {
  return a === b
}

export function iszero(a: Word): boolean {
  return a === 0
}

export function and(a: Word, b: Word): Word {
  if (typeof a === 'number' || typeof b === 'number') {
    const x = lowBits(a)
    const y = lowBits(b)
    if (x <= INT31 || y <= INT31) return x & y
    return (Math.floor(x / LIMB) & Math.floor(y / LIMB)) * LIMB + ((x & y) >>> 0)
  }
  return toWord(a & b)
}

export function or(a: Word, b: Word): Word {
  if (typeof a === 'number' && typeof b === 'number') {
    return (Math.floor(a / LIMB) | Math.floor(b / LIMB)) * LIMB + ((a | b) >>> 0)
  }
  return fromWord(a) | fromWord(b)
}

export function xor(a: Word, b: Word): Word {
  if (typeof a === 'number' && typeof b === 'number') {
    return (Math.floor(a / LIMB) ^ Math.floor(b / LIMB)) * LIMB + ((a ^ b) >>> 0)
  }
  return toWord(fromWord(a) ^ fromWord(b))
}

/** The lowest `bits` bits. */
export function truncate(bits: number, a: Word): Word {
  if (typeof a === 'number') return bits >= BITS_OF_NUMBER ? a : a % POWERS_OF_2[bits]!
  const mask = LOW_MASKS[bits]!
  return a <= mask ? a : toWord(a & mask)
}

export function not(a: Word): Word {
  return toWord(MASK ^ fromWord(a))
}

/** Byte `n` of a word, 0 being the highest. */
export function byte(n: Word, x: Word): Word {
  if (n > 31) return 0
  return Number((fromWord(x) >> BigInt(8 * (31 - Number(n)))) & 0xffn)
}

export function shl(n: Word, x: Word): Word {
  if (typeof n !== 'number' || n >= 256) return 0
  if (typeof x === 'number' && n < BITS_OF_NUMBER) {
    const product = x * POWERS_OF_2[n]!
    if (product <= SAFE) return product
  }
  return wrapWord(fromWord(x) << fromWord(n))
}

export function shr(n: Word, x: Word): Word {
  if (typeof n !== 'number' || n >= 256) return 0
  if (typeof x === 'number') return Math.floor(x / POWERS_OF_2[n]!)
  return toWord(x >> fromWord(n))
}

export function sar(n: Word, x: Word): Word {
  if (typeof x === 'number') return shr(n, x)
  return wrapWord(signed(x) >> (n >= 256 ? 255n : fromWord(n)))
}

/** The number of leading zero bits. */
export function clz(x: Word): Word {
  if (x === 0) return 256
  const digits = x.toString(16)
  return 256 - 4 * digits.length + Math.clz32(Number.parseInt(digits.charAt(0), 16)) - 28
}

/** The word of 32 bytes at `at`. */
export function loadWord(view: DataView, at: number): Word {
  const high =
    view.getInt32(at) |
    view.getInt32(at + 4) |
    view.getInt32(at + 8) |
    view.getInt32(at + 12) |
    view.getInt32(at + 16) |
    view.getInt32(at + 20)
  if (high === 0) {
    const middle = view.getUint32(at + 24)
    if (middle < 2 ** 21) return middle * LIMB + view.getUint32(at + 28)
  }
  return loadBigWord(view, at)
}

function loadBigWord(view: DataView, at: number): bigint {
  const low = (view.getBigUint64(at + 16) << 64n) | view.getBigUint64(at + 24)
  const middle = view.getBigUint64(at + 8)
  const top = view.getBigUint64(at)
  if (top !== 0n) return (((top << 64n) | middle) << 128n) | low
  return middle === 0n ? low : (middle << 128n) | low
}

export function storeWord(view: DataView, at: number, word: Word): void {
  if (typeof word === 'number') {
    // Each `setFloat64` of 0 writes eight bytes of zeros.
    view.setFloat64(at, 0)
    view.setFloat64(at + 8, 0)
    view.setFloat64(at + 16, 0)
    view.setUint32(at + 24, Math.floor(word / LIMB))
    view.setUint32(at + 28, word)
    return
  }
  // A DataView stores the low 64 bits of a bigint.
  view.setBigUint64(at + 24, word)
  view.setBigUint64(at + 16, word >> 64n)
  view.setBigUint64(at + 8, word >> 128n)
  view.setBigUint64(at, word >> 192n)
}

/** Shared buffer to convert words from and to bytes. A view per string would cost more than the word. */
const TRANSIT = new Uint8Array(32)
const TRANSIT_VIEW = new DataView(TRANSIT.buffer)

/** The word of 32 bytes at `from`, with zeros after the end. */
export function wordOfBytes(bytes: Uint8Array, from: number): Word {
  for (let i = 0; i < 32; i++) TRANSIT[i] = bytes[from + i] ?? 0
  return loadWord(TRANSIT_VIEW, 0)
}

/** The 32 bytes of a word. */
export function bytesOfWord(word: Word): Uint8Array {
  storeWord(TRANSIT_VIEW, 0, word)
  return TRANSIT.slice()
}
