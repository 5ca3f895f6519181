/**
 * Reads numbers from rows and arguments in the three ways of C++ nodes.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'

/** A number of limited size, with optional sign and leading zeros; `undefined` for other text (protocol/system-contracts §1). */
export function parseSigned(text: ByteText, bits: 32 | 64): bigint | undefined {
  if (!/^[+-]?[0-9]+$/.test(text)) return undefined
  const digits = text.replace(/^[+-]?0*/, '')
  if (digits.length > bits) return undefined
  const value = text.startsWith('-') ? -BigInt(digits) : BigInt(digits)
  return BigInt.asIntN(bits, value) === value ? value : undefined
}

/**
 * A 256-bit number as a C++ stream reads it: accepts the sign `-` but not `+`, and octal digits after a leading zero
 * (protocol/tables §3, correction b). `undefined` for other text, including the empty one.
 */
export function parseWide(text: ByteText): bigint | undefined {
  return /^[+\-0-9]+$/.test(text) ? parseAssigned(text) : undefined
}

/** Matches the numbers that nodes wrote, which are short and take a fast path. */
const ORDINARY = /^[1-9][0-9]{0,70}$/

/**
 * A 256-bit number as C++ nodes assign it from text: the same as {@link parseWide}, with hexadecimal digits after `0x`,
 * and 0 for empty text. Ignores bytes after a NUL. Modulo 2^256.
 */
export function parseAssigned(text: ByteText): bigint | undefined {
  const small = smallNumber(text)
  if (small > 0) return BigInt(small)
  if (ORDINARY.test(text)) return BigInt(text)
  const [whole = ''] = text.split('\0', 1)
  const isNegative = whole.startsWith('-')
  const magnitude = parseMagnitude(isNegative ? whole.slice(1) : whole)
  if (magnitude === undefined) return undefined
  return BigInt.asUintN(256, isNegative ? -magnitude : magnitude)
}

/** The value of a text of up to 15 digits without a leading zero, which is exact as a number; otherwise 0. */
function smallNumber(text: ByteText): number {
  if (text.length > 15) return 0
  let value = 0
  for (let i = 0; i < text.length; i++) {
    const digit = text.charCodeAt(i) - 48
    value = 10 * value + digit
    if (digit < 0 || digit > 9 || value === 0) return 0
  }
  return value
}

/** The last 256 digits of a number. In an even base, earlier digits add multiples of 2^256. BigInt would need seconds for millions of them. */
const lastDigits = (digits: string): string => digits.slice(-256)

function parseMagnitude(digits: string): bigint | undefined {
  if (digits === '') return 0n
  if (/^0[xX][0-9a-fA-F]*$/.test(digits)) return BigInt(`0x0${lastDigits(digits.slice(2))}`)
  if (/^0[0-7]*$/.test(digits)) return BigInt(`0o0${lastDigits(digits)}`)
  return /^[1-9][0-9]*$/.test(digits) ? BigInt(lastDigits(digits)) : undefined
}
