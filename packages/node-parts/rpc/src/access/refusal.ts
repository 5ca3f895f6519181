import { RpcError } from '../errors.ts'

const CODES = {
  401: 'RPC_TOKEN_REFUSED',
  403: 'RPC_ACCESS_DENIED',
  413: 'RPC_INVALID_REQUEST',
  429: 'RPC_OVER_LIMIT',
  503: 'RPC_TOKEN_REFUSED',
} as const

/** The answer to a request of HTTP whose content is not looked at. */
export class Refusal {
  readonly status: number
  readonly body: string
  /** The value of `Retry-After` with status 429. */
  readonly retryAfterSeconds: number

  constructor(status: keyof typeof CODES, reason: string, waitMs = 0) {
    const { number: code, message } = new RpcError(CODES[status], reason)
    this.status = status
    this.retryAfterSeconds = Math.max(1, Math.ceil(waitMs / 1000))
    this.body = JSON.stringify({ error: { code, message }, id: null, jsonrpc: '2.0' })
  }
}

export const TOO_MUCH = 'Over QPS limit: this client sends more than its rate allows'
export const EXPIRED = 'the token has expired'

/** The end of a refusal that says how long to wait. The SDK reads the time from these words. */
const whenAgain = (waitMs: number): string => `; try again in ${waitMs} ms`

/** Refuses a message that has not been parsed. */
export function tooMuch(waitMs: number): Refusal {
  return new Refusal(429, TOO_MUCH + whenAgain(waitMs), waitMs)
}

/** Refuses one request. */
export function overRate(reason: string, waitMs: number): RpcError {
  return new RpcError('RPC_OVER_LIMIT', `Over QPS limit: ${reason}${whenAgain(waitMs)}`)
}
