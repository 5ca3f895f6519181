/**
 * The bytes that a session writes.
 * @module
 */
import { Buffer } from 'node:buffer'
import {
  CHANNEL_HEADER_BYTES,
  type ChannelFrame,
  writeChannelHeader,
} from '@bcos-ts/protocol/channel'

/** A frame whose data may be text. That becomes UTF-8 only in the buffer of its write, which saves two copies. */
export interface OutgoingFrame extends Omit<ChannelFrame, 'data'> {
  readonly data: Uint8Array | string
}

/** A frame, or a text message of a WebSocket. */
export interface Outgoing {
  readonly content: OutgoingFrame | string
  /** Bytes on the wire. */
  readonly length: number
  readonly onWritten: (() => void) | undefined
}

export function outgoingOf(content: Outgoing['content'], onWritten?: () => void): Outgoing {
  const length =
    typeof content === 'string'
      ? Buffer.byteLength(content)
      : CHANNEL_HEADER_BYTES + Buffer.byteLength(content.data)
  return { content, length, onWritten }
}

/** All of them, one after the other. */
export function encodeOutgoing(all: readonly Outgoing[]): Uint8Array {
  const bytes = Buffer.allocUnsafe(all.reduce((sum, { length }) => sum + length, 0))
  let at = 0
  for (const { content, length } of all) {
    const isText = typeof content === 'string'
    if (!isText) writeChannelHeader(content, length, bytes, at)
    const data = isText ? content : content.data
    const dataAt = isText ? at : at + CHANNEL_HEADER_BYTES
    if (typeof data === 'string') bytes.write(data, dataAt)
    else bytes.set(data, dataAt)
    at += length
  }
  return bytes
}
