/**
 * JSON-RPC over plain HTTP (protocol/json-rpc §17). There is no authentication: listen on the loopback address.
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
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import {
  concatBytes,
  EMPTY_BYTES,
  every,
  fromUtf8,
  isBcosError,
  type Logger,
  messageOf,
  type Startable,
  systemClock,
  systemTimers,
} from '@bcos-ts/common'
import { answerMemory, type ClientMemory, requestMemory } from './clients/client-memory.ts'
import { ConnectionShare, type Place } from './clients/connection-share.ts'
import { writePieces } from './clients/write-pieces.ts'
import { DownloadFailures, FAILURE_PATH } from './download-failures.ts'
import { RpcError, RpcListenFailedError } from './errors.ts'
import type { JsonRpc } from './json-rpc.ts'
import { downloadRefusal, type ManagementAccess, managementRefusal } from './management-access.ts'
import type { RpcCaller } from './method.ts'
import { WebOrigins } from './web-origins.ts'

export type { ManagementAccess } from './management-access.ts'

const BODY_BYTES_MAX = 16_777_216
/** A client can read a refusal only after it has sent its whole request, so this multiple of the limit is read and ignored. */
const IGNORED_BODIES = 8
const BODIES_BYTES_MAX = 268_435_456
const CONNECTIONS_MAX = 1024
const REQUEST_MS = 30_000
const KEEP_ALIVE_MS = 60_000
/** Characters. Longer answers are sent in parts and counted until the client has read them. */
const SHORT_ANSWER = 65_536
const TICK_MS = 1000

/** Options of the caller. */
export interface HttpServerInit {
  readonly host: string
  /** 0 selects a free one. */
  readonly port: number
  /**
   * Web pages that may send requests, such as `https://console.example`, in addition to those of this machine. Others
   * are refused, because a browser lets any page send requests to the loopback address.
   */
  readonly allowedOrigins?: readonly string[]
  /** What clients need to change groups and peers. @default nothing */
  readonly management?: ManagementAccess | undefined
  /** @default 16_777_216 */
  readonly bodyBytesMax?: number
  /** Maximum size of all request bodies in transfer. @default 268_435_456 */
  readonly bodiesBytesMax?: number
  /** When all are in use, the address with the most connections loses an idle one. @default 1024 */
  readonly connectionsMax?: number
  /** Time limit for a client to send a request, ms. @default 30_000 */
  readonly requestMs?: number
  /** The text for `GET /metrics`, in the format of Prometheus. @default nothing is served there */
  readonly metrics?: () => string
  /** The same for an asynchronous source, such as `prom-client`. Takes the place of `metrics`. */
  readonly scrape?: () => Promise<string>
  /**
   * Checks for load balancers and service managers, by path. They answer with status 200, or 503 when `isOk` is false.
   * @default none
   */
  readonly probes?: Readonly<Record<string, Probe>>
  /**
   * What clients with the permission to change groups can download, by path. Returns `undefined` for an invalid query,
   * and throws an error with a code when the download is not possible at present.
   * @default nothing
   */
  readonly downloads?: Readonly<Record<string, Download>>
  /** Limits unread answers. The Channel may use the same instance. @default its own */
  readonly answers?: ClientMemory
}

/** Answers a health check over HTTP, given the query of its URL. */
export type Probe = (query: URLSearchParams) => { readonly isOk: boolean; readonly details: object }
/** Supplies the body of a streamed HTTP response; `undefined` for an invalid query. */
export type Download = (query: URLSearchParams) => AsyncIterable<Uint8Array> | undefined

/** Parts that the node provides. */
export interface HttpServerComponents {
  readonly rpc: JsonRpc
  readonly logger: Logger
}

/** Headers of a protocol upgrade. */
const OFFER: ReadonlySet<string> = new Set(['upgrade', 'connection', 'http2-settings'])

const JSON_TYPE = { 'Content-Type': 'application/json' } as const

/** A client that requests a protocol upgrade. `head` contains data that it has already sent. */
export interface HttpUpgrade {
  readonly request: IncomingMessage
  readonly socket: Duplex
  readonly head: Buffer
}

/** Serves JSON-RPC to HTTP clients. */
export class HttpServer implements Startable {
  readonly #init: HttpServerInit
  readonly #origins: WebOrigins
  readonly #rpc: JsonRpc
  readonly #log: Logger
  readonly #server: Server
  readonly #bodyBytesMax: number
  readonly #answers: ClientMemory
  readonly #bodies: ClientMemory
  readonly #share: ConnectionShare
  readonly #places = new WeakMap<Duplex, Place>()
  /** Connections that switched to another protocol. */
  readonly #upgraded = new Set<Duplex>()
  readonly #failures = new DownloadFailures()
  #stopTicks: (() => void) | undefined

