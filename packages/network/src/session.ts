import { type Clock, isBcosError, type Logger, type Timers } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import { RequestFailedError } from './errors.ts'
import { encodeFrame, FrameDecoder, type P2pFrame } from './frame.ts'
import type { Connection, PeerIdentity } from './transport.ts'

/** Maximum number of open requests to one peer. Further ones fail as `busy`. */
const REQUESTS_MAX = 10_000

/** The longest pause in the bytes of a frame that is still arriving. TLS passes on whole records of 16 KiB, which are this far apart at 64 kbit/s. */
const RECORD_GAP_MS = 2000

export interface SessionOptions {
  readonly isCompressing: boolean
  readonly frameBytesMax: number
  /** A peer with more unread data than this is disconnected. */
  readonly sendQueueBytesMax: number
  /** A session without received or sent data for this time is closed. */
  readonly idleMs: number
  /** The node through which the connection is tunnelled. */
  readonly relay?: NodeId | undefined
}

export interface SessionComponents {
  readonly clock: Clock
  readonly timers: Timers
  readonly log: Logger
  /** Creates request numbers. All sessions of a node share one counter. */
  readonly nextSeq: () => number
}

export interface SessionHandler {
  onRequest(frame: P2pFrame, session: Session): void
  onClose(session: Session, reason: string): void
}

/** Measurements to decide whether a session is alive. */
interface SessionVitals {
  readonly nowMs: number
  readonly lastReadMs: number
  /** Last time at which data were sent or none were waiting. */
  readonly lastProgressMs: number
  readonly idleMs: number
}

/** Reason to close a session, if any. Pure function. */
function idleReason(vitals: SessionVitals): string | undefined {
  const { nowMs, lastReadMs, lastProgressMs, idleMs } = vitals
  if (nowMs - lastReadMs >= idleMs) return `nothing received for ${idleMs} ms`
  if (nowMs - lastProgressMs >= idleMs) return `the peer accepted no data for ${idleMs} ms`
  return undefined
}

interface OpenRequest {
  readonly protocolId: number
  readonly resolve: (response: P2pFrame) => void
  readonly reject: (error: RequestFailedError) => void
  readonly cancelTimeout: () => void
}

/** Exchanges frames with one peer over one connection. */
export class Session {
  readonly isInbound: boolean
  readonly openedAtMs: number
  readonly #connection: Connection
  readonly #options: SessionOptions
  readonly #parts: SessionComponents
  readonly #decoder: FrameDecoder
  readonly #requests = new Map<number, OpenRequest>()
  #handler: SessionHandler | undefined
  #isOpen = true
  #lastReadMs: number
  #lastProgressMs: number
  #bytesWritten = 0
  #bytesGone = 0
  #bytesRead = 0

  constructor(
    connection: Connection,
    direction: 'inbound' | 'outbound',
    options: SessionOptions,
    parts: SessionComponents,
  ) {
    this.isInbound = direction === 'inbound'
    this.#connection = connection
    this.#options = options
    this.#parts = parts
    this.#decoder = new FrameDecoder(options.frameBytesMax)
    this.openedAtMs = parts.clock.nowMs()
    this.#lastReadMs = this.openedAtMs
    this.#lastProgressMs = this.openedAtMs
  }

  get peer(): PeerIdentity {
    return this.#connection.peer
  }

  get remote(): string {
    return this.#connection.remote
  }

  get relay(): NodeId | undefined {
    return this.#options.relay
  }

  get readBytes(): number {
    return this.#bytesRead
  }

  get writtenBytes(): number {
    return this.#bytesWritten
  }

