/**
 * When two requests are the same: the spellings of an idempotency key, and the digest of the content.
 * @module
 */
import { hash } from 'node:crypto'
import type { Kind, Requests } from '../api/types.ts'

/** The IETF draft for the header writes a key as a string of RFC 8941, in quotes. They are no part of the key. */
export function bareKey(key: string): string {
  const [, inner] = /^"((?:[^"\\]|\\["\\])+)"$/.exec(key) ?? []
  return inner?.replaceAll(/\\(.)/g, '$1') ?? key
}

/** The given spelling first. Up to 0.2.0 the quotes were part of the id, so each spelling can have its own operation. */
export function spellingsOf(key: string): readonly string[] {
  const bare = bareKey(key)
  return [key, bare === key ? JSON.stringify(key) : bare]
}

const bareAmount = (text: string): string =>
  (text.includes('.') ? text.replace(/\.?0*$/, '') : text).replace(/^0+(?=\d)/, '')

/** An asset in a key or a digest. Up to 0.2.0, commands have sent the exact name of a hidden asset in place of its id. */
export const bareAsset = (text: string): string =>
  text.replace(/^hidden:(?!0[xX][\da-fA-F]{40}$)(?=[\w.\u4000-\u9FFF-]+$)/, '')

const sorted = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : value

/** Neither the order of the members of an object counts, nor the zeros around an amount. */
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
