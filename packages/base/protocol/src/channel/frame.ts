/**
 * Frames between SDKs and nodes: a header of 42 bytes, then data (protocol/channel).
 * @module
 */
import {
  allocBytes,
  ByteQueue,
  bytesArgument,
  bytesToText,
  type ByteText,
  copyOfArgument,
  fromUtf8,
  integerArgument,
  textArgument,
  utf8,
} from '@bcos-ts/common/internal'
import { InvalidChannelFrameError } from '../errors.ts'
import { FRAME_BYTES_MAX } from '../limits.ts'

/** Length, type, `seq` and result, which precede the data of every frame. */
export const CHANNEL_HEADER_BYTES = 42
const SEQ_BYTES = 32
const TOPIC_BYTES_MAX = 254

/** The numbers in `type` of a frame, as the SDKs of 2.x use them. */
export const ChannelType = {
  rpc: 0x12,
  heartbeat: 0x13,
  handshake: 0x14,
  registerEvent: 0x15,
  unregisterEvent: 0x16,
  amopRequest: 0x30,
  amopResponse: 0x31,
  subscribe: 0x32,
  amopMulticast: 0x35,
  topicCertificate: 0x37,
  topicStatus: 0x38,
  receipt: 0x1000,
  blockNotify: 0x1001,
  eventPush: 0x1002,
} as const

/** Result codes of AMOP answers (protocol/channel §16). */
export const AmopResult = {
  success: 0,
  retriesFailed: 99,
  noSubscriber: 100,
  subscriberFailed: 101,
  timeout: 102,
  overBandwidth: 103,
  allFailed: 104,
} as const

/** Answers to event subscriptions (protocol/pushes §3). */
export const EventCode = {
  success: 0,
  completed: 1,
  invalidRequest: -41_001,
  groupNotFound: -41_002,
  invalidRange: -41_003,
  /** The node cannot read a block of this range. */
  invalidResponse: -41_004,
  notAllowed: -41_006,
  unknownFilter: -41_007,
} as const

/** Prefixes of private topic names (protocol/amop §5). */
export const PrivateTopic = {
  /** Subscribers receive messages on this topic. */
  message: '#!$TopicNeedVerify_',
  /** A subscriber receives challenges on this topic, which ends with the message topic and 32 random digits. */
  verify: '#!$VerifyChannel_',
  /** A publisher learns of subscribers on this topic, which ends with the message topic. */
  push: '#!$PushChannel_',
} as const

/** Topic for the block notifications of a group (protocol/pushes §2). */
export function blockTopicOf(groupId: number): string {
  return `_block_notify_${groupId}`
}

/** Sequence number of pushed frames, which answer no request. */
export const PUSH_SEQ: ByteText = '0'.repeat(SEQ_BYTES)

/** One message between an SDK and a node. */
export interface ChannelFrame {
  readonly type: number
  /** 32 bytes that match an answer to its request. Only copied, never interpreted. */
  readonly seq: ByteText
  /** 0, or an error code. */
  readonly result: number
  readonly data: Uint8Array
}

/** Encodes a frame. A seq of another length than 32 is truncated or padded with zero bytes. */
export function encodeChannelFrame(frame: ChannelFrame): Uint8Array {
  const data = bytesArgument(frame.data, 'data')
  integerArgument(frame.type, 'type', 0, 0xffff)
  textArgument(frame.seq, 'seq')
  const bytes = allocBytes(CHANNEL_HEADER_BYTES + data.length)
  writeChannelHeader(frame, bytes.length, bytes, 0)
  bytes.set(data, CHANNEL_HEADER_BYTES)
  return bytes
}

/** Writes the header of a frame at `at`. `length` counts the header and the data. */
export function writeChannelHeader(
  { type, seq, result }: Omit<ChannelFrame, 'data'>,
  length: number,
  into: Uint8Array,
  at: number,
): void {
  writeInt32(length, into, at)
  into[at + 4] = type >> 8
  into[at + 5] = type
  for (let i = 0; i < SEQ_BYTES; i++) into[at + 6 + i] = i < seq.length ? seq.charCodeAt(i) : 0
  writeInt32(result, into, at + 38)
}

function writeInt32(value: number, into: Uint8Array, at: number): void {
  for (let i = 0; i < 4; i++) into[at + i] = value >> (24 - 8 * i)
}

function int32At(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!
}

/** Decodes a frame that fills the bytes exactly, or returns `undefined`. Its data are a view of the bytes. */
export function decodeChannelFrame(bytes: Uint8Array): ChannelFrame | undefined {
  bytes = bytesArgument(bytes, 'bytes')
  if (bytes.length < CHANNEL_HEADER_BYTES || int32At(bytes, 0) >>> 0 !== bytes.length)
    return undefined
  return {
    type: int32At(bytes, 4) >>> 16,
    seq: bytesToText(bytes.subarray(6, 6 + SEQ_BYTES)),
    result: int32At(bytes, 38),
    data: bytes.subarray(CHANNEL_HEADER_BYTES),
  }
}

/** Splits a stream into frames. Refuses invalid lengths immediately. Memory is limited by the received data. */
export class ChannelFrameDecoder {
  readonly #queue = new ByteQueue()
  readonly #frameBytesMax: number

  constructor(frameBytesMax: number = FRAME_BYTES_MAX) {
    this.#frameBytesMax = frameBytesMax
  }

  /** Number of bytes of an incomplete frame. */
  get waitingBytes(): number {
    return this.#queue.length
  }

  /** The caller may use the memory of the piece again. */
  push(piece: Uint8Array): void {
    this.adopt(copyOfArgument(piece, 'piece'))
  }

  /** {@link push} without a copy. The caller must not change the piece afterwards. */
  adopt(piece: Uint8Array): void {
    this.#queue.push(piece)
  }

  /** The next complete frame, or `undefined` until more data arrive. Throws `PROTOCOL_INVALID_FRAME`. */
  next(): ChannelFrame | undefined {
    const length = this.#queue.peekUint32(0)
    if (length === undefined) return undefined
    if (length < CHANNEL_HEADER_BYTES || length > this.#frameBytesMax) {
      throw new InvalidChannelFrameError(
        `${length} bytes, from ${CHANNEL_HEADER_BYTES} to ${this.#frameBytesMax} are allowed`,
      )
    }
    if (this.#queue.length < length) return undefined
    return decodeChannelFrame(this.#queue.takeInto(allocBytes(length)))
  }
}

/** Data that start with a topic: its length plus one, its bytes, then the rest (protocol/channel §9). */
export function withTopic(topic: string, payload: Uint8Array): Uint8Array {
  payload = bytesArgument(payload, 'payload')
  const name = utf8(topic)
  integerArgument(name.length, 'the length of the topic in bytes', 0, TOPIC_BYTES_MAX)
  const data = new Uint8Array(1 + name.length + payload.length)
  data[0] = name.length + 1
  data.set(name, 1)
  data.set(payload, 1 + name.length)
  return data
}

/** `undefined` for data without a topic. The payload is a view of the data. */
export function splitTopic(data: Uint8Array): { topic: string; payload: Uint8Array } | undefined {
  data = bytesArgument(data, 'data')
  const end = data[0] ?? 0
  if (end === 0 || end > data.length) return undefined
  return { topic: fromUtf8(data.subarray(1, end)), payload: data.subarray(end) }
}

/** Whether a topic is short enough. */
export function isTopic(topic: string): boolean {
  return utf8(topic).length <= TOPIC_BYTES_MAX
}
