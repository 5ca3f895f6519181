/**
 * A small plain HTTP server with limits, for consoles and control interfaces. Node.js only.
 * @module
 */
import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { BcosError, fromUtf8Document, listenAdvice, messageOf } from '@bcos-ts/common/internal'
import { readBodyBytes } from './body-bytes.ts'

/** Where a server listens, and its limits. */
export interface HttpListenerInit {
  readonly host: string
  /** 0 selects a free one. */
  readonly port: number
  /** How long a client may take to send a request, and may pause while it reads the answer, ms. @default 10_000 */
  readonly deadlineMs?: number
  /** Another limit for the pauses while a client reads, ms. @default `deadlineMs` */
  readonly stallMs?: number
  /** How long a client may take for a body that its handler has allowed to be slow, ms. @default `deadlineMs` */
  readonly slowBodyMs?: number
  /** The most bytes in the address and the headers of a request. By default, the limit of Node.js. */
  readonly headerBytesMax?: number
}

/** A running server. */
export interface HttpListener {
  readonly port: number
  /** Also closes the open connections. */
  stop(): Promise<void>
}

/** A request and its answer. */
export interface Exchange {
  readonly request: IncomingMessage
  readonly response: ServerResponse
  /** Path and query of the request. The host is always `localhost`. */
  readonly url: URL
  /** Gives the body the time of `slowBodyMs`. Call it only for a client that has logged in. */
  readonly allowSlowBody?: () => void
}

/** Answers a request. When it throws, the client receives status 500 with the message. */
export type HttpHandler = (exchange: Exchange) => void | Promise<void>

/** A server cannot open its port. */
export class HttpListenFailedError extends BcosError<
  'HTTP_LISTEN_FAILED',
  { readonly endpoint: string; readonly reason: string }
> {
  override readonly name = 'HttpListenFailedError'

  constructor(endpoint: string, cause: unknown) {
    const reason = messageOf(cause)
    super(
      'HTTP_LISTEN_FAILED',
      `cannot listen on ${endpoint}: ${listenAdvice(cause)} (${reason})`,
      {
        details: { endpoint, reason },
        cause,
      },
    )
  }
}

const DEADLINE_MS = 10_000
const CONNECTIONS_MAX = 1000

/** Starts a server. Throws `HTTP_LISTEN_FAILED`. */
export async function serveHttp(
  init: HttpListenerInit,
  handler: HttpHandler,
): Promise<HttpListener> {
  const { host, port, deadlineMs = DEADLINE_MS, stallMs = deadlineMs, slowBodyMs } = init
  const options = {
    requestTimeout: slowBodyMs ?? deadlineMs,
    headersTimeout: deadlineMs,
    maxHeaderSize: init.headerBytesMax,
    connectionsCheckingInterval: Math.min(deadlineMs, 1000),
  }
  const { createServer } = process.getBuiltinModule('node:http')
  const server = createServer(options, (request, response) => {
    // A handler may take longer. Only a client that does not read is disconnected.
    response.setTimeout(stallMs, () => response.writableLength > 0 && response.destroy())
    void answer(
      request,
      response,
      handler,
      slowBodyMs === undefined ? undefined : limitBody(request, deadlineMs),
    )
  })
  server.maxConnections = CONNECTIONS_MAX
  try {
    await once(server.listen(port, host), 'listening')
  } catch (error) {
    throw new HttpListenFailedError(`${host}:${port}`, error)
  }
  const address = server.address()
  return {
    port: typeof address === 'object' && address !== null ? address.port : port,
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve()).closeAllConnections()
      }),
  }
}

/** Disconnects a client whose body is not complete in time. Returns a function that lifts this limit. */
function limitBody(request: IncomingMessage, deadlineMs: number): () => void {
  const timer = setTimeout(() => request.complete || request.destroy(), deadlineMs).unref()
  const lift = (): void => clearTimeout(timer)
  request.once('close', lift)
  return lift
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  handler: HttpHandler,
  allowSlowBody: (() => void) | undefined,
): Promise<void> {
  const target = `http://localhost${request.url ?? '/'}`
  const exchange = {
    request,
    response,
    url: new URL(URL.canParse(target) ? target : 'http://localhost/'),
    ...(allowSlowBody && { allowSlowBody }),
  }
  try {
    await handler(exchange)
  } catch (error) {
    if (response.headersSent) response.destroy()
    else sendJson(exchange, 500, { reason: messageOf(error) })
  }
}

/**
 * The body as UTF-8 text; `undefined` when it is longer than allowed, or the client has disconnected. The rest of a long
 * body is ignored until the deadline, because many clients read the refusal only after they have sent everything.
 */
export async function readBody(
  request: IncomingMessage,
  bytesMax: number,
): Promise<string | undefined> {
  const bytes = await readBodyBytes(request, bytesMax)
  return bytes && fromUtf8Document(bytes)
}

/** Answers with JSON, which clients must not cache. */
export function sendJson({ response }: Exchange, status: number, value: unknown): void {
  response.writeHead(status, { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' })
  response.end(JSON.stringify(value))
}