  /** The part of {@link writtenBytes} that is not sent yet. */
  get pendingBytes(): number {
    return this.#connection.pendingBytes
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  /** Time since the last received data. */
  get silentMs(): number {
    return this.#parts.clock.nowMs() - this.#lastReadMs
  }

  /** Whether a frame is incomplete, and its bytes keep coming. */
  get isReceiving(): boolean {
    return this.#decoder.hasBytes && this.silentMs < RECORD_GAP_MS
  }

  /** Starts to read. */
  start(handler: SessionHandler): void {
    this.#handler = handler
    this.#connection.open({
      onData: (piece) => this.#onData(piece),
      onClose: (reason) => this.#finish(reason),
    })
  }

  /** Sends a frame. Drops it when the session is closed or the frame is too long. */
  send(frame: P2pFrame): void {
    if (!this.#isOpen) return
    try {
      this.sendEncoded(encodeFrame(frame, this.#options))
    } catch (error) {
      if (!isBcosError(error, 'NETWORK_INVALID_FRAME')) throw error
      this.#parts.log.warn('Message is too long to be sent', { bytes: frame.payload.length })
    }
  }

  /** Sends a frame that was encoded once for several peers. */
  sendEncoded(bytes: Uint8Array): void {
    if (!this.#isOpen) return
    const waiting = this.#connection.pendingBytes
    if (waiting > this.#options.sendQueueBytesMax) {
      this.close(`slow peer: ${waiting} bytes wait to be sent`)
      return
    }
    this.#bytesWritten += bytes.length
    this.#connection.write(bytes)
  }

  /** Sends a request and resolves with its response. Rejects with {@link RequestFailedError}. */
  async request(frame: Omit<P2pFrame, 'seq'>, timeoutMs: number): Promise<P2pFrame> {
    if (!this.#isOpen) throw new RequestFailedError('closed')
    if (this.#requests.size >= REQUESTS_MAX) throw new RequestFailedError('busy')
    const seq = this.#parts.nextSeq()
    const bytes = encodeFrame({ ...frame, seq }, this.#options)
    return new Promise((resolve, reject) => {
      const cancelTimeout = this.#parts.timers.after(timeoutMs, () => {
        this.#requests.delete(seq)
        reject(new RequestFailedError('timeout'))
      })
      this.#requests.set(seq, { protocolId: frame.protocolId, resolve, reject, cancelTimeout })
      this.sendEncoded(bytes)
    })
  }

  /** Delivers a response to its request. Returns `false` when there is none. */
  settle(response: P2pFrame): boolean {
    const request = this.#requests.get(response.seq)
    if (request?.protocolId !== Math.abs(response.protocolId)) return false
    this.#requests.delete(response.seq)
    request.cancelTimeout()
    request.resolve(response)
    return true
  }

  /** Closes the session when the peer has sent or accepted no data for too long. */
  checkIdle(): void {
    const nowMs = this.#parts.clock.nowMs()
    const waiting = this.#connection.pendingBytes
    const gone = this.#bytesWritten - waiting
    if (waiting === 0 || gone > this.#bytesGone) this.#lastProgressMs = nowMs
    this.#bytesGone = gone
    const reason = idleReason({
      nowMs,
      lastReadMs: this.#lastReadMs,
      lastProgressMs: this.#lastProgressMs,
      idleMs: this.#options.idleMs,
    })
    if (reason !== undefined) this.close(reason)
  }

  close(reason: string): void {
    if (!this.#isOpen) return
    this.#connection.close(reason)
    this.#finish(reason)
  }

  #onData(piece: Uint8Array): void {
    if (!this.#isOpen) return
    this.#lastReadMs = this.#parts.clock.nowMs()
    this.#bytesRead += piece.length
    this.#decoder.adopt(piece)
    // A handler may close the session while frames are still queued.
    while (this.#isOpen) {
      const frame = this.#nextFrame()
      if (frame === undefined) return
      this.#onFrame(frame)
    }
  }

  #nextFrame(): P2pFrame | undefined {
    try {
      return this.#decoder.next()
    } catch (error) {
      if (!isBcosError(error, 'NETWORK_INVALID_FRAME')) throw error
      this.close(error.message)
      return undefined
    }
  }

  #onFrame(frame: P2pFrame): void {
    if (frame.protocolId > 0) {
      this.#handler?.onRequest(frame, this)
    } else if (!this.settle(frame)) {
      this.#parts.log.debug('Response without request, may be late', {
        nodeID: this.peer.nodeId,
        protocolID: frame.protocolId,
        seq: frame.seq,
      })
    }
  }

  #finish(reason: string): void {
    if (!this.#isOpen) return
    this.#isOpen = false
    for (const request of this.#requests.values()) {
      request.cancelTimeout()
      request.reject(new RequestFailedError('closed'))
    }
    this.#requests.clear()
    this.#handler?.onClose(this, reason)
  }
}
