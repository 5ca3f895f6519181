/**
 * Requests to an OpenTelemetry collector, and the meaning of its answers (OTLP/HTTP).
 * @module
 */
import { Buffer } from 'node:buffer'
import { env } from 'node:process'
import { unescape } from 'node:querystring'
import { type Clock, type Logger, messageOf, type Timers } from '@bcos-ts/common/internal'

const PATH = '/v1/traces'
const TIMEOUT_MS = 10_000
/** OTLP forbids a repetition after every other status. */
const RETRYABLE: ReadonlySet<number> = new Set([429, 502, 503, 504])
const ANSWER_BYTES_MAX = 65_536
const REASON_LENGTH_MAX = 200

export type Outcome =
  | { readonly type: 'accepted' }
  /** The spans are lost: `count` of them after a partial success, or else all. */
  | { readonly type: 'refused'; readonly reason: string; readonly count?: number }
  | { readonly type: 'later'; readonly reason: string; readonly retryAfterMs?: number | undefined }

export class OtlpClient {
  /** Without credentials and query. */
  readonly place: string
  readonly #url: string
  readonly #headers = new Headers()
  readonly #clock: Clock
  readonly #timers: Timers

  constructor(
    endpoint: string,
    headers: Readonly<Record<string, string>> | undefined,
    {
      clock,
      timers,
      log,
    }: { readonly clock: Clock; readonly timers: Timers; readonly log: Logger },
  ) {
    const { origin, pathname, search, username, password } = new URL(endpoint)
    const base = pathname.replace(/\/+$/, '')
    this.place = `${origin}${base}${base.endsWith(PATH) ? '' : PATH}`
    this.#url = `${this.place}${search}`
    this.#clock = clock
    this.#timers = timers
    if (username !== '' || password !== '') {
      const pair = Buffer.from(unescape(`${username}:${password}`))
      this.#headers.set('authorization', `Basic ${pair.toString('base64')}`)
    }
    const pairs = headers === undefined ? headersOfEnvironment() : Object.entries(headers)
    for (const [index, [name, value]] of pairs.entries()) {
      try {
        this.#headers.set(name, value)
      } catch {
        // The error would quote the secret.
        log.warn('A header for the collector is invalid and is not sent', { position: index + 1 })
      }
    }
    this.#headers.set('content-type', 'application/json')
  }

  /** Never rejects. */
  async post(message: object): Promise<Outcome> {
    const deadline = new AbortController()
    const cancel = this.#timers.after(TIMEOUT_MS, () =>
      deadline.abort(new Error(`no answer within ${TIMEOUT_MS / 1000} s`)),
    )
    return this.#post(message, deadline.signal).finally(cancel)
  }

  async #post(message: object, signal: AbortSignal): Promise<Outcome> {
    let response: Response
    try {
      response = await fetch(this.#url, {
        method: 'POST',
        headers: this.#headers,
        body: JSON.stringify(message),
        // A redirect can turn the request into a GET of a login page, and takes the headers elsewhere.
        redirect: 'manual',
        signal,
      })
    } catch (error) {
      const reason = messageOf(error instanceof Error ? (error.cause ?? error) : error)
      return { type: 'later', reason }
    }
    const { ok, status, headers } = response
    const answer = await answerOf(response)
    const reason = `HTTP status ${status}`
    if (RETRYABLE.has(status)) {
      return { type: 'later', reason, retryAfterMs: this.#delayOf(headers.get('retry-after')) }
    }
    if (!ok) return { type: 'refused', reason }
    if (answer === undefined)
      return { type: 'refused', reason: `${reason} without an answer of OTLP` }
    const { partialSuccess } = answer
    const count = Number(partialSuccess?.rejectedSpans)
    if (!(count > 0)) return { type: 'accepted' }
    const why = typeof partialSuccess?.errorMessage === 'string' ? partialSuccess.errorMessage : ''
    return {
      type: 'refused',
      count,
      reason: `${count} spans are rejected: ${why.slice(0, REASON_LENGTH_MAX)}`,
    }
  }

  /** `Retry-After` has seconds or a date. */
  #delayOf(header: string | null): number | undefined {
    if (header === null) return undefined
    const delayMs = /^\d+$/.test(header)
      ? Number(header) * 1000
      : Date.parse(header) - this.#clock.nowMs()
    return Number.isNaN(delayMs) ? undefined : delayMs
  }
}

/** `name=value,name=value`, with percent signs as in addresses. */
function headersOfEnvironment(): readonly (readonly [string, string])[] {
  const text = env['OTEL_EXPORTER_OTLP_TRACES_HEADERS'] || env['OTEL_EXPORTER_OTLP_HEADERS'] || ''
  return text
    .split(',')
    .filter((pair) => pair.trim() !== '')
    .map((pair) => {
      const [, name = '', value = ''] = /^([^=]*)=(.*)$/s.exec(pair) ?? []
      return [name.trim(), unescape(value.trim())]
    })
}

interface Answer {
  readonly partialSuccess?: { readonly rejectedSpans?: unknown; readonly errorMessage?: unknown }
}

/** `undefined` for a body that is long, incomplete or no JSON object. An empty one counts, unless it is a web page. */
async function answerOf({ body, headers }: Response): Promise<Answer | undefined> {
  try {
    let bytes = Buffer.alloc(0)
    for await (const piece of body ?? []) {
      bytes = Buffer.concat([bytes, piece])
      if (bytes.length > ANSWER_BYTES_MAX) return undefined
    }
    if (bytes.length === 0) return /html/i.test(headers.get('content-type') ?? '') ? undefined : {}
    const value: unknown = JSON.parse(bytes.toString())
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? value : undefined
  } catch {
    return undefined
  }
}