  constructor(init: HttpServerInit, { rpc, logger }: HttpServerComponents) {
    this.#init = init
    this.#origins = new WebOrigins(init.allowedOrigins)
    this.#rpc = rpc
    this.#log = logger.child('RPC', 'HTTP')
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
      },
      (request, response) => this.#onRequest(request, response),
    )
    this.#server.on('connection', (socket: Socket) => this.#accept(socket))
    this.#server.on('clientError', (_error, socket) => void socket.destroy())
  }

  /** The port in use, after the start. */
  get port(): number {
    const address = this.#server.address()
    return typeof address === 'object' && address !== null ? address.port : this.#init.port
  }

  /** Throws `RPC_LISTEN_FAILED`. */
  start(): Promise<void> {
    const { host, port } = this.#init
    return new Promise((resolve, reject) => {
      this.#server.once('error', (error) =>
        reject(new RpcListenFailedError(`${host}:${port}`, error.message, error)),
      )
      this.#server.listen(port, host, () => {
        this.#stopTicks = every(systemTimers, TICK_MS, () => this.#answers.dropStalled())
        resolve()
      })
    })
  }

  /** Why the sender may not change groups and peers; `undefined` when it may. */
  managementRefusal(request: IncomingMessage): string | undefined {
    return managementRefusal(request, this.#init.management)
  }

  #accept(socket: Socket): void {
    // The same client arrives a second time after its upgrade request was ignored.
    if (this.#places.has(socket)) return
    const place = this.#share.enter(socket.remoteAddress, () => socket.destroy())
    this.#places.set(socket, place)
    socket.once('close', place.leave)
  }

  /** Passes WebSocket clients to the only handler. */
  onUpgrade(handler: (upgrade: HttpUpgrade) => void): () => void {
    const listener = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
      if (request.headers.upgrade?.toLowerCase() !== 'websocket') {
        this.#receiveAgain({ request, socket, head })
        return
      }
      // From now on the handler manages the connection's place.
      this.#places.get(socket)?.leave()
      this.#upgraded.add(socket)
      socket.once('close', () => this.#upgraded.delete(socket))
      // Without an error listener, a disconnect would end the process.
      socket.on('error', () => socket.destroy())
      handler({ request, socket, head })
    }
    this.#server.on('upgrade', listener)
    return () => void this.#server.off('upgrade', listener)
  }

  /**
   * A server may ignore an upgrade request. Java clients send one for HTTP/2 with each request. Node.js stops parsing
   * after it, so the request is parsed again without this header.
   */
  #receiveAgain({ request, socket, head }: HttpUpgrade): void {
    const { method, url, httpVersion, rawHeaders } = request
    const lines = [`${method} ${url} HTTP/${httpVersion}`]
    for (let at = 0; at < rawHeaders.length; at += 2) {
      const name = rawHeaders[at] ?? ''
      if (!OFFER.has(name.toLowerCase())) lines.push(`${name}: ${rawHeaders[at + 1]}`)
    }
    socket.unshift(Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), head]))
    this.#server.emit('connection', socket)
  }

  stop(): Promise<void> {
    this.#stopTicks?.()
    if (!this.#server.listening) return Promise.resolve()
    return new Promise((resolve) => {
      this.#server.close(() => resolve())
      this.#server.closeAllConnections()
      for (const socket of this.#upgraded) socket.destroy()
    })
  }

  #onRequest(request: IncomingMessage, response: ServerResponse): void {
    // C++ nodes send no such header. In HTTP/1.1 connections stay open by default.
    response.removeHeader('Connection')
    const { origin } = request.headers
    if (!this.#origins.isAllowed(origin)) {
      this.#log.warn('A web page was refused', { origin })
      respond(response, 403, `rpc.allowed_origin in config.ini does not name ${origin}`)
      request.resume()
      return
    }
    if (origin !== undefined) allowPage(response, origin)
    if (request.method === 'POST') this.#receive(request, response)
    else if (request.method === 'OPTIONS') respondToOptions(response)
    else if (this.#isForMetrics(request)) void this.#serveMetrics(response)
    else if (request.method === 'GET') this.#serve(request, response)
    else this.#refuse(request, response)
  }

  #isForMetrics({ method, url }: IncomingMessage): boolean {
    const { scrape, metrics } = this.#init
    return (scrape ?? metrics) !== undefined && method === 'GET' && url === '/metrics'
  }

  async #serveMetrics(response: ServerResponse): Promise<void> {
    try {
      const text = await (this.#init.scrape ?? this.#init.metrics)?.()
      response.writeHead(200, { 'Content-Type': 'text/plain; version=0.0.4' }).end(text)
    } catch (error) {
      this.#log.warn('Metrics cannot be collected', { reason: messageOf(error) })
      respond(response, 500, '{}')
    }
  }

  #serve(request: IncomingMessage, response: ServerResponse): void {
    const [path = '', query] = (request.url ?? '').split('?', 2)
    const { probes = {}, downloads = {}, management } = this.#init
    const probe = Object.hasOwn(probes, path) ? probes[path] : undefined
    const download = Object.hasOwn(downloads, path) ? downloads[path] : undefined
    const parameters = new URLSearchParams(query)
    if (probe !== undefined) {
      const { isOk, details } = probe(parameters)
      respond(response, isOk ? 200 : 503, JSON.stringify(details))
    } else if (download !== undefined) {
      void this.#download(request, response, () => download(parameters))
    } else if (path === FAILURE_PATH && downloadRefusal(request, management) === undefined) {
      const reason = this.#failures.reasonFor(request)
      respond(response, reason === undefined ? 404 : 200, reason ?? 'no such download has failed')
    } else this.#refuse(request, response)
  }

  async #download(
    request: IncomingMessage,
    response: ServerResponse,
    open: () => ReturnType<Download>,
  ): Promise<void> {
    const refusal = downloadRefusal(request, this.#init.management)
    if (refusal !== undefined) {
      respond(response, 401, `not allowed${refusal}`)
      return
    }
    let bytes: AsyncIterable<Uint8Array> | undefined
    try {
      bytes = open()
    } catch (error) {
      if (!isBcosError(error)) throw error
      respond(response, 409, error.message)
      return
    }
    if (bytes === undefined) {
      respond(response, 404, 'there is nothing for this query')
      return
    }
    const place = this.#places.get(request.socket)
    if (place !== undefined) place.isBusy = true
    response.writeHead(200, { 'Content-Type': 'application/octet-stream' })
    try {
      await pipeline(bytes, response)
    } catch (error) {
      // The client detects the missing end.
      this.#failures.note(request, error)
      this.#log.warn('A download ended early', { url: request.url, reason: messageOf(error) })
    }
    if (place !== undefined) place.isBusy = false
  }

  #refuse(request: IncomingMessage, response: ServerResponse): void {
    const { 'content-length': length = '0', 'transfer-encoding': encoding } = request.headers
    if (length !== '0' || encoding !== undefined) {
      request.destroy()
      return
    }
    respond(response, 405, 'Not allowed HTTP Method')
  }

  /** Reads the body, with a limit per client and for all clients. */
  #receive(request: IncomingMessage, response: ServerResponse): void {
    const { socket } = request
    const place = this.#places.get(socket)
    const held = this.#bodies.open(remoteOf(socket), () => request.destroy())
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
      this.#log.warn('Request is too long', { bytes: length, remote: socket.remoteAddress })
    })
    request.on('end', () => {
      held.end()
      if (length > this.#bodyBytesMax) {
        respond(response, 413, tooLong(length, this.#bodyBytesMax))
        return
      }
      const [only = EMPTY_BYTES] = pieces
      const text = fromUtf8(pieces.length === 1 ? only : concatBytes(...pieces))
      const caller = new HttpCaller(request, this.#init.management)
      void this.#answer(text, response, { place, caller })
    })
  }

  async #answer(
    text: string,
    response: ServerResponse,
    { place, caller }: { readonly place: Place | undefined; readonly caller: RpcCaller },
  ): Promise<void> {
    if (place !== undefined) place.isBusy = true
    const answer = await this.#rpc.handle(text, caller)
    if (place !== undefined) place.isBusy = false
    if (response.destroyed) return
    if (answer.length <= SHORT_ANSWER) respond(response, 200, answer)
    else this.#respondInPieces(response, answer, place)
  }

  #respondInPieces(response: ServerResponse, answer: string, place: Place | undefined): void {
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
  readonly #request: IncomingMessage
  readonly #management: ManagementAccess | undefined

  constructor(request: IncomingMessage, management: ManagementAccess | undefined) {
    this.path = request.url ?? '/'
    this.#request = request
    this.#management = management
  }

  /** Few requests need a permission. */
  get managementRefusal(): string | undefined {
    return this.#management && managementRefusal(this.#request, this.#management)
  }
}

