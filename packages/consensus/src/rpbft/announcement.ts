/**
 * The packet that announces a prepare, and the request for it, which has the same encoding (protocol/pbft §6, packet types
 * 4 and 5).
 * @module
 */
import { fromHex, messageOf, toHex } from '@bcos-ts/common/internal'
import { encodeBytes, encodeInteger, type HashText } from '@bcos-ts/protocol/internal'
import { InvalidPacketError } from '../errors.ts'
import { safeInteger, unwrap, wrap } from '../wrapped.ts'

/** The announcement of a prepare. It is not signed, so it is only a hint where the prepare is available. */
export interface Announcement {
  readonly height: number
  readonly view: number
  /** Index of the leader. */
  readonly index: number
  /** Hash of the proposal. */
  readonly hash: HashText
}

const HASH_BYTES = 32

export function encodeAnnouncement({ height, view, index, hash }: Announcement): Uint8Array {
  return wrap(
    encodeInteger(height),
    encodeInteger(view),
    encodeInteger(index),
    encodeBytes(fromHex(hash)),
  )
}

/** Decodes the announcement of a prepare. Throws {@link InvalidPacketError}. */
export function decodeAnnouncement(bytes: Uint8Array): Announcement {
  try {
    const list = unwrap(bytes)
    return {
      height: safeInteger(list, 0),
      view: safeInteger(list, 1),
      index: safeInteger(list, 2),
      hash: toHex(list.fixed(3, HASH_BYTES)),
    }
  } catch (error) {
    throw new InvalidPacketError('prepare mention', messageOf(error), error)
  }
}
