import type { ByteText } from '@bcos-ts/common'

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
