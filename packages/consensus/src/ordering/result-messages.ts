/**
 * The two messages by which members compare the results of `deliver`. Both are `[life of the sender, life of the receiver, start, end,
 * checksums]`, with four bytes for each checksum.
 * @module
 */
import { decodeList, encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol/internal'
import { InvalidPacketError } from '../errors.ts'
import { PAGE_SIZE } from './result-checksums.ts'

/**
 * A question has a summary for each page of the positions from `start` up to `end`. An answer says that no result from `start` up to `end`
 * differs, and has the checksums of single results from `end` on, within one page.
 */
export interface ResultRange {
  readonly start: number
  readonly end: number
  readonly checksums: Int32Array
}

/** A *life* is a random number that changes when a member is created anew, and so delivers its values again. */
export interface ResultMessage extends ResultRange {
  readonly senderLife: number
  readonly receiverLife: number
}

export function encodeResultMessage(message: ResultMessage): Uint8Array {
  const { senderLife, receiverLife, start, end, checksums } = message
  const view = new DataView(new ArrayBuffer(checksums.byteLength))
  for (const [i, checksum] of checksums.entries()) view.setInt32(4 * i, checksum)
  const numbers = [senderLife, receiverLife, start, end].map(encodeInteger)
  return encodeList([...numbers, encodeBytes(new Uint8Array(view.buffer))])
}

/** Decodes a question or an answer. Throws a typed error for malformed bytes. */
export function decodeResultMessage(payload: Uint8Array): ResultMessage {
  const items = decodeList(payload, 5)
  const [start, end, bytes] = [items.number(2), items.number(3), items.bytes(4)]
  if (end < start || bytes.length % 4 !== 0 || bytes.length > 4 * PAGE_SIZE)
    throw new InvalidPacketError('range of results', 'its length is wrong')
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const checksums = Int32Array.from({ length: bytes.length / 4 }, (_, i) => view.getInt32(4 * i))
  return { senderLife: items.number(0), receiverLife: items.number(1), start, end, checksums }
}
