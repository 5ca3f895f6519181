/**
 * The two forms of a message between members. The *tagged* form is `type, tag of the log, payload`. Releases up to 0.4.0
 * know only the *bare* form, `type, payload`, and count a tagged message as a sign of life and nothing else.
 * @module
 */
import { concatBytes, equalBytes } from '@bcos-ts/common'

/** Types of messages beside those of the engine. Earlier releases know those up to `part`. */
export const OrdererMessage = {
  value: 0x10,
  /** The heartbeat of earlier releases, which asks for the next batch. It is always bare, and contains the log id. */
  request: 0x11,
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
  /** The sender stops. */
  goodbye: 0x23,
  /** The sender has the batch that has removed the receiver. */
  farewell: 0x24,
} as const

/**
 * A member that uses bundles sets this bit in the type of every message. Release 0.3.0 would deliver a bundle as one
 * value, and it ignores such types.
 */
const USES_BUNDLES = 0x80
const IS_TAGGED = 0x40
const TAG_BYTES = 8

export interface Message {
  readonly type: number
  readonly payload: Uint8Array
}

export interface Form {
  readonly isTagged: boolean
  readonly usesBundles: boolean
}

export const typeOf = (bytes: Uint8Array): number => bytes[0]! & ~(USES_BUNDLES | IS_TAGGED)

/** The payload is given in pieces, which saves a copy. */
export function encodeMessage(
  { type, isTagged, usesBundles }: Form & { readonly type: number },
  logId: Uint8Array,
  ...payload: Uint8Array[]
): Uint8Array {
  const first = type | (isTagged ? IS_TAGGED : 0) | (usesBundles ? USES_BUNDLES : 0)
  return concatBytes(Uint8Array.of(first), logId.subarray(0, isTagged ? TAG_BYTES : 0), ...payload)
}

/** `undefined` for a message with the tag of another log. `bytes` must not be empty. */
export function decodeMessage(bytes: Uint8Array, logId: Uint8Array): (Message & Form) | undefined {
  const isTagged = (bytes[0]! & IS_TAGGED) !== 0
  const start = isTagged ? 1 + TAG_BYTES : 1
  if (!equalBytes(bytes.subarray(1, start), logId.subarray(0, start - 1))) return undefined
  const usesBundles = bytes[0]! >= USES_BUNDLES
  return { type: typeOf(bytes), payload: bytes.subarray(start), isTagged, usesBundles }
}
