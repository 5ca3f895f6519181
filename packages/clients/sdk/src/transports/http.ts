import { isBcosError, messageOf, systemClock, systemTimers } from '@bcos-ts/common/internal'
import {
  isLoopbackUrl,
  type PostAnswer,
  postAnswerOf,
  postLocally,
} from '@bcos-ts/common/internal/loopback'
import { trustingFetch as fetchOfPlatform } from '#trusting-fetch'
import { InvalidAnswerError, NoConnectionError, RequestTooLongError } from '../errors.ts'
import type { Transport } from '../transport.ts'
import {
  credentialHeaders,
  type NodeAddress,
  shownUrl,
  tokenOf,
  withoutLogin,
} from './credentials.ts'
import { statusAdvice, statusText, tlsAdvice } from './http-failure.ts'
import { readAnswer, requestText } from './json-rpc.ts'
import { repeatingRead } from './repeat-read.ts'
import { assertTimeout, startDeadline } from './timeout.ts'
import type { FetchInit } from './trusting-fetch/node.ts'

/** The JSON-RPC port of one node, and how long a request may take. */
export interface HttpTransportInit extends NodeAddress {
  /**
   * @default 10_000
   */
  readonly timeoutMs?: number
  /**
   * Whether redirects are followed. A redirect can send the request to any address. Requests with a token, a login or `ca` never follow
   * one.
   * @default false
   */
  readonly followsRedirects?: boolean
}

const TIMEOUT_MS_DEFAULT = 10_000
const TOO_LONG = 413
const TOO_MANY = 429
/** The HTTP statuses of a redirect. Browsers show every redirect as 0. */
const REDIRECTS: ReadonlySet<number> = new Set([0, 301, 302, 303, 307, 308])
/** The HTTP statuses with which a gateway answers when the node does not. The node may have received the request before. */
const OUTAGES: ReadonlySet<number> = new Set([502, 503, 504])
const NO_URL = 'the address of a node looks like http://127.0.0.1:8545'
const REFUSED_PORT =
  'browsers and Node.js refuse this port: set another rpc.jsonrpc_listen_port in the config.ini of the node'
/** Errors after which the node cannot have received the request. */
const UNSENT: ReadonlySet<unknown> = new Set([
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'UND_ERR_CONNECT_TIMEOUT',
])
/** Errors of a connection that the other side has closed. */
const CLOSED: ReadonlySet<unknown> = new Set(['UND_ERR_SOCKET', 'ECONNRESET', 'EPIPE'])

/**
 * `fetch` with an own certificate authority, where the platform allows one. Its type is written out so that the declaration file needs no
 * `#` import, which older module resolutions cannot resolve.
 */
export const trustingFetch: (url: string, init: FetchInit, ca?: string) => Promise<Response> =
  fetchOfPlatform

type Send = (url: string, request: Required<FetchInit>, ca?: string) => Promise<PostAnswer>

const sendByFetch: Send = async (url, request, ca) =>
  postAnswerOf(await trustingFetch(url, request, ca))

/** JSON-RPC over HTTP. Nodes cannot push, so blocks and events are requested. */
export function httpTransport(init: HttpTransportInit): Transport {
  return transportOver(sendByFetch, init)
}

/**
 * Like {@link httpTransport}, but faster for a loopback address, because it avoids `fetch`. It is only for the programs of bcos-ts: an
 * application may rely on its own `fetch` being used.
 */
export function localTransport(init: HttpTransportInit): Transport {
  if (!isLoopbackUrl(init.url)) return httpTransport(init)
  return transportOver(
    (url, request) =>
      request.redirect === 'follow' ? sendByFetch(url, request) : postLocally(url, request),
    init,
  )
}

