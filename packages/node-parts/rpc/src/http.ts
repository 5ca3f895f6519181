/**
 * JSON-RPC over HTTP (protocol/json-rpc §17). Without `tls` and `access`, listen only on the loopback address.
 *
 * @example
 * ```ts
 * import { JsonRpc } from '@bcos-ts/rpc'
 * import { HttpServer } from '@bcos-ts/rpc/http'
 *
 * const rpc = new JsonRpc({ node, suite }, logger)
 * const server = new HttpServer({ host: '127.0.0.1', port: 8545 }, { rpc, logger })
 * await server.start()
 * ```
 * @module
 */
import { Buffer } from 'node:buffer'
import { type EventEmitter, once } from 'node:events'
import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import {
  type Clock,
  EMPTY_BYTES,
  every,
  fromUtf8Document,
  type Logger,
  messageOf,
  type Metrics,
  type Startable,
  systemClock,
  systemTimers,
} from '@bcos-ts/common/internal'
import { Gate, type GateInit, type Visitor } from './access/gate.ts'
import { PortTls } from './access/port-tls.ts'
import { Refusal, tooMuch } from './access/refusal.ts'
import type { TlsPair } from './access/tls-chain.ts'
import { answerMemory, type ClientMemory, requestMemory } from './clients/client-memory.ts'
import { ConnectionShare, type ConnectionSlot } from './clients/connection-share.ts'
import { writePieces } from './clients/write-pieces.ts'
import { answerRawBody } from './dispatch/raw-submissions.ts'
import { RpcListenFailedError } from './errors.ts'
import {
  allowPage,
  JSON_TYPE,
  refuse,
  refuseMalformed,
  refuseMethod,
  respond,
  respondToOptions,
} from './http-answers.ts'
import { HttpPages, type HttpPagesInit } from './http-pages.ts'
import { dispatchPartsOf, type JsonRpc } from './json-rpc.ts'
import { pathOf } from './management-access.ts'
import type { RpcCaller } from './method.ts'
import { WebOrigins } from './web-origins.ts'

export type { Download, Probe } from './http-pages.ts'
export type { ManagementAccess } from './management-access.ts'

/** Loads `node:http` without an import, which would read all its exports and so load a whole WebSocket client. */
const { createServer } = process.getBuiltinModule('node:http')

const BODY_BYTES_MAX = 16_777_216
/**
 * How much of an oversized body is read and ignored, as a multiple of the limit. A client can read a refusal only after it has sent its
 * whole request.
 */
const IGNORED_BODIES = 8
const BODIES_BYTES_MAX = 268_435_456
const CONNECTIONS_MAX = 1024
const REQUEST_MS = 30_000
const KEEP_ALIVE_MS = 60_000
/** Maximum number of characters of an answer that is sent at once. Longer answers are sent in parts and counted until the client has read them. */
const SHORT_ANSWER = 65_536
const TICK_MS = 1000

/** Options of the caller. */
export interface HttpServerInit extends GateInit, HttpPagesInit {
  readonly host: string
  /** The port to listen on. 0 selects a free one. */
  readonly port: number
  /**
   * Web pages that may send requests, such as `https://console.example`, in addition to those of this machine. Others
   * are refused, because a browser lets any page send requests to the loopback address.
   */
  readonly allowedOrigins?: readonly string[]
  /** Returns the key and certificate for TLS. Called every second, so that they can be renewed. @default plain HTTP */
  readonly tls?: (() => TlsPair) | undefined
  /** @default 16_777_216 */
  readonly bodyBytesMax?: number
  /** Maximum size of all request bodies in transfer. @default 268_435_456 */
  readonly bodiesBytesMax?: number
  /** Maximum number of connections. When it is reached, the address with the most connections loses an idle one. @default 1024 */
  readonly connectionsMax?: number
  /** Time limit for a client to send a request, ms. @default 30_000 */
  readonly requestMs?: number
  /** Limits unread answers. The Channel may use the same instance. @default its own */
  readonly answers?: ClientMemory
}

