/**
 * A message between members: `type, tag of the log, payload`.
 * @module
 */
import { concatBytes, equalBytes } from '@bcos-ts/common'

/** Types of messages beside those of the engine. The type 0x11 is reserved. */
export const OrdererMessage = {
  value: 0x10,
  batch: 0x12,
  change: 0x13,
  snapshotVote: 0x14,
  snapshotOffer: 0x15,
  partRequest: 0x16,
  part: 0x17,
  heartbeat: 0x18,
  rangeRequest: 0x19,
  range: 0x1a,
  valueOffer: 0x1b,
  fragment: 0x1c,
  fragmentRequest: 0x1d,
  valueRequest: 0x1e,
  ping: 0x1f,
  pong: 0x20,
  readQuestion: 0x21,
  readAnswer: 0x22,
  /** Says that the sender stops. */
  goodbye: 0x23,
  /** Says that the sender has the batch that has removed the receiver. */
  farewell: 0x24,
  /** The two messages by which members compare the results of `deliver`. */
  resultQuestion: 0x25,
  resultAnswer: 0x26,
} as const

/** The bit in the first byte of a message that asks the receiver to send its values in bundles, and not as plain values. */
const USES_BUNDLES = 0x80
/** The bit in the first byte of a message that says that the tag of the log follows. */
const IS_TAGGED = 0x40
const TAG_BYTES = 8

export interface Message {
  readonly type: number
  readonly payload: Uint8Array
}

/** The type of an encoded message, without the flags in the same byte. */
export const typeOf = (bytes: Uint8Array): number => bytes[0]! & ~(USES_BUNDLES | IS_TAGGED)

/** Encodes a message between members. The payload is given in pieces, which saves a copy. */
export function encodeMessage(
  type: number,
  logId: Uint8Array,
  ...payload: Uint8Array[]
): Uint8Array {
  const first = Uint8Array.of(type | IS_TAGGED | USES_BUNDLES)
  return concatBytes(first, logId.subarray(0, TAG_BYTES), ...payload)
}

/** Decodes a message, or returns `undefined` if it lacks the tag of this log. `bytes` must not be empty. */
export function decodeMessage(bytes: Uint8Array, logId: Uint8Array): Message | undefined {
  const start = 1 + TAG_BYTES
  const hasTag = equalBytes(bytes.subarray(1, start), logId.subarray(0, TAG_BYTES))
  if (!hasTag || (bytes[0]! & IS_TAGGED) === 0) return undefined
  return { type: typeOf(bytes), payload: bytes.subarray(start) }
}
