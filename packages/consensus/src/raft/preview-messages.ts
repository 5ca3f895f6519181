/**
 * The messages by which a leader and its followers compare their results of a block before it is replicated
 * (protocol/raft §8). They cast no vote.
 * @module
 */
import { concatBytes, fromHex, messageOf, toHex } from '@bcos-ts/common/internal'
import {
  decodeSequence,
  encodeBytes,
  encodeInteger,
  type HashText,
} from '@bcos-ts/protocol/internal'
import { InvalidPacketError } from '../errors.ts'
import { encodeLow32, stringOf, unwrap, wrapped } from '../wrapped.ts'

const TYPES = { preview: 7, result: 8 } as const
const NUMBER_BYTES = 4
const HASH_BYTES = 32

export type PreviewMessage =
  /** Asks a follower to execute a block that the leader of this term has not replicated yet. */
  | { readonly type: 'preview'; readonly term: number; readonly block: Uint8Array }
  /** The hash of the executed block; zero if the follower could not execute it. */
  | { readonly type: 'result'; readonly proposal: HashText; readonly executed: HashText }

export function encodePreviewMessage(message: PreviewMessage): Uint8Array {
  const items =
    message.type === 'preview'
      ? [encodeLow32(message.term), ...stringOf(message.block)]
      : [message.proposal, message.executed].map((hash) => encodeBytes(fromHex(hash)))
  return concatBytes(encodeInteger(TYPES[message.type]), ...stringOf(...wrapped(...items)))
}

/** Decodes a packet of these types, and gives `undefined` for any other. Throws an `InvalidPacketError` for a malformed one. */
export function decodePreviewMessage(bytes: Uint8Array): PreviewMessage | undefined {
  const [type] = bytes
  if (type !== TYPES.preview && type !== TYPES.result) return undefined
  try {
    const record = unwrap(decodeSequence(bytes).bytes(1))
    if (type === TYPES.preview)
      return { type: 'preview', term: record.number(0, NUMBER_BYTES), block: record.bytes(1) }
    const hashAt = (index: number): HashText => toHex(record.fixed(index, HASH_BYTES))
    return { type: 'result', proposal: hashAt(0), executed: hashAt(1) }
  } catch (error) {
    throw new InvalidPacketError('Raft message', messageOf(error), error)
  }
}