/** Parts that the node provides. */
export interface HttpServerComponents {
  readonly rpc: JsonRpc
  readonly logger: Logger
  /** The clock for rates and for the expiry of tokens. @default the system's */
  readonly clock?: Clock
  /** Receives the metric that shows whether the issuer of JWT answers. @default none */
  readonly metrics?: Metrics
}

const asksForWebSocket = ({ headers }: IncomingMessage): boolean =>
  headers.upgrade?.toLowerCase() === 'websocket'

/** A client that requests a protocol upgrade. `head` contains data that it has already sent. */
export interface HttpUpgrade {
  readonly request: IncomingMessage
  readonly socket: Duplex
  readonly head: Buffer
}

/** Serves JSON-RPC to HTTP clients. */
export class HttpServer implements Startable {
  /** Identifies clients, also those of WebSockets. */
  readonly gate: Gate
  readonly #init: HttpServerInit
  readonly #origins: WebOrigins
  readonly #rpc: JsonRpc
  readonly #log: Logger
  readonly #clock: Clock
  readonly #server: Server
  readonly #bodyBytesMax: number
  readonly #answers: ClientMemory
  readonly #bodies: ClientMemory
  readonly #share: ConnectionShare
  /** All connections, also those in a handshake and those that switched to another protocol. */
  readonly #places = new Map<Duplex, ConnectionSlot>()
  readonly #pages: HttpPages
  /** Reads HTTP from a stream. */
  readonly #parse: (stream: Duplex) => void
  #tls: PortTls | undefined
  #stopTicks: (() => void) | undefined

  constructor(
    init: HttpServerInit,
    { rpc, logger, clock = systemClock, metrics }: HttpServerComponents,
  ) {
    this.#init = init
    this.#origins = new WebOrigins(init.allowedOrigins)
    this.#rpc = rpc
    this.#log = logger.child('RPC', 'HTTP')
    this.#clock = clock
    this.gate = new Gate(init, clock, this.#log, metrics)
    this.#pages = new HttpPages(init, this.gate, this.#log)
    this.#bodyBytesMax = init.bodyBytesMax ?? BODY_BYTES_MAX
    const parts = { clock: systemClock, logger }
    this.#answers = init.answers ?? answerMemory(parts)
    this.#bodies = requestMemory(parts, init.bodiesBytesMax ?? BODIES_BYTES_MAX)
    const { connectionsMax = CONNECTIONS_MAX } = init
    this.#share = new ConnectionShare({ connectionsMax }, this.#log)
    const requestTimeout = init.requestMs ?? REQUEST_MS
    this.#server = createServer(
      {
        requestTimeout,
        headersTimeout: requestTimeout,
        connectionsCheckingInterval: Math.min(requestTimeout, 5000),
        keepAliveTimeout: KEEP_ALIVE_MS,
        // Java clients offer HTTP/2 with each request, and a server may ignore that.
        shouldUpgradeCallback: (request) =>
          asksForWebSocket(request) && this.#server.listenerCount('upgrade') > 0,
      },
      (request, response) => this.#onRequest(request, response),
    )
    // The HTTP parser of Node.js is called by hand, so that TLS can come between a connection and the parser.
    const emitter: EventEmitter = this.#server
    const [parse] = emitter.listeners('connection')
    this.#parse = (stream) => void parse?.call(this.#server, stream)
    this.#server.removeAllListeners('connection')
    this.#server.on('connection', (socket: Socket) => this.#accept(socket))
    this.#server.on('clientError', refuseMalformed)
  }

  /** The port in use, after the start. */
  get port(): number {
    const address = this.#server.address()
    return typeof address === 'object' && address !== null ? address.port : this.#init.port
  }

  /** The certificates of TLS that are in use, in PEM. Their file may already contain others. */
  get certificates(): string | undefined {
    return this.#tls?.certificates
  }

