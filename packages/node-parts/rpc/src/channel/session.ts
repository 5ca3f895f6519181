import { Buffer } from 'node:buffer'
import {
  assert,
  type ByteText,
  type Clock,
  isBcosError,
  type Logger,
  type Timers,
} from '@bcos-ts/common'
import {
  CHANNEL_HEADER_BYTES,
  type ChannelFrame,
  ChannelFrameDecoder,
  ChannelType,
  decodeChannelFrame,
  writeChannelHeader,
} from '@bcos-ts/protocol/internal/channel'
import type { Visitor } from '../access/gate.ts'
import type { Grant } from '../access/grant.ts'
import type { ClientBytes, ClientMemory } from '../clients/client-memory.ts'
import type { TextWriter } from '../views/text-writer.ts'
import { SendQueue, type WriteListener } from './send-queue.ts'

/** How a value becomes the data of a frame. */
export interface FrameFormat<T> {
  readonly type: number
  /** @default 0 */
  readonly result?: number
  readonly bytesMax: (value: T) => number
  readonly write: (out: TextWriter, value: T) => void
}

export function textFormat(type: number): FrameFormat<string> {
  return { type, bytesMax: (text) => Buffer.byteLength(text), write: (out, text) => out.utf8(text) }
}

/** Receives the data of a client. */
export interface ClientHandler {
  onData(piece: Uint8Array): void
  /** Receives a text message of a WebSocket, in UTF-8. */
  onText?(message: Uint8Array): void
  /** Sends the answer to a frame that the connection has refused itself. */
  answer?(frame: ChannelFrame): void
  /** Called exactly once, when the connection has closed. No other call follows. */
  onClose(reason: string): void
}

/** A duplex byte stream to an authenticated client. Methods never throw. */
export interface ClientConnection {
  /** Remote end, `host:port`. */
  readonly remote: string
  /** The key of the client in allow lists, see `sdkKeyOf`. A client without a certificate has none. */
  readonly sdkKey: string | undefined
  /** Why the client may not change groups and peers; absent when it may, for example with a certificate. */
  readonly managementRefusal?: string | undefined
  /** Path of the URL of a WebSocket. */
  readonly path?: string | undefined
  /** Name and rights of the client of a WebSocket. */
  readonly visitor?: Visitor | undefined
  /** Closes, and tells the client why. */
  refuse?(reason: string): void
  /** Starts to read. Call it once. */
  open(handler: ClientHandler): void
  /**
   * Sends bytes to the client. `onWritten` is called when all have been sent, `onPiece` after each part. `isText` marks the answer to a
   * text message.
   */
  write(
    bytes: Uint8Array,
    onWritten: () => void,
    onPiece?: (count: number) => void,
    isText?: boolean,
  ): void
  /** Closes the connection after all written data have been sent. */
  close(): void
  /** Closes immediately, for a client that does not read. @default {@link close} */
  abort?(): void
}

export interface ChannelSessionLimits {
  readonly frameBytesMax: number
  /** A client with more unread data than this is disconnected. */
  readonly sendQueueBytesMax: number
  /** A session without a completed read or write for this time is closed. */
  readonly idleMs: number
}

export interface ChannelSessionParts {
  readonly clock: Clock
  readonly timers: Timers
  readonly log: Logger
  readonly limits: ChannelSessionLimits
  /** Counts the memory of unfinished frames. */
  readonly requests: ClientMemory
  /** Counts the memory of unread data. */
  readonly answers: ClientMemory
}

export interface ChannelSessionHandler {
  onFrame(frame: ChannelFrame, session: ChannelSession): void
  onText?(message: Uint8Array): void
  onClose(session: ChannelSession): void
}

/** Versions of the channel protocol (protocol/channel §14). The first is the default. */
export type ProtocolVersion = 1 | 2 | 3

interface OpenRequest {
  readonly resolve: (answer: ChannelFrame | undefined) => void
  readonly cancelTimeout: () => void
}

