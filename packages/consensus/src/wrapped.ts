/**
 * The nested encoding in which PBFT and Raft write their records, and their encoding of numbers (protocol/encodings §4).
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { decodeList, decodeSequence, encodeInteger, type RlpList } from '@bcos-ts/protocol'

/** C++ nodes write 64-bit numbers through a 32-bit overload (protocol/encodings §4, item 2). */
export function encodeLow32(value: number): Uint8Array {
  return encodeInteger(value % 2 ** 32)
}

/** `W(…)`: a list with one byte string, which contains the items without a list around them. */
export function wrap(...items: readonly Uint8Array[]): Uint8Array {
  return concatBytes(...wrapped(...items))
}

/** Consecutive parts of an encoding. A large block in it is copied once at the end, not once for each list around it. */
export type Pieces = readonly Uint8Array[]

const STRING = 0x80
const LIST = 0xc0
const SHORT_MAX = 55

/** A byte string. */
export function stringOf(...content: Pieces): Pieces {
  const [only] = content
  const isOwnEncoding = content.length === 1 && only?.length === 1 && (only[0] ?? 0) < STRING
  if (isOwnEncoding) return content
  return [headerOf(STRING, content), ...content]
}

/** A list of encoded items. */
export function listOf(...items: Pieces): Pieces {
  return [headerOf(LIST, items), ...items]
}

/** The same as {@link wrap}. */
export function wrapped(...items: Pieces): Pieces {
  return listOf(...stringOf(...items))
}

function headerOf(offset: number, pieces: Pieces): Uint8Array {
  const length = pieces.reduce((sum, piece) => sum + piece.length, 0)
  if (length <= SHORT_MAX) return Uint8Array.of(offset + length)
  const digits: number[] = []
  for (let rest = length; rest > 0; rest = Math.floor(rest / 256)) digits.unshift(rest % 256)
  return Uint8Array.of(offset + SHORT_MAX + digits.length, ...digits)
}

/** With `itemsMax`, further items are refused, and so is anything beside the byte string. */
export function unwrap(bytes: Uint8Array, itemsMax?: number): RlpList {
  return decodeSequence(decodeList(bytes, itemsMax && 1).bytes(0), itemsMax)
}

/**
 * Up to 8 bytes in the encoding, but not more than a double represents exactly. Throws RangeError for larger numbers
 * and for other input.
 */
export function safeInteger(list: RlpList, index: number): number {
  const value = list.bigint(index, 8)
  if (value > BigInt(Number.MAX_SAFE_INTEGER)) throw new RangeError('a number above 2^53')
  return Number(value)
}
