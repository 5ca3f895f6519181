/**
 * Encodes persisted votes with a checksum, so that a record cut by a power failure is detected.
 * @module
 */
import { concatBytes, equalBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { decodeList, NewerDataError, type RlpList } from '@bcos-ts/protocol/internal'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { CorruptVotesError } from '../errors.ts'
import { listOf, type Pieces } from '../wrapped.ts'

export const CHECK_BYTES = 8

/** A fast checksum. It detects damage, not forgery, at a fraction of the cost of a hash. One changed word always changes it. */
export function quickCheck(bytes: Uint8Array): Uint8Array {
  const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const { length } = bytes
  let low = length | 0
  let high = 0
  for (let at = 0; at < length;) {
    const isWord = at + 4 <= length
    low = Math.imul(low ^ (isWord ? words.getInt32(at) : bytes[at]!), 0x9e3779b1)
    low ^= low >>> 15
    high = Math.imul((high << 13) | (high >>> 19), 0x85ebca77) ^ low
    at += isWord ? 4 : 1
  }
  const check = new DataView(new ArrayBuffer(CHECK_BYTES))
  check.setInt32(0, low)
  check.setInt32(4, high)
  return new Uint8Array(check.buffer)
}

/** Encodes a record and appends its checksum. `items` are already encoded. `checkOf` is the hash of the suite, or {@link quickCheck}. */
export function sealRecord(items: Pieces, checkOf: (bytes: Uint8Array) => Uint8Array): Uint8Array {
  const record = concatBytes(...listOf(...items), new Uint8Array(CHECK_BYTES))
  const end = record.length - CHECK_BYTES
  record.set(checkOf(record.subarray(0, end)).subarray(0, CHECK_BYTES), end)
  return record
}

/**
 * The items of a record, starting with its format version; `undefined` for a torn record. Throws `PROTOCOL_NEWER_DATA`
 * for a newer format: ignoring such a record would lose a vote.
 */
export function openRecord(
  record: Uint8Array,
  suite: CryptoSuite,
  format: number,
): RlpList | undefined {
  // A value that is not bytes must not pass as a torn record, which would lose a vote.
  const bytes = bytesArgument(record, 'a record of votes')
  if (bytes.length <= CHECK_BYTES) return undefined
  const content = bytes.subarray(0, bytes.length - CHECK_BYTES)
  const check = bytes.subarray(bytes.length - CHECK_BYTES)
  const matches = (digest: Uint8Array): boolean =>
    equalBytes(digest.subarray(0, CHECK_BYTES), check)
  if (!matches(quickCheck(content)) && !matches(suite.hash(content))) return undefined
  const items = decodeList(content)
  const written = items.number(0)
  if (written > format) throw new NewerDataError("a record of this node's votes", written, format)
  return items
}

/**
 * The newest record that `decode` can read. Without a readable one, a crash can only have torn the very first record,
 * before this node sent anything. Everything else is damage. Throws {@link CorruptVotesError}.
 */
export function newestOf<T extends { readonly sequence: number }>(
  records: readonly Uint8Array[],
  decode: (bytes: Uint8Array) => T | undefined,
): T | undefined {
  let newest: T | undefined
  for (const bytes of records) {
    const record = decode(bytes)
    if (record !== undefined && record.sequence >= (newest?.sequence ?? 0)) newest = record
  }
  if (newest !== undefined) return newest
  if (records.length > 1 || records.some((bytes) => isDamaged(bytes, decode)))
    throw new CorruptVotesError(records.length)
  return undefined
}

/** The length of a record's head: the header of its list, the format and the start of the sequence number. */
const HEAD_BYTES = 8
const LONG_LIST = 0xf7

/**
 * Whether an unreadable record is damaged, and not just the first record torn by a crash. It is damaged if it has its full length and a
 * sequence number above 1, or if changing one bit of its head makes it readable.
 */
function isDamaged(record: Uint8Array, decode: (bytes: Uint8Array) => unknown): boolean {
  const [first = 0] = record
  const start = 1 + Math.max(0, first - LONG_LIST)
  const length =
    first > LONG_LIST
      ? record.subarray(1, start).reduce((sum, byte) => sum * 256 + byte, 0)
      : first - 0xc0
  const [format, sequence = 0] = record.subarray(start, start + 2)
  if (start + length + CHECK_BYTES === record.length && format === 1 && sequence > 1) return true
  for (let bit = 0; bit < 8 * Math.min(HEAD_BYTES, record.length); bit++) {
    const at = bit >> 3
    if (decode(record.with(at, record[at]! ^ (1 << (bit & 7)))) !== undefined) return true
  }
  return false
}