/** Exchanges frames with one client. */
export class ChannelSession {
  version: ProtocolVersion = 1
  /** Whether the client can read several frames in one TLS record. */
  readsJoined = false
  /** Topics of the client's last subscription. */
  topics: ReadonlySet<string> = new Set()
  /** The name of the client, by which its heavy calls take turns with those of other clients. */
  readonly client: string
  /** The rights and the rate of the client. Absent for a client without limits. */
  readonly grant: Grant | undefined
  readonly mayUseAmop: boolean
  readonly #connection: ClientConnection
  readonly #parts: ChannelSessionParts
  readonly #decoder: ChannelFrameDecoder
  readonly #requests = new Map<ByteText, OpenRequest>()
  readonly #queue = new SendQueue()
  #queuedBytes = 0
  #isWriting = false
  readonly #received: ClientBytes
  readonly #sent: ClientBytes
  #waitingBytes = 0
  #lastActiveMs: number
  #handler: ChannelSessionHandler | undefined
  #isOpen = true
  /** Whether the client has sent a text message. Ethereum's clients do that and send no heartbeats, so they are not closed for silence. */
  #hasText = false

  constructor(connection: ClientConnection, parts: ChannelSessionParts) {
    const { visitor, sdkKey, remote } = connection
    this.client = visitor?.client ?? `sdk:${sdkKey ?? remote}`
    this.grant = visitor?.grant
    this.mayUseAmop = this.grant?.allows('amop') ?? true
    this.#connection = connection
    this.#parts = parts
    this.#decoder = new ChannelFrameDecoder(parts.limits.frameBytesMax)
    this.#lastActiveMs = parts.clock.nowMs()
    const drop = (reason: string): void => {
      connection.abort?.()
      this.close(reason)
    }
    this.#received = parts.requests.open(connection.remote, drop)
    this.#sent = parts.answers.open(connection.remote, drop)
  }

  get remote(): string {
    return this.#connection.remote
  }

  get sdkKey(): string | undefined {
    return this.#connection.sdkKey
  }

  /**
   * Whether the client may use documents, which needs a token. A certificate is not enough: the authority of any member can issue one under
   * any name.
   */
  get mayUseDocuments(): boolean {
    return this.#connection.visitor?.hasToken === true
  }

  get managementRefusal(): string | undefined {
    return this.#connection.managementRefusal
  }

  /** Size of the queued data. */
  get queuedBytes(): number {
    return this.#queuedBytes
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  start(handler: ChannelSessionHandler): void {
    this.#handler = handler
    this.#connection.open({
      onData: (piece) => this.#onData(piece),
      onText: (message) => {
        this.#hasText = true
        if (this.#isOpen) handler.onText?.(message)
      },
      answer: (frame) => this.send(frame),
      onClose: (reason) => this.#finish(reason),
    })
  }

  /**
   * Queues a frame. Each frame is written separately after the previous one was sent, because most SDKs fail on two
   * frames in one TLS record (protocol/channel §11). A client that {@link readsJoined} gets all that wait in one write.
   */
  send({ type, seq, result, data }: ChannelFrame): void {
    this.sendAs(
      { type, result, bytesMax: () => data.length, write: (out) => out.raw(data) },
      seq,
      data,
    )
  }

