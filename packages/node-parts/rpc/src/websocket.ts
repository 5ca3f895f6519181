/**
 * Channel frames over WebSockets on the HTTP port, through which a browser or another client without certificates receives the pushes of a
 * node. One binary message is one frame, and a text message is JSON-RPC. TLS and tokens are those of the HTTP port.
 *
 * @example
 * ```ts
 * import { ChannelServer } from '@bcos-ts/rpc/channel'
 * import { HttpServer } from '@bcos-ts/rpc/http'
 * import { WebSocketListener } from '@bcos-ts/rpc/websocket'
 *
 * const http = new HttpServer({ host: '127.0.0.1', port: 8545 }, { rpc, logger })
 * const listener = new WebSocketListener({ http }, { logger })
 * const channel = new ChannelServer({ listeners: [listener] }, { rpc, node, clock, timers, random, logger })
 * await channel.start()
 * await http.start()
 * ```
 * @module
 */
import type { Duplex } from 'node:stream'
import {
  ACCEPT_LIMITS_DEFAULT,
  type AcceptLimits,
  concatBytes,
  every,
  type Logger,
  systemClock,
  systemTimers,
  type Timers,
  utf8,
} from '@bcos-ts/common/internal'
import type { WebSocket, WebSocketServer } from 'ws'
import type { Visitor } from './access/gate.ts'
import { Refusal, tooMuch } from './access/refusal.ts'
import type { ClientListener } from './channel/server.ts'
import type { ClientConnection, ClientHandler } from './channel/session.ts'
import { type ClientBytes, type ClientMemory, requestMemory } from './clients/client-memory.ts'
import { ConnectionShare } from './clients/connection-share.ts'
import { PacedInput } from './clients/paced-input.ts'
import { writePieces } from './clients/write-pieces.ts'
import type { HttpServer, HttpUpgrade } from './http.ts'
import { pathOf } from './management-access.ts'
import { WebOrigins } from './web-origins.ts'

/** Maximum size of a WebSocket message: the same limit as for a body over HTTP. */
const MESSAGE_BYTES_MAX = 16_777_216
const MESSAGES_BYTES_MAX = 268_435_456
/** Time limit for a client to close its side. */
const CLOSE_MS = 5000
/** Interval of pings. Proxies close a connection after 30 or 60 quiet seconds, and a ping also finds a client that has vanished. */
const PING_MS = 20_000
const TOKEN_CHECK_MS = 1000
/** Header and mask of a ping or pong. */
const CONTROL_BYTES = 6

const POLICY_VIOLATION = 1008
const TOO_BIG = 1009

/** Options of the caller. */
export interface WebSocketListenerInit {
  /** The HTTP server that accepts the connections. */
  readonly http: HttpServer
  /**
   * Web pages that may connect, such as `https://console.example`, in addition to those of this machine. Others are
   * refused, because a browser lets any page connect to the loopback address.
   */
  readonly allowedOrigins?: readonly string[]
  /** @default 16_777_216 */
  readonly messageBytesMax?: number
  /** Maximum size of unfinished messages of all clients. @default 268_435_456 */
  readonly messagesBytesMax?: number
  /** Limits on the number of connections. When they are reached, the address with the most connections loses an idle one. @default 1024 in total */
  readonly limits?: Partial<AcceptLimits>
}

/** Creates the WebSocket server. The library `ws` is imported here, so that a program that imports the node and starts none does not load it. */
async function createServer(maxPayload: number): Promise<WebSocketServer> {
  const ws = await import('ws')
  return new ws.WebSocketServer({
    noServer: true,
    clientTracking: false,
    perMessageDeflate: false,
    maxPayload,
  })
}

/** Accepts SDKs over WebSocket. */
export class WebSocketListener implements ClientListener {
  readonly #init: WebSocketListenerInit
  readonly #origins: WebOrigins
  readonly #log: Logger
  readonly #share: ConnectionShare
  readonly #memory: ClientMemory
  readonly #open = new Set<WebSocketConnection>()
  readonly #timers: Timers
  #stops: (() => void)[] = []