  /** Starts to listen. Throws `RPC_LISTEN_FAILED` or `RPC_ACCESS_FILE`. */
  async start(): Promise<void> {
    const { host, port, tls } = this.#init
    this.#tls = tls && new PortTls(tls, this.#log, this.#clock)
    await this.gate.start()
    try {
      await once(this.#server.listen(port, host), 'listening')
    } catch (error) {
      throw new RpcListenFailedError(`${host}:${port}`, messageOf(error), error)
    }
    this.#server.on('error', ({ message: reason }) =>
      this.#log.warn('A client cannot be accepted', { reason }),
    )
    this.#stopTicks = every(systemTimers, TICK_MS, () => {
      this.#answers.dropStalled()
      void this.#tls?.renew()
      this.gate.refresh()
    })
  }

  /** Why the sender may not change groups and peers; `undefined` when it may. */
  managementRefusal(request: IncomingMessage): string | undefined {
    return this.gate.managementRefusal(request)
  }

  #accept(socket: Socket): void {
    this.#seat(socket, socket.remoteAddress)
    if (this.#tls === undefined) {
      this.#parse(socket)
      return
    }
    this.#tls.accept(socket, this.#server.requestTimeout, (stream) => {
      this.#places.get(socket)?.leave()
      this.#seat(stream, stream.remoteAddress)
      this.#parse(stream)
    })
  }

  /** Counts a connection in the share of an address, and no longer in that of its previous address. */
  #seat(socket: Duplex, address: string | undefined): void {
    if (socket.destroyed) return
    if (!this.#places.has(socket)) {
      socket.once('close', () => {
        this.#places.get(socket)?.leave()
        this.#places.delete(socket)
      })
    }
    this.#places.get(socket)?.leave()
    this.#places.set(
      socket,
      this.#share.enter(address, () => socket.destroy()),
    )
  }

  /** Passes WebSocket clients to the only handler. */
  onUpgrade(handler: (upgrade: HttpUpgrade) => void): () => void {
    const listener = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
      // From now on the handler manages the connection's place.
      this.#places.get(socket)?.leave()
      // Without an error listener, a disconnect would end the process.
      socket.on('error', () => socket.destroy())
      handler({ request, socket, head })
    }
    this.#server.on('upgrade', listener)
    return () => void this.#server.off('upgrade', listener)
  }

  stop(): Promise<void> {
    this.#stopTicks?.()
    this.gate.stop()
    if (!this.#server.listening) return Promise.resolve()
    return new Promise((resolve) => {
      this.#server.close(() => resolve())
      for (const socket of this.#places.keys()) socket.destroy()
    })
  }

  #onRequest(request: IncomingMessage, response: ServerResponse): void {
    // C++ nodes send no `Connection` header. In HTTP/1.1 connections stay open by default.
    response.removeHeader('Connection')
    const { origin } = request.headers
    if (!this.#origins.isAllowed(origin)) {
      this.#log.warn('A web page was refused', { origin })
      respond(response, 403, `rpc.allowed_origin in config.ini does not name ${origin}`)
      request.resume()
      return
    }
    if (origin !== undefined) allowPage(response, origin)
    const address = this.gate.proxies.addressOf(request)
    const { method, socket } = request
    // A proxy uses one connection for one client after another.
    if (address !== (socket.remoteAddress ?? '')) this.#seat(socket, address)
    if (method === 'POST') void this.#receive(request, response, address)
    else if (method === 'OPTIONS') respondToOptions(request, response)
    else if (method === 'GET' || method === 'HEAD') void this.#serve(request, response, address)
    else refuseMethod(request, response)
  }

  async #serve(request: IncomingMessage, response: ServerResponse, address: string): Promise<void> {
    const place = this.#places.get(request.socket)
    if (place !== undefined) place.isBusy = true
    await this.#pages.serve(request, response, address)
    if (place !== undefined) place.isBusy = false
  }

  /** Reads the body, with a limit per client and for all clients. */
  async #receive(
    request: IncomingMessage,
    response: ServerResponse,
    address: string,
  ): Promise<void> {
    const { socket } = request
    const visitor = await this.gate.identify(request, address)
    if (request.destroyed) return
    if (visitor instanceof Refusal) {
      refuse(response, visitor)
      return
    }
    const place = this.#places.get(socket)
    const held = this.#bodies.open(`${address}:${socket.remotePort}`, () => request.destroy())
    const pieces: Uint8Array[] = []
    let length = 0
    request.on('data', (piece: Uint8Array) => {
      length += piece.length
      place?.touch()
      if (length > this.#bodyBytesMax) {
        pieces.length = 0
        held.end()
        if (length > this.#bodyBytesMax * IGNORED_BODIES) request.destroy()
        return
      }
      pieces.push(piece)
      held.hold(piece.length)
    })
    request.on('close', () => {
      held.end()
      if (length <= this.#bodyBytesMax) return
      this.#log.warn('Request is too long', { bytes: length, remote: address })
    })
    request.on('end', () => {
      held.end()
      const refusal = this.#refusalOf(length, visitor)
      if (refusal !== undefined) {
        refuse(response, refusal)
        return
      }
      const [only = EMPTY_BYTES] = pieces
      const body = pieces.length === 1 ? only : Buffer.concat(pieces)
      const caller = new HttpCaller(request, this.gate, visitor)
      void this.#answer(body, response, { place, caller })
    })
  }

  #refusalOf(bytes: number, { grant }: Visitor): Refusal | undefined {
    if (bytes > this.#bodyBytesMax) {
      return new Refusal(413, `: it has ${bytes} bytes, and ${this.#bodyBytesMax} are allowed`)
    }
    return grant?.takeBytes(bytes) === false ? tooMuch(grant.inputWaitMs()) : undefined
  }

  async #answer(
    body: Uint8Array,
    response: ServerResponse,
    { place, caller }: { readonly place: ConnectionSlot | undefined; readonly caller: RpcCaller },
  ): Promise<void> {
    if (place !== undefined) place.isBusy = true
    const parts = dispatchPartsOf(this.#rpc)
    const raw = parts && answerRawBody(body, caller, parts)
    const answer = await (raw ?? this.#rpc.handle(fromUtf8Document(body), caller))
    if (place !== undefined) place.isBusy = false
    if (response.destroyed) return
    if (answer.length <= SHORT_ANSWER) respond(response, 200, answer)
    else this.#respondInPieces(response, answer, place)
  }

  #respondInPieces(
    response: ServerResponse,
    answer: string,
    place: ConnectionSlot | undefined,
  ): void {
    const { socket } = response
    const body = Buffer.from(answer)
    const held = this.#answers.open(remoteOf(socket), () => response.destroy())
    held.hold(body.length)
    response.once('close', held.end)
    response.writeHead(200, { ...JSON_TYPE, 'Content-Length': body.length })
    writePieces(body, {
      write: (piece, _isLast, onWritten) => response.write(piece, onWritten),
      onPiece: (count) => {
        held.release(count)
        place?.touch()
      },
      onWritten: () => response.end(),
    })
  }
}

class HttpCaller implements RpcCaller {
  readonly refusals = 'now'
  readonly path: string
  readonly client: string
  readonly admit: RpcCaller['admit']
  readonly mayUseDocuments: boolean | undefined
  readonly rate: number | undefined
  readonly chargeAnswer: RpcCaller['chargeAnswer']
  readonly groups: ReadonlySet<number> | undefined
  readonly #request: IncomingMessage
  readonly #gate: Gate

  constructor(request: IncomingMessage, gate: Gate, { client, grant, hasToken }: Visitor) {
    this.mayUseDocuments = hasToken
    this.path = pathOf(request)
    this.client = client
    this.admit = grant?.admit
    this.rate = grant?.rate
    this.chargeAnswer = grant?.chargeAnswer
    this.groups = grant?.groups
    this.#request = request
    this.#gate = gate
  }

  /** Why the caller may not change groups and peers. It is computed on demand, because few requests need that permission. */
  get managementRefusal(): string | undefined {
    return this.#gate.managementRefusal(this.#request)
  }
}

function remoteOf(socket: Socket | null): string {
  return `${socket?.remoteAddress}:${socket?.remotePort}`
}