  /** Like {@link send}, but encodes the data in the memory of their write. Returns their size. */
  sendAs<T>(format: FrameFormat<T>, seq: ByteText, value: T, listener?: WriteListener): number {
    if (!this.#takesMore()) return 0
    const { type, result = 0 } = format
    const most = CHANNEL_HEADER_BYTES + format.bytesMax(value)
    const { out, listeners } = this.#queue.withRoom(most, this.readsJoined ? 'joined' : 'frame')
    const start = out.at
    out.at += CHANNEL_HEADER_BYTES
    format.write(out, value)
    const length = out.at - start
    assert(length <= most, 'a frame fits into the room of its format')
    writeChannelHeader({ type, seq, result }, length, out.memory, start)
    if (listener !== undefined) listeners.push(listener)
    this.#onQueued(length)
    return length - CHANNEL_HEADER_BYTES
  }

  /** Queues a text message of a WebSocket. */
  sendText(text: string): void {
    if (!this.#takesMore()) return
    const length = Buffer.byteLength(text)
    this.#queue.withRoom(length, 'text').out.utf8(text)
    this.#onQueued(length)
  }

  #takesMore(): boolean {
    if (this.#queuedBytes > this.#parts.limits.sendQueueBytesMax)
      this.close(`slow client: ${this.#queuedBytes} bytes wait to be sent`)
    return this.#isOpen
  }

  #onQueued(length: number): void {
    const isFirst = this.#queuedBytes === 0
    this.#queuedBytes += length
    this.#sent.hold(length)
    if (!this.readsJoined) this.#writeNext()
    else if (isFirst) void Promise.resolve().then(this.#writeNext)
  }

  /**
   * Sends a request of the node and resolves with the next frame of the same seq; `undefined` after the time limit,
   * when the session ends, or when the seq is in use.
   */
  request(frame: ChannelFrame, timeoutMs: number): Promise<ChannelFrame | undefined> {
    if (!this.#isOpen || this.#requests.has(frame.seq)) return Promise.resolve(undefined)
    return new Promise((resolve) => {
      const cancelTimeout = this.#parts.timers.after(timeoutMs, () => {
        this.#requests.delete(frame.seq)
        resolve(undefined)
      })
      this.#requests.set(frame.seq, { resolve, cancelTimeout })
      this.send(frame)
    })
  }

  /** Closes the session when nothing was read or written for too long. */
  checkIdle(): void {
    const { clock, limits } = this.#parts
    if (!this.#hasText && clock.nowMs() - this.#lastActiveMs >= limits.idleMs) {
      this.close(`no traffic for ${limits.idleMs} ms`)
    }
  }

  close(reason: string): void {
    if (!this.#isOpen) return
    this.#connection.close()
    this.#finish(reason)
  }

  /** Closes, and tells the client why if its protocol can. */
  refuse(reason: string): void {
    this.#connection.refuse?.(reason)
    this.close(reason)
  }

  readonly #writeNext = (): void => {
    const write = this.#isWriting ? undefined : this.#queue.take()
    if (write === undefined) return
    this.#isWriting = true
    const { out, listeners, isText } = write
    const bytes = out.memory.subarray(0, out.at)
    let left = bytes.length
    const onPiece = (count: number): void => {
      left -= count
      this.#queuedBytes -= count
      this.#lastActiveMs = this.#parts.clock.nowMs()
      this.#sent.release(count)
    }
    const onWritten = (): void => {
      onPiece(left)
      this.#isWriting = false
      if (!this.#isOpen) return
      for (const listener of listeners) listener.onWritten(this.#lastActiveMs)
      this.#writeNext()
    }
    this.#connection.write(bytes, onWritten, onPiece, isText)
  }

  #onData(piece: Uint8Array): void {
    if (!this.#isOpen) return
    this.#lastActiveMs = this.#parts.clock.nowMs()
    // Most SDKs send one frame in each TLS record, and that needs no copy.
    const mayBeWhole = this.#waitingBytes === 0 && piece.length <= this.#parts.limits.frameBytesMax
    const whole = mayBeWhole ? decodeChannelFrame(piece) : undefined
    if (whole?.type === ChannelType.rpc) return this.#onFrame(whole)
    this.#decoder.adopt(piece)
    while (this.#isOpen) {
      const frame = this.#nextFrame()
      if (frame === undefined) break
      this.#onFrame(frame)
    }
    if (this.#isOpen) this.#countMemory(this.#decoder.waitingBytes)
  }

  #nextFrame(): ChannelFrame | undefined {
    try {
      return this.#decoder.next()
    } catch (error) {
      if (!isBcosError(error, 'PROTOCOL_INVALID_FRAME')) throw error
      this.close(error.message)
      return undefined
    }
  }

  /** A frame with the seq of an open request is its answer, whatever its type (protocol/channel §10). */
  #onFrame(frame: ChannelFrame): void {
    const request = this.#requests.size === 0 ? undefined : this.#requests.get(frame.seq)
    if (request === undefined) {
      this.#handler?.onFrame(frame, this)
      return
    }
    this.#requests.delete(frame.seq)
    request.cancelTimeout()
    request.resolve(frame)
  }

  #countMemory(waitingBytes: number): void {
    const change = waitingBytes - this.#waitingBytes
    this.#waitingBytes = waitingBytes
    if (change > 0) this.#received.hold(change)
    else this.#received.release(-change)
  }

  #finish(reason: string): void {
    if (!this.#isOpen) return
    this.#isOpen = false
    this.#received.end()
    this.#sent.end()
    this.#queue.clear()
    for (const request of this.#requests.values()) {
      request.cancelTimeout()
      request.resolve(undefined)
    }
    this.#requests.clear()
    this.#parts.log.info('Client disconnected', { endpoint: this.remote, reason })
    this.#handler?.onClose(this)
  }
}