function remoteOf(socket: Socket | null): string {
  return `${socket?.remoteAddress}:${socket?.remotePort}`
}

/** Header and body are sent together when both are text. */
function respond(response: ServerResponse, status: number, body: string): void {
  response.writeHead(status, { ...JSON_TYPE, 'Content-Length': Buffer.byteLength(body) })
  response.end(body)
}

function tooLong(bytes: number, bytesMax: number): string {
  const reason = `: it has ${bytes} bytes, and ${bytesMax} are allowed`
  const { number: code, message } = new RpcError('RPC_INVALID_REQUEST', reason)
  return JSON.stringify({ error: { code, message }, id: null, jsonrpc: '2.0' })
}

/** Headers that allow a browser to show the answer to the page. */
function allowPage(response: ServerResponse, origin: string): void {
  response.setHeader('Access-Control-Allow-Origin', origin)
  response.setHeader('Access-Control-Allow-Methods', 'POST, OPTIONS')
  // Chromium requests this before a page of another machine may access a local address.
  response.setHeader('Access-Control-Allow-Private-Network', 'true')
  response.setHeader('Vary', 'Origin')
}

function respondToOptions(response: ServerResponse): void {
  response.writeHead(200, {
    Allow: 'POST, OPTIONS',
    'Access-Control-Allow-Headers': 'origin, content-type, accept',
    DAV: '1',
    'Content-Length': 0,
  })
  response.end()
}
