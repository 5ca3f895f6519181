/**
 * Short answers and headers of HTTP.
 * @module
 */
import { Buffer } from 'node:buffer'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import type { Refusal } from './access/refusal.ts'

export const JSON_TYPE = { 'Content-Type': 'application/json' } as const

export function refuse(response: ServerResponse, refusal: Refusal): void {
  const { status, body, retryAfterSeconds } = refusal
  if (status === 401) response.setHeader('WWW-Authenticate', 'Bearer')
  if (status === 429) response.setHeader('Retry-After', retryAfterSeconds)
  respond(response, status, body)
}

export function refuseMethod(request: IncomingMessage, response: ServerResponse): void {
  const { 'content-length': length = '0', 'transfer-encoding': encoding } = request.headers
  if (length !== '0' || encoding !== undefined) request.destroy()
  else respond(response, 405, 'Not allowed HTTP Method')
}

/** Closes a connection whose request cannot be parsed. Headers that are too long get an answer with the reason. */
export function refuseMalformed(error: Error, socket: Duplex): void {
  const close = (): void => void socket.destroy()
  if (!('code' in error) || error.code !== 'HPE_HEADER_OVERFLOW') close()
  else if (socket.writable) socket.end(HEADERS_TOO_LONG, close)
}

const HEADERS_TOO_LONG =
  'HTTP/1.1 431 Request Header Fields Too Large\r\nConnection: close\r\nContent-Length: 0\r\n\r\n'

/** Sends an HTTP response. Header and body go out together when both are text. */
export function respond(response: ServerResponse, status: number, body: string): void {
  response.writeHead(status, { ...JSON_TYPE, 'Content-Length': Buffer.byteLength(body) })
  response.end(body)
}

/** Headers that allow a browser to show the answer to the page. */
export function allowPage(response: ServerResponse, origin: string): void {
  response.setHeader('Access-Control-Allow-Origin', origin)
  response.setHeader('Access-Control-Allow-Methods', 'POST, OPTIONS')
  // Chromium requests this before a page of another machine may access a local address.
  response.setHeader('Access-Control-Allow-Private-Network', 'true')
  response.setHeader('Access-Control-Expose-Headers', 'Retry-After')
  response.setHeader('Vary', 'Origin')
}

export function respondToOptions({ headers }: IncomingMessage, response: ServerResponse): void {
  response.writeHead(200, {
    Allow: 'POST, OPTIONS',
    // All requested headers are allowed, because the origin decides about access. Tokens and libraries bring headers of their own.
    'Access-Control-Allow-Headers':
      headers['access-control-request-headers'] ?? 'origin, content-type, accept',
    DAV: '1',
    'Content-Length': 0,
  })
  response.end()
}
