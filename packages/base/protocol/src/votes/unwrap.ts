/**
 * Reads the nested encoding in which PBFT and Raft write their records (protocol/encodings §4).
 * @module
 */
import { decodeList, decodeSequence, type RlpList } from '../codec/rlp.ts'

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