function transportOver(send: Send, init: HttpTransportInit): Transport {
  const { url: given, timeoutMs = TIMEOUT_MS_DEFAULT, followsRedirects = false } = init
  assertTimeout(timeoutMs)
  // Only `host:port` gets the scheme `http://`. Other text without a scheme may be a path of the page in a browser.
  const full = /^(?:[^/]*@)?(?:[\w.-]+|\[[\da-f:]+\]):\d+(?:[/?]|$)/i.test(given)
    ? `http://${given}`
    : given
  const [target, url] = [withoutLogin(full), shownUrl(full)]
  const mayFollow = followsRedirects && target === full && !/[?&]token=/.test(full)
  let id = 0
  let isClosed = false
  const pending = new Set<AbortController>()
  const post = async (body: string): Promise<HttpAnswer> => {
    const token =
      (init.token ?? init.getToken) === undefined
        ? undefined
        : await tokenOf(init).catch((error: unknown) => {
            throw new NoConnectionError(url, messageOf(error), {
              wasSent: false,
              advice: 'check the token',
            })
          })
    if (isClosed) throw new NoConnectionError(url, 'the transport was closed', { wasSent: false })
    // Node.js 20 can collect a timeout inside `AbortSignal.any` as garbage, and the request then has no deadline.
    const request = new AbortController()
    const cancelDeadline = startDeadline(systemTimers, timeoutMs, () =>
      request.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
    )
    pending.add(request)
    try {
      const headers = { 'Content-Type': 'application/json', ...credentialHeaders(full, token) }
      const redirect = mayFollow && token === undefined ? 'follow' : 'manual'
      const options = { method: 'POST', headers, body, redirect, signal: request.signal } as const
      return { url, ...(await send(target, options, init.ca)) }
    } catch (error) {
      throw failureOf(url, error)
    } finally {
      cancelDeadline()
      pending.delete(request)
    }
  }
  return {
    async request(method, params) {
      id += 1
      const body = requestText(method, params, id)
      const answer = await repeatingRead(method, () => post(body), hasClosed)
      if (answer.status === TOO_LONG) throw new RequestTooLongError(url, body.length)
      try {
        return resultOf(method, answer)
      } catch (error) {
        throw answer.status === TOO_MANY ? withRetryAfter(error, answer.retryAfter) : error
      }
    },
    close() {
      isClosed = true
      for (const request of pending) request.abort()
      return Promise.resolve()
    },
  }
}

interface HttpAnswer extends PostAnswer {
  readonly url: string
}

/**
 * Marks an error as a refusal for the rate, with the time of the header `Retry-After`. That has seconds or a date, and 0 stands for an
 * unknown time.
 */
function withRetryAfter(error: unknown, header: string | null): unknown {
  if (!isBcosError(error)) return error
  const ms = 1000 * Number(header) || Date.parse(header ?? '') - systemClock.nowMs()
  return Object.assign(error, { details: { ...error.details, retryAfterMs: ms > 0 ? ms : 0 } })
}

function resultOf(method: string, { url, status, text }: HttpAnswer): unknown {
  if (REDIRECTS.has(status)) {
    const advice = 'give the address of the node itself, or the option followsRedirects'
    throw new NoConnectionError(url, 'it redirects the request', { wasSent: true, advice })
  }
  if (OUTAGES.has(status))
    throw new NoConnectionError(url, statusText(status, text), { wasSent: true })
  try {
    return readAnswer(method, text)
  } catch (error) {
    if (!isBcosError(error, 'SDK_INVALID_ANSWER')) throw error
    const reason = `${url} answers with ${statusText(status, text)}; ${statusAdvice(status)}`
    throw new InvalidAnswerError(method, reason)
  }
}

function failureOf(url: string, error: unknown): NoConnectionError {
  const { text, code } = causeOf(error)
  // The text of these errors of the platform is replaced, because it contains the whole address.
  if (/invalid url|unknown scheme|parse url|includes credentials/i.test(text)) {
    return new NoConnectionError(url, 'Invalid URL', { wasSent: false, advice: NO_URL })
  }
  const advice = text === 'bad port' ? REFUSED_PORT : tlsAdvice(code)
  // An error of reading or writing counts as sent, because a route can also vanish under an open connection.
  const wasSent = (advice === undefined && !UNSENT.has(code)) || /^(?:read|write) /.test(text)
  return new NoConnectionError(url, text, {
    wasSent,
    cause: error,
    ...(advice !== undefined && { advice }),
  })
}

function hasClosed(error: unknown): boolean {
  return error instanceof NoConnectionError && CLOSED.has(causeOf(error.cause).code)
}

/** The cause of Node's `fetch failed`. */
function causeOf(error: unknown): { readonly text: string; readonly code: unknown } {
  // In Jest, the errors of Node.js are no instances of `Error`.
  const cause: unknown = Object(error).cause ?? error
  const code = typeof cause === 'object' && cause !== null && 'code' in cause ? cause.code : ''
  return { text: messageOf(cause) || String(code), code }
}
