/**
 * Search keys: numbers of 38 bits that stand for addresses, words and texts. Equal values have equal keys, and the keys of
 * integers below 2^128 have their order. Different values can share a key, so every record that is found is checked.
 * @module
 */
import { bigIntToBytes, fromUtf8, utf8 } from '@bcos-ts/common/internal'

const ORDERED_BYTES = 16
const WORD_BYTES = 32
const LOW = 2 ** 32
const FNV_START = 0x811c9dc5
const FNV_PRIME = 0x01000193

/** Stands for values that have no key of their own. */
export const ANY_KEY: number = 2 ** 38 - 1

/** Keys of one field of a record. Both ends are included. */
export interface KeyRange {
  readonly field: number
  readonly min: number
  readonly max: number
}

/** Holds if a record has a key in any of the ranges. */
export type KeyCondition = readonly KeyRange[]

/** Selects the records that meet all conditions of any alternative. `[[]]` selects all records. */
export type Plan = readonly (readonly KeyCondition[])[]

/** The length without leading zeros, then the first four bytes; for long values a hash in their place. */
export function keyOf(bytes: Uint8Array, from = 0, end: number = bytes.length): number {
  let start = from
  while (start < end && bytes[start] === 0) start++
  const length = end - start
  let low = 0
  if (length <= ORDERED_BYTES) {
    for (let at = start; at < start + 4; at++) low = (low << 8) | (at < end ? bytes[at]! : 0)
  } else {
    low = FNV_START
    for (let at = start; at < end; at++) low = Math.imul(low ^ bytes[at]!, FNV_PRIME)
  }
  return Math.min(length, WORD_BYTES) * LOW + (low >>> 0)
}

const SPACE = 0x20
const shortText = new Uint8Array(128)

/** The key of its UTF-8 bytes, with spaces up to the length of a hashed value. */
export function keyOfText(text: string): number {
  const length = Math.max(text.length, ORDERED_BYTES + 1)
  for (let at = 0; at < length; at++) {
    const code = at < text.length ? text.charCodeAt(at) : SPACE
    if (code > 0x7f || at === shortText.length) return keyOf(utf8(text.padEnd(length)))
    shortText[at] = code
  }
  return keyOf(shortText, 0, length)
}

/** {@link keyOfText} of the text that these bytes show. */
export function keyOfUtf8(bytes: Uint8Array, from: number, to: number): number {
  const length = Math.max(to - from, ORDERED_BYTES + 1)
  for (let at = 0; at < length; at++) {
    const code = from + at < to ? bytes[from + at]! : SPACE
    if (code > 0x7f || at === shortText.length) return keyOfText(fromUtf8(bytes.subarray(from, to)))
    shortText[at] = code
  }
  return keyOf(shortText, 0, length)
}

export const exactly = (field: number, key: number): KeyRange => ({ field, min: key, max: key })

/** The keys of the unsigned words from `min` to `max`. */
export function between(field: number, min: bigint, max: bigint): KeyRange {
  const [first, last] = [min, max].map((value) => keyOf(bigIntToBytes(value, WORD_BYTES)))
  const isHashed = (key: number): boolean => key >= (ORDERED_BYTES + 1) * LOW
  return {
    field,
    min: isHashed(first!) ? first! - (first! % LOW) : first!,
    max: isHashed(last!) ? last! - (last! % LOW) + LOW - 1 : last!,
  }
}
