import { connect, type Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { concatBytes } from '@bcos-ts/common'
import { NationalLink, type NationalLinkInit, type Turn } from './link.ts'
import type { NationalPeer } from './peer.ts'
import { encodeSession } from './session.ts'

/** How long a peer may take to read the alert before the connection is cut. */
const ALERT_MS = 1000
/** Encrypted at once, which takes about a millisecond. */
const PIECE_BYTES = 131_072

/** A socket, or another stream. */
export type Carrier = Duplex & Partial<Omit<Socket, keyof Duplex>>

/**
 * A stream over national TLS, similar to a `TLSSocket`: emits `secureConnect` after the handshake, `session` when the
 * session can be resumed, and `error` when the handshake fails.
 */
export class NationalSocket extends Duplex {
  readonly encrypted = true
  readonly #socket: Carrier
  readonly #link: NationalLink
  readonly #isClient: boolean
  #isAnnounced = false
  #hasPeerEnded = false
  #hasFailed = false
  /** A write that waits for the handshake. */
  #waiting: (() => void) | undefined

  constructor(socket: Carrier, init: NationalLinkInit) {
    super({ allowHalfOpen: false })
    this.#socket = socket
    this.#isClient = init.role === 'client'
    this.#link = new NationalLink(init)
    socket.on('data', (bytes: Uint8Array) => this.#onTurn(this.#link.receive(bytes)))
    socket.on('error', (error) => this.destroy(error))
    socket.on('end', () => this.#onEnd())
    socket.on('close', () => this.destroy())
    socket.on('timeout', () => this.emit('timeout'))
    if (socket.connecting === true) {
      socket.once('connect', () => {
        this.emit('connect')
        this.#start()
      })
    } else {
      this.#start()
    }
  }

  /** The proven identity of the peer, after the handshake. A client of TLCP may have none. */
  get peer(): NationalPeer | undefined {
    return this.#link.peer
  }

  /** Whether the certificates of the peer were checked and are valid. */
  get authorized(): boolean {
    return this.peer !== undefined && this.peer.fault === undefined
  }

  /** Why the certificates of the peer are not valid, if this side accepts any. */
  get authorizationError(): string | undefined {
    return this.peer?.fault
  }

  /** On a server: the host name that the client has sent. */
  get servername(): string | undefined {
    return this.#link.serverName
  }

  /** `TLCP 1.1`, for example. */
  getProtocol(): string {
    return this.#link.protocol
  }

  /** `name` is available after the greetings of both sides. */
  getCipher(): { readonly name: string | undefined; readonly version: string } {
    return { name: this.#link.suite, version: this.#link.protocol }
  }

  /**
   * The session, for the option `session` of the next connection to the same server. It contains a secret. `undefined`
   * before the handshake, and when the server keeps no sessions.
   */
  getSession(): Uint8Array | undefined {
    const { session } = this.#link
    return session && encodeSession(session)
  }

  isSessionReused(): boolean {
    return this.#link.isResumed
  }

  get connecting(): boolean {
    return this.#socket.connecting === true
  }

  get remoteAddress(): string | undefined {
    return this.#socket.remoteAddress
  }

  get remoteFamily(): string | undefined {
    return this.#socket.remoteFamily
  }

  get remotePort(): number | undefined {
    return this.#socket.remotePort
  }

  get localAddress(): string | undefined {
    return this.#socket.localAddress
  }

  get localPort(): number | undefined {
    return this.#socket.localPort
  }

  setNoDelay(isOn = true): this {
    this.#socket.setNoDelay?.(isOn)
    return this
  }

  setKeepAlive(isOn = false, initialDelayMs = 0): this {
    this.#socket.setKeepAlive?.(isOn, initialDelayMs)
    return this
  }

  setTimeout(ms: number, onTimeout?: () => void): this {
    if (onTimeout !== undefined) {
      if (ms === 0) this.off('timeout', onTimeout)
      else this.once('timeout', onTimeout)
    }
    this.#socket.setTimeout?.(ms)
    return this
  }

  ref(): this {
    this.#socket.ref?.()
    return this
  }

  unref(): this {
    this.#socket.unref?.()
    return this
  }

  override _read(): void {
    this.#socket.resume()
  }

  override _write(
    chunk: Uint8Array,
    _encoding: BufferEncoding,
    done: (error?: Error | null) => void,
  ): void {
    if (this.#isAnnounced) this.#writePieces(chunk, done)
    else this.#waiting = () => this.#writePieces(chunk, done)
  }

  /** Encrypts the next piece when the last one was sent, so that other work gets its turn and memory stays small. */
  #writePieces(data: Uint8Array, done: (error?: Error | null) => void): void {
    if (!this.#link.isOpen) {
      done()
      return
    }
    const rest = data.subarray(PIECE_BYTES)
    this.#socket.write(this.#link.write(data.subarray(0, PIECE_BYTES)), (error) => {
      if (rest.length === 0 || error instanceof Error) done(error)
      else this.#writePieces(rest, done)
    })
  }

  override _writev(
    chunks: { readonly chunk: Uint8Array }[],
    done: (error?: Error | null) => void,
  ): void {
    this._write(concatBytes(...chunks.map(({ chunk }) => chunk)), 'binary', done)
  }

  override _final(done: (error?: Error | null) => void): void {
    this.#socket.end(this.#link.close(), () => done())
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    if (this.#hasFailed && !this.#socket.destroyed) this.#endAfterAlert()
    else this.#socket.destroy()
    done(error)
  }

  /** Reads and drops the rest: a connection that is closed with unread data discards the alert on its way. */
  #endAfterAlert(): void {
    const force = setTimeout(() => this.#socket.destroy(), ALERT_MS)
    this.#socket.once('close', () => clearTimeout(force))
    this.#socket.end()
    this.#socket.resume()
  }

  #start(): void {
    const first = this.#link.start()
    if (first.length > 0) this.#socket.write(first)
  }

  #onTurn({ send, data, isOver, failure }: Turn): void {
    if (this.destroyed) return
    if (send.length > 0) this.#socket.write(send)
    // The peer may have closed the connection in the same packet.
    if (this.#link.isProven && !this.#isAnnounced) this.#announce()
    let hasRoom = true
    for (const piece of data) hasRoom = this.push(piece)
    if (!hasRoom) this.#socket.pause()
    if (failure !== undefined) {
      this.#hasFailed = true
      this.destroy(failure)
    } else if (isOver && !this.#hasPeerEnded) {
      this.#hasPeerEnded = true
      this.push(null)
    }
  }

  #announce(): void {
    this.#isAnnounced = true
    this.emit('secureConnect')
    const session = this.#isClient ? this.getSession() : undefined
    if (session !== undefined) this.emit('session', session)
    this.#waiting?.()
    this.#waiting = undefined
  }

  /** Without the closing alert, data may be incomplete. Some peers do not answer the alert of this side. */
  #onEnd(): void {
    if (this.#hasPeerEnded || this.destroyed) return
    if (this.writableFinished) this.push(null)
    else this.destroy(new Error('the connection was interrupted'))
  }
}

export interface NationalConnectOptions extends Pick<NationalLinkInit, 'credentials' | 'clock'> {
  readonly host: string
  readonly port: number
}

/** The counterpart of `tls.connect` for 2.x chains: returns a stream that emits `secureConnect` or `error`. */
export function connectNational({ host, port, ...link }: NationalConnectOptions): NationalSocket {
  return new NationalSocket(connect({ host, port, noDelay: true }), { ...link, role: 'client' })
}
