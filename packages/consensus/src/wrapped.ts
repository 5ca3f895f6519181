/**
 * The nested encoding in which PBFT and Raft write their records, and their encoding of numbers (protocol/encodings §4).
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { encodeInteger } from '@bcos-ts/protocol/internal'

export { safeInteger, unwrap } from '@bcos-ts/protocol/internal/quorum'

/** Encodes the low 32 bits of a number, because C++ nodes write 64-bit numbers through a 32-bit overload (protocol/encodings §4, item 2). */
export function encodeLow32(value: number): Uint8Array {
  return encodeInteger(value % 2 ** 32)
}

/** The encoding that the protocol pages call `W(…)`: a list with one byte string, which contains the items without a list around them. */
export function wrap(...items: readonly Uint8Array[]): Uint8Array {
  return concatBytes(...wrapped(...items))
}

/** Consecutive parts of an encoding. A large block in it is copied once at the end, not once for each list around it. */
export type Pieces = readonly Uint8Array[]

const STRING = 0x80
const LIST = 0xc0
const SHORT_MAX = 55

/** The RLP string of these bytes, in pieces. */
export function stringOf(...content: Pieces): Pieces {
  const [only] = content
  const isOwnEncoding = content.length === 1 && only?.length === 1 && (only[0] ?? 0) < STRING
  if (isOwnEncoding) return content
  return [headerOf(STRING, content), ...content]
}

/** The RLP list of these encoded items, in pieces. */
export function listOf(...items: Pieces): Pieces {
  return [headerOf(LIST, items), ...items]
}

/** The encoding of {@link wrap}, in pieces. */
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
