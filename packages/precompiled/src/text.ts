/**
 * Text operations of C++ nodes: on bytes, in the C locale. JavaScript's string methods use Unicode and would change
 * bytes above 0x7f.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { type Address, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'

export function lowerCase(text: ByteText): ByteText {
  return text.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
}

/** Removes blanks, tabs and line breaks at both ends. */
export function trim(text: ByteText): ByteText {
  return text.replace(/^[ \t-\r]+/, '').replace(/[ \t-\r]+$/, '')
}

const HEX = /^(?:0x)?[0-9a-fA-F]*$/

/**
 * The address in hexadecimal text of either case, with or without `0x`. Another number of digits gives the zero
 * address; `undefined` for other characters (protocol/tables §3).
 */
export function parseAddress(text: ByteText): Address | undefined {
  if (!HEX.test(text)) return undefined
  const digits = text.startsWith('0x') ? text.slice(2) : text
  return digits.length === ZERO_ADDRESS.length ? digits.toLowerCase() : ZERO_ADDRESS
}
