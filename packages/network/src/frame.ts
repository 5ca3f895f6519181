/**
 * The 16-byte P2P frame: length, version, protocol id, packet type, sequence number, payload
 * (protocol/p2p §7, §10).
 * @module
 */
import { ByteQueue } from '@bcos-ts/common'
import { bytesArgument, copyOfArgument, integerArgument } from '@bcos-ts/common/internal'
import { FRAME_BYTES_MAX } from '@bcos-ts/protocol/internal'
import { InvalidFrameError } from './errors.ts'
import { snappyCompress, snappyUncompress } from './snappy.ts'

/** Size of the header that precedes the payload of every P2P frame. */
export const FRAME_HEADER_BYTES = 16
/** The size above which a payload is compressed. */
const COMPRESS_ABOVE_BYTES = 1024
const COMPRESSED_FLAG = 0x8000

/** One message between nodes, with its payload uncompressed. */
export interface P2pFrame {
  /** The protocol id, which selects the handler. It is positive for requests, and a response has the negated id of its request. */
  readonly protocolId: number
  readonly packetType: number
  /** Matches a response to its request; 0 where no response is expected. Unsigned, 32 bits. */
  readonly seq: number
  readonly payload: Uint8Array
}

/** Settings of the sender that change how a frame is written. */
export interface EncodeOptions {
  /** Whether long payloads are compressed (`p2p.enable_compress`). */
  readonly isCompressing: boolean
}

/** Encodes a frame. The total must be below 100 MiB. */
export function encodeFrame(frame: P2pFrame, options: EncodeOptions): Uint8Array {
  const payload = bytesArgument(frame.payload, 'payload')
  const isCompressed = options.isCompressing && payload.length > COMPRESS_ABOVE_BYTES
  const compressed = isCompressed ? snappyCompress(payload, FRAME_HEADER_BYTES) : undefined
  const length = compressed?.length ?? FRAME_HEADER_BYTES + payload.length
  if (length > FRAME_BYTES_MAX) {
    throw new InvalidFrameError(`${length} bytes, ${FRAME_BYTES_MAX} allowed`)
  }
  const bytes = compressed ?? new Uint8Array(length)
  const view = new DataView(bytes.buffer)
  view.setUint32(0, length)
  view.setUint16(4, isCompressed ? COMPRESSED_FLAG : 0)
  view.setInt32(6, integerArgument(frame.protocolId, 'protocolId', -(2 ** 31), 2 ** 31))
  view.setUint16(10, integerArgument(frame.packetType, 'packetType', 0, 0xffff))
  view.setUint32(12, integerArgument(frame.seq, 'seq', 0, 0xffff_ffff))
  if (!isCompressed) bytes.set(payload, FRAME_HEADER_BYTES)
  return bytes
}

/**
 * Splits a stream into frames. Memory is limited by the received part of one frame and by `frameBytesMax`. Invalid
 * lengths are refused immediately.
 */
export class FrameDecoder {
  readonly #queue = new ByteQueue()
  readonly #frameBytesMax: number

  constructor(frameBytesMax: number = FRAME_BYTES_MAX) {
    this.#frameBytesMax = frameBytesMax
  }

  /** Adds a copy of received bytes, so the caller may use the memory of the piece again. */
  push(piece: Uint8Array): void {
    this.adopt(copyOfArgument(piece, 'piece'))
  }

  /** {@link push} without a copy. The caller must not change the piece afterwards. */
  adopt(piece: Uint8Array): void {
    this.#queue.push(piece)
  }

  /** Whether bytes wait that {@link next} has not returned as a frame. */
  get hasBytes(): boolean {
    return this.#queue.length > 0
  }

  /** The next complete frame, or `undefined` until more data arrive. Throws {@link InvalidFrameError}. */
  next(): P2pFrame | undefined {
    const length = this.#queue.peekUint32(0)
    if (length === undefined) return undefined
    if (length < FRAME_HEADER_BYTES) throw new InvalidFrameError(`a length of ${length} bytes`)
    if (length > this.#frameBytesMax) {
      throw new InvalidFrameError(`${length} bytes, ${this.#frameBytesMax} allowed`)
    }
    if (this.#queue.length < length) return undefined
    return decodeFrame(this.#queue.take(length), this.#frameBytesMax)
  }
}

function decodeFrame(bytes: Uint8Array, payloadBytesMax: number): P2pFrame {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  const isCompressed = (view.getUint16(4) & COMPRESSED_FLAG) !== 0
  const payload = bytes.subarray(FRAME_HEADER_BYTES)
  return {
    protocolId: view.getInt32(6),
    packetType: view.getUint16(10),
    seq: view.getUint32(12),
    payload: isCompressed ? snappyUncompress(payload, payloadBytesMax) : payload,
  }
}