  constructor(
    init: WebSocketListenerInit,
    { logger, timers = systemTimers }: { readonly logger: Logger; readonly timers?: Timers },
  ) {
    this.#timers = timers
    this.#init = init
    this.#origins = new WebOrigins(init.allowedOrigins)
    this.#log = logger.child('CHANNEL', 'WS')
    const { connectionsMax = ACCEPT_LIMITS_DEFAULT.connectionsMax, connectionsPerAddressMax } =
      init.limits ?? {}
    this.#share = new ConnectionShare({ connectionsMax, connectionsPerAddressMax }, this.#log)
    const parts = { clock: systemClock, logger }
    this.#memory = requestMemory(parts, init.messagesBytesMax ?? MESSAGES_BYTES_MAX)
  }

  /** Receives clients from the HTTP server, before or after its start. */
  async listen(onClient: (connection: ClientConnection) => void): Promise<void> {
    const server = createServer(this.#init.messageBytesMax ?? MESSAGE_BYTES_MAX)
    this.#stops = [
      this.#init.http.onUpgrade((upgrade) => void this.#admit(upgrade, server, onClient)),
      every(this.#timers, PING_MS, () => {
        for (const one of this.#open) one.ping()
      }),
      every(this.#timers, TOKEN_CHECK_MS, () => {
        for (const one of this.#open) one.checkToken()
      }),
    ]
    await server
  }

