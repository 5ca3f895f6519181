/**
 * Decides when two requests are the same, by the spellings of an idempotency key and the digest of the content.
 * @module
 */
import { hash } from 'node:crypto'
import type { Kind, Requests } from '../api/types.ts'

/** Removes the quotes around an idempotency key. The IETF draft for the header writes a key as a quoted string of RFC 8941. */
export function bareKey(key: string): string {
  const [, inner] = /^"((?:[^"\\]|\\["\\])+)"$/.exec(key) ?? []
  return inner?.replaceAll(/\\(.)/g, '$1') ?? key
}

/**
 * Returns an idempotency key with and without quotes, the given spelling first. The id of a stored
 * operation can include the quotes, so the operation can be found under either spelling.
 */
export function spellingsOf(key: string): readonly string[] {
  const bare = bareKey(key)
  return [key, bare === key ? JSON.stringify(key) : bare]
}

const bareAmount = (text: string): string =>
  (text.includes('.') ? text.replace(/\.?0*$/, '') : text).replace(/^0+(?=\d)/, '')

/**
 * Removes the prefix `hidden:` from an asset id before it goes into an idempotency key or a request digest. Stored keys
 * and digests have the name without that prefix, and the same request must keep its digest.
 */
export const bareAsset = (text: string): string =>
  text.replace(/^hidden:(?!0[xX][\da-fA-F]{40}$)(?=[\w.\u4000-\u9FFF-]+$)/, '')

const sorted = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : value

/** Computes the digest of a request. It ignores the order of an object's fields, and leading and trailing zeros of the amount. */
export function digestOf(
  kind: Kind,
  given: Requests[Kind],
  uploadDigest: string | undefined,
): string {
  const request =
    'amount' in given && given.amount !== undefined && given.asset !== undefined
      ? { ...given, amount: bareAmount(given.amount), asset: bareAsset(given.asset) }
      : given
  return hash('sha256', JSON.stringify([kind, request, uploadDigest], sorted), 'base64url').slice(
    0,
    20,
  )
}
