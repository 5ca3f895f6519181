import { messageOf, systemTimers } from '@bcos-ts/common'
import { NoConnectionError, RequestTooLongError } from '../errors.ts'
import type { Transport } from '../transport.ts'
import { readAnswer, requestText } from './json-rpc.ts'
import { assertTimeout } from './timeout.ts'

declare function fetch(
  url: string,
  init: {
    method: string
    headers: Record<string, string>
    body: string
    signal: unknown
    redirect: 'follow' | 'manual'
  },
): Promise<{ readonly status: number; text(): Promise<string> }>
declare const DOMException: new (message: string, name: string) => Error
declare class AbortController {
  readonly signal: unknown
  abort(reason?: Error): void
}

/** The JSON-RPC port of one node, and how long a request may take. */
export interface HttpTransportInit {
  /** JSON-RPC address of a node, such as `http://127.0.0.1:8545`. */
  readonly url: string
  /**
   * @default 10_000
   */
  readonly timeoutMs?: number
  /** Token of the node (`management.token` in its folder), needed to change groups and peers. */
  readonly token?: string | undefined
  /**
   * Set it to `false` for the node of another member: a redirect can send the request to any address.
   * @default true
   */
  readonly followsRedirects?: boolean
}

const TIMEOUT_MS_DEFAULT = 10_000
const TOO_LONG = 413
/** Browsers show every redirect as 0. */
const REDIRECTS: ReadonlySet<number> = new Set([0, 301, 302, 303, 307, 308])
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

/** JSON-RPC over HTTP. Nodes cannot push, so blocks and events are requested. */
export function httpTransport({
  url: given,
  timeoutMs = TIMEOUT_MS_DEFAULT,
  token,
  followsRedirects = true,
}: HttpTransportInit): Transport {
  assertTimeout(timeoutMs)
  // Other text without a scheme may be a path of the page in a browser.
  const url = /^(?:[\w.-]+|\[[\da-f:]+\]):\d+(?:\/|$)/i.test(given) ? `http://${given}` : given
  const headers = {
    'Content-Type': 'application/json',
    ...(token !== undefined && { Authorization: `Bearer ${token}` }),
  }
  const redirect = followsRedirects ? 'follow' : 'manual'
  let id = 0
  let isClosed = false
  const pending = new Set<AbortController>()
  const post = async (body: string): Promise<string> => {
    if (isClosed) throw new NoConnectionError(url, 'the transport was closed', { wasSent: false })
    // Node.js 20 can collect a timeout inside `AbortSignal.any` as garbage, and the request then has no deadline.
    const request = new AbortController()
    const cancelDeadline = systemTimers.after(timeoutMs, () =>
      request.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError')),
    )
    pending.add(request)
    let answer: { readonly status: number; readonly text: string }
    try {
      const response = await fetch(url, {
        method: 'POST',
        headers,
        body,
        redirect,
        signal: request.signal,
      })
      answer = { status: response.status, text: await response.text() }
    } catch (error) {
      const reason = causeOf(error)
      // A route can also vanish under an open connection.
      const wasSent = !UNSENT.has(reason.code) || /^(?:read|write) /.test(reason.text)
      throw new NoConnectionError(url, reason.text, {
        wasSent,
        cause: error,
        ...(/invalid url|unknown scheme/i.test(reason.text) && { advice: NO_URL }),
        ...(reason.text === 'bad port' && { advice: REFUSED_PORT }),
      })
    } finally {
      cancelDeadline()
      pending.delete(request)
    }
    if (answer.status === TOO_LONG) throw new RequestTooLongError(url, body.length)
    if (REDIRECTS.has(answer.status)) {
      const advice = 'give the address of the node itself'
      throw new NoConnectionError(url, 'it redirects the request', { wasSent: true, advice })
    }
    return answer.text
  }
  return {
    async request(method, params) {
      id += 1
      return readAnswer(method, await post(requestText(method, params, id)))
    },
    close() {
      isClosed = true
      for (const request of pending) request.abort()
      return Promise.resolve()
    },
  }
}

/** The cause of Node's `fetch failed`. */
function causeOf(error: unknown): { readonly text: string; readonly code: unknown } {
  const cause = error instanceof Error && error.cause !== undefined ? error.cause : error
  const code = typeof cause === 'object' && cause !== null && 'code' in cause ? cause.code : ''
  return { text: messageOf(cause) || String(code), code }
}
