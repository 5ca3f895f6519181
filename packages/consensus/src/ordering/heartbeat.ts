/**
 * What a member tells each other one twice a second.
 * @module
 */
import { decodeList, encodeBytes, encodeInteger, encodeList } from '@bcos-ts/protocol/internal'

export const HEARTBEAT_MS = 500
/** A member that misses this number of heartbeats counts as disconnected. */
export const SILENT_BEATS_MAX = 4
const ITEMS_MAX = 32

export interface Heartbeat {
  /** The first batch that the sender needs, or 0 while it needs a snapshot. */
  readonly next: number
  /** The number of changes of the members that the sender knows. */
  readonly changes: number
  /** The batch of the snapshot that the sender fetches, or 0. */
  readonly downloading: number
  /** The number and the hash of the last batch of the sender. */
  readonly head: number
  readonly headHash: Uint8Array
  /** Whether the sender has seen that the receiver's batches differ from its own. */
  readonly seesOtherHistory: boolean
  /** The newest format of a log that the sender can read. */
  readonly logFormat: number
  /** The number of values in the state of the sender. */
  readonly position: number
  /** A random number that changes when the sender is created anew, or 0 if its release compares no results of `deliver`. */
  readonly life: number
}

export function encodeHeartbeat(beat: Heartbeat): Uint8Array {
  // The second and the third flag are unused.
  const flags = [Number(beat.seesOtherHistory), 0, 0]
  const numbers = [beat.next, beat.changes, beat.downloading, beat.head, ...flags]
  const later = [beat.logFormat, beat.position, beat.life].map(encodeInteger)
  return encodeList([...numbers.map(encodeInteger), encodeBytes(beat.headHash), ...later])
}

/** Decodes a heartbeat. Throws a typed error for malformed bytes. */
export function decodeHeartbeat(payload: Uint8Array): Heartbeat {
  const items = decodeList(payload, ITEMS_MAX)
  return {
    next: items.number(0),
    changes: items.number(1),
    downloading: items.number(2),
    head: items.number(3),
    seesOtherHistory: items.number(4) === 1,
    headHash: items.fixed(7, 32).slice(),
    logFormat: items.number(8),
    position: items.number(9),
    life: items.length > 10 ? items.number(10) : 0,
  }
}
