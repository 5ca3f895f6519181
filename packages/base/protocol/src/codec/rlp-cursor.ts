import { InvalidRlpError } from '../errors.ts'

export const STRING_OFFSET = 0x80
export const LIST_OFFSET = 0xc0
export const SHORT_MAX = 55
const LENGTH_BYTES_MAX = 6
/** What remains of a first byte without either offset. */
const LENGTH_BITS = 0x3f

/**
 * Iterates over adjacent RLP items without allocating an object for each. After `next`, `[start, end)` is the complete
 * item and `[payload, end)` its content.
 */
export class RlpCursor {
  bytes: Uint8Array = new Uint8Array(0)
  limit = 0
  start = 0
  payload = 0
  end = 0
  isList = false

  /** Starts before the item at `at`. Items must end at or before `limit`. */
  enter(bytes: Uint8Array, at: number, limit: number): void {
    this.bytes = bytes
    this.limit = limit
    this.end = at
  }

  get isAtEnd(): boolean {
    return this.end >= this.limit
  }

  /** Moves to the next item. Throws `PROTOCOL_INVALID_RLP` for non-canonical or incomplete encoding. */
  next(): void {
    const { bytes, limit, end: at } = this
    const first = bytes[at]
    if (first === undefined || at >= limit) throw new InvalidRlpError('an item is missing', at)
    let payload = at + 1
    let length = 1
    const isList = first >= LIST_OFFSET
    if (first < STRING_OFFSET) {
      payload = at
    } else {
      length = first - (isList ? LIST_OFFSET : STRING_OFFSET)
      if (length > SHORT_MAX) {
        const size = length - SHORT_MAX
        length = longLength(bytes, payload, size)
        payload += size
      }
    }
    const end = payload + length
    if (end > limit) throw new InvalidRlpError('the item is truncated', at)
    if (!isList && length === 1 && payload > at && (bytes[payload] ?? 0) < STRING_OFFSET) {
      throw new InvalidRlpError('a single byte with a needless prefix', at)
    }
    this.start = at
    this.payload = payload
    this.end = end
    this.isList = isList
  }

  /** Enters the current item, which is a list. */
  descend(): void {
    if (!this.isList) throw new InvalidRlpError('expected a list, found bytes', this.start)
    this.enter(this.bytes, this.payload, this.end)
  }
}

function longLength(bytes: Uint8Array, at: number, size: number): number {
  if (at + size > bytes.length) throw new InvalidRlpError('the length is truncated', at)
  if (bytes[at] === 0) throw new InvalidRlpError('a length begins with a zero byte', at)
  if (size > LENGTH_BYTES_MAX) throw new InvalidRlpError('the length is too large', at)
  let length = 0
  for (let i = 0; i < size; i++) length = length * 256 + (bytes[at + i] ?? 0)
  if (length <= SHORT_MAX) throw new InvalidRlpError('a short item in long form', at)
  return length
}

/** Where the content of the item at `at` begins. Like {@link endOfItem}, it checks nothing. */
export function payloadOfItem(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!
  if (first < STRING_OFFSET) return at
  const length = first & LENGTH_BITS
  return length <= SHORT_MAX ? at + 1 : at + 1 + length - SHORT_MAX
}

/** The position after the item at `at`, in bytes that are known to be valid. */
export function endOfItem(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!
  if (first < STRING_OFFSET) return at + 1
  const length = first & LENGTH_BITS
  if (length <= SHORT_MAX) return at + 1 + length
  const payload = at + 1 + length - SHORT_MAX
  return payload + numberIn(bytes, at + 1, payload)
}

/** The big-endian integer in `[start, end)`. It is inexact above 2^53. */
export function numberIn(bytes: Uint8Array, start: number, end: number): number {
  let value = 0
  for (let at = start; at < end; at++) value = value * 256 + bytes[at]!
  return value
}