  close(): Promise<void> {
    for (const stop of this.#stops.splice(0)) stop()
    for (const one of this.#open) one.abort()
    return Promise.resolve()
  }

  async #admit(
    { request, socket, head }: HttpUpgrade,
    loading: Promise<WebSocketServer>,
    onClient: (connection: ClientConnection) => void,
  ): Promise<void> {
    const { origin } = request.headers
    if (!this.#origins.isAllowed(origin)) {
      this.#log.warn('A web page was refused', { origin })
      const body = `rpc.allowed_origin in config.ini does not name ${origin}`
      return refuse(socket, { status: 403, body })
    }
    const { gate } = this.#init.http
    const address = gate.proxies.addressOf(request)
    const place = this.#share.enter(address, () => socket.destroy())
    socket.once('close', place.leave)
    const [visitor, server] = await Promise.all([gate.identify(request, address), loading])
    if (visitor instanceof Refusal) return refuse(socket, visitor)
    const { grant } = visitor
    if (grant?.takeBytes(0) === false) return refuse(socket, tooMuch(grant.inputWaitMs()))
    if (this.#stops.length === 0) return void socket.destroy()
    socket.on('data', place.touch)
    return server.handleUpgrade(request, socket, head, (client) => {
      const remote = `${address.includes(':') ? `[${address}]` : address}:${request.socket.remotePort}`
      const refusal = gate.managementRefusal(request)
      const parts = {
        socket,
        memory: this.#memory,
        refusal,
        path: pathOf(request),
        visitor,
        timers: this.#timers,
      }
      const connection = new WebSocketConnection(client, remote, parts)
      this.#open.add(connection)
      client.once('close', () => this.#open.delete(connection))
      onClient(connection)
    })
  }
}

class WebSocketConnection implements ClientConnection {
  readonly remote: string
  /** WebSocket clients have no certificate. */
  readonly sdkKey = undefined
  readonly managementRefusal: string | undefined
  readonly path: string
  readonly visitor: Visitor
  readonly #client: WebSocket
  readonly #held: ClientBytes
  /** Slows the input down to the client's rate. Absent for a client without a rate. */
  readonly #input: PacedInput | undefined
  #handler: ClientHandler | undefined
  #reason = 'closed by the client'
  #waitingBytes = 0
  #isClosing = false
  #isWriting = false

  constructor(
    client: WebSocket,
    remote: string,
    {
      socket,
      memory,
      refusal,
      path,
      visitor,
      timers,
    }: {
      readonly socket: Duplex
      readonly memory: ClientMemory
      readonly refusal: string | undefined
      readonly path: string
      readonly visitor: Visitor
      readonly timers: Timers
    },
  ) {
    this.remote = remote
    this.managementRefusal = refusal
    this.path = path
    this.visitor = visitor
    this.#client = client
    this.#held = memory.open(remote, () => client.close(TOO_BIG, 'too many unfinished messages'))
    const { grant } = visitor
    this.#input =
      grant?.rate === undefined
        ? undefined
        : new PacedInput({
            grant,
            timers,
            socket: client,
            held: memory.open(remote, () => this.refuse('too many messages wait')),
            deliver: (message, isText) => this.#deliver(message, isText),
            answer: (frame) => this.#handler?.answer?.(frame),
          })
    client.binaryType = 'arraybuffer'
    client.on('error', (error) => (this.#reason = error.message))
    client.on('close', () => {
      this.#held.end()
      this.#input?.end()
      this.#handler?.onClose(this.#reason)
    })
    client.on('ping', (data) => this.#onControl(data))
    client.on('pong', (data) => this.#onControl(data))
    socket.on('data', (piece: Uint8Array) => {
      this.#waitingBytes += piece.length
      this.#held.hold(piece.length)
    })
  }

  /** Counts a ping or a pong, and releases its bytes. Otherwise the pongs of many quiet days would add up to an unfinished message. */
  #onControl({ length }: Uint8Array): void {
    const count = Math.min(this.#waitingBytes, length + CONTROL_BYTES)
    this.#waitingBytes -= count
    this.#held.release(count)
    this.#input?.addControl()
  }

  ping(): void {
    if (this.#client.readyState === this.#client.OPEN) this.#client.ping()
  }

  checkToken(): void {
    const reason = this.visitor.grant?.ended()
    if (reason !== undefined) this.refuse(reason)
  }

  /** Closes the WebSocket with a reason. The session ends at once, whether or not the client closes its side. */
  refuse(reason: string): void {
    if (this.#isClosing) return
    this.#client.close(POLICY_VIOLATION, reason)
    this.close()
    this.#handler?.onClose(reason)
    this.#handler = undefined
  }

  open(handler: ClientHandler): void {
    this.#handler = handler
    this.#client.on('message', (data) => {
      this.#held.release(this.#waitingBytes)
      this.#waitingBytes = 0
      if (this.#client.readyState !== this.#client.OPEN) return
      const message = Array.isArray(data) ? concatBytes(...data) : data
      const bytes = message instanceof ArrayBuffer ? new Uint8Array(message) : message
      const isText = bytes === message
      if (!isText && !isOneFrame(bytes))
        this.#client.close(POLICY_VIOLATION, 'one message is one frame')
      else if (this.#input === undefined) this.#deliver(bytes, isText)
      else this.#input.add(bytes, isText)
    })
  }

  #deliver(message: Uint8Array, isText: boolean): void {
    if (isText) this.#handler?.onText?.(message)
    else this.#handler?.onData(message)
  }

  write(
    bytes: Uint8Array,
    onWritten: () => void,
    onPiece?: (count: number) => void,
    isText = false,
  ): void {
    if (this.#isClosing || this.#client.readyState !== this.#client.OPEN) return
    this.#isWriting = true
    writePieces(bytes, {
      write: (piece, fin, onPieceWritten) => {
        this.#client.send(piece, { fin, binary: !isText }, (error) => {
          if (error === undefined || error === null) onPieceWritten()
        })
      },
      onPiece,
      onWritten: () => {
        this.#isWriting = false
        if (this.#isClosing) this.#client.close()
        onWritten()
      },
    })
  }

  close(): void {
    this.#isClosing = true
    this.#input?.end()
    if (!this.#isWriting) this.#client.close()
    const force = setTimeout(() => this.#client.terminate(), CLOSE_MS)
    this.#client.once('close', () => clearTimeout(force))
  }

  abort(): void {
    this.#client.terminate()
  }
}

function isOneFrame(message: Uint8Array): boolean {
  if (message.length < 4) return false
  return new DataView(message.buffer, message.byteOffset).getUint32(0) === message.length
}

function refuse(
  socket: Duplex,
  refusal: Pick<Refusal, 'status' | 'body'> & Partial<Refusal>,
): void {
  const { status, body, retryAfterSeconds = 1 } = refusal
  const retry = status === 429 ? `Retry-After: ${retryAfterSeconds}\r\n` : ''
  socket.once('finish', () => socket.destroy())
  socket.end(
    `HTTP/1.1 ${status} ${process.getBuiltinModule('node:http').STATUS_CODES[status]}\r\n${retry}Connection: close\r\nContent-Length: ${utf8(body).length}\r\n\r\n${body}`,
  )
}
