/**
 * Channel frames over WebSockets that come in on the HTTP port: what a browser, or anybody without certificates,
 * hears nodes say first. One binary message is one frame, and a text message is JSON-RPC. The trust is that of the HTTP port: loopback only.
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
  type Logger,
  systemClock,
} from '@bcos-ts/common'
import { type WebSocket, WebSocketServer } from 'ws'
import type { ClientListener } from './channel/server.ts'
import type { ClientConnection, ClientHandler } from './channel/session.ts'
import { type ClientBytes, type ClientMemory, requestMemory } from './clients/client-memory.ts'
import { ConnectionShare } from './clients/connection-share.ts'
import { writePieces } from './clients/write-pieces.ts'
import type { HttpServer, HttpUpgrade } from './http.ts'
import { WebOrigins } from './web-origins.ts'

/** The same limit as for a body over HTTP. */
const MESSAGE_BYTES_MAX = 16_777_216
const MESSAGES_BYTES_MAX = 268_435_456
/** Time limit for a client to close its side. */
const CLOSE_MS = 5000
const KEEP_ALIVE_MS = 60_000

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
  /** When all places are in use, the address with the most connections loses an idle one. @default 1024 in total */
  readonly limits?: Partial<AcceptLimits>
}

/** Accepts SDKs over WebSocket. */
export class WebSocketListener implements ClientListener {
  readonly #init: WebSocketListenerInit
  readonly #origins: WebOrigins
  readonly #log: Logger
  readonly #server: WebSocketServer
  readonly #share: ConnectionShare
  readonly #memory: ClientMemory
  readonly #open = new Set<WebSocket>()
  #stop: (() => void) | undefined

  constructor(init: WebSocketListenerInit, { logger }: { readonly logger: Logger }) {
    this.#init = init
    this.#origins = new WebOrigins(init.allowedOrigins)
    this.#log = logger.child('CHANNEL', 'WS')
    const { connectionsMax = ACCEPT_LIMITS_DEFAULT.connectionsMax, connectionsPerAddressMax } =
      init.limits ?? {}
    this.#share = new ConnectionShare({ connectionsMax, connectionsPerAddressMax }, this.#log)
    const parts = { clock: systemClock, logger }
    this.#memory = requestMemory(parts, init.messagesBytesMax ?? MESSAGES_BYTES_MAX)
    this.#server = new WebSocketServer({
      noServer: true,
      clientTracking: false,
      perMessageDeflate: false,
      maxPayload: init.messageBytesMax ?? MESSAGE_BYTES_MAX,
    })
  }

  /** Receives clients from the HTTP server, before or after its start. */
  listen(onClient: (connection: ClientConnection) => void): Promise<void> {
    this.#stop = this.#init.http.onUpgrade((upgrade) => this.#admit(upgrade, onClient))
    return Promise.resolve()
  }

  close(): Promise<void> {
    this.#stop?.()
    this.#stop = undefined
    for (const socket of this.#open) socket.terminate()
    return Promise.resolve()
  }

  #admit(
    { request, socket, head }: HttpUpgrade,
    onClient: (connection: ClientConnection) => void,
  ): void {
    const { remoteAddress = '', remotePort = 0 } = request.socket
    const { origin } = request.headers
    if (!this.#origins.isAllowed(origin)) {
      this.#log.warn('A web page was refused', { origin })
      refuse(socket, '403 Forbidden', `rpc.allowed_origin in config.ini does not name ${origin}`)
      return
    }
    const place = this.#share.enter(remoteAddress, () => socket.destroy())
    socket.once('close', place.leave)
    socket.on('data', place.touch)
    this.#server.handleUpgrade(request, socket, head, (client) => {
      const remote = `${remoteAddress.includes(':') ? `[${remoteAddress}]` : remoteAddress}:${remotePort}`
      this.#open.add(client)
      client.once('close', () => this.#open.delete(client))
      const refusal = this.#init.http.managementRefusal(request)
      // A client that only waits for notifications sends nothing, and may have vanished.
      request.socket.setKeepAlive(true, KEEP_ALIVE_MS)
      const parts = { socket, memory: this.#memory, refusal, path: request.url ?? '/' }
      onClient(new WebSocketConnection(client, remote, parts))
    })
  }
}

class WebSocketConnection implements ClientConnection {
  readonly remote: string
  /** WebSocket clients have no certificate. */
  readonly sdkKey = undefined
  readonly managementRefusal: string | undefined
  readonly path: string
  readonly #client: WebSocket
  readonly #held: ClientBytes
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
    }: {
      readonly socket: Duplex
      readonly memory: ClientMemory
      readonly refusal: string | undefined
      readonly path: string
    },
  ) {
    this.remote = remote
    this.managementRefusal = refusal
    this.path = path
    this.#client = client
    this.#held = memory.open(remote, () => client.close(TOO_BIG, 'too many unfinished messages'))
    client.binaryType = 'arraybuffer'
    client.on('error', (error) => (this.#reason = error.message))
    client.on('close', () => {
      this.#held.end()
      this.#handler?.onClose(this.#reason)
    })
    socket.on('data', (piece: Uint8Array) => {
      this.#waitingBytes += piece.length
      this.#held.hold(piece.length)
    })
  }

  open(handler: ClientHandler): void {
    this.#handler = handler
    this.#client.on('message', (data) => {
      this.#held.release(this.#waitingBytes)
      this.#waitingBytes = 0
      if (this.#client.readyState !== this.#client.OPEN) return
      if (!(data instanceof ArrayBuffer)) {
        handler.onText?.(Array.isArray(data) ? concatBytes(...data) : data)
        return
      }
      const frame = new Uint8Array(data)
      if (isOneFrame(frame)) handler.onData(frame)
      else this.#client.close(POLICY_VIOLATION, 'one message is one frame')
    })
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

function refuse(socket: Duplex, status: string, reason: string): void {
  socket.once('finish', () => socket.destroy())
  socket.end(
    `HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: ${reason.length}\r\n\r\n${reason}`,
    'latin1',
  )
}
