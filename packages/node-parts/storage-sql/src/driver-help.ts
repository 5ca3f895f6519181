import { type ByteText, messageOf } from '@bcos-ts/common/internal'

export const CONNECT_MS = 5000
/** Limit of one round trip. A server that is frozen or unreachable does not answer at all. */
export const QUERY_MS = 60_000

const SHORT = 256

/** Short text without characters that any database system interprets is its own literal. */
export function plainLiteral(value: ByteText): string | undefined {
  return value.length <= SHORT && /^[\w.,:;@+=/ -]*$/.test(value) ? `'${value}'` : undefined
}

export function codeOf(error: unknown): string {
  if (typeof error !== 'object' || error === null || !('code' in error)) return ''
  return String(error.code)
}

const TLS_CODE =
  /^(?:ERR_(?:TLS|SSL)_|HANDSHAKE_(?:NO_)?SSL|UNABLE_TO_|INVALID_(?:CA|PURPOSE)$)|CERT_|_CERT$/
const LOST_CONNECTION = /ECONNRESET|EPIPE|ETIMEDOUT|socket disconnected|unexpected eof/

/** Whether one side does not accept the TLS of the other. */
export function isTlsRefusal(error: unknown): boolean {
  const code = codeOf(error)
  return !code.startsWith('ER_') && TLS_CODE.test(code) && !LOST_CONNECTION.test(messageOf(error))
}
