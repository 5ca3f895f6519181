/**
 * Interprets errors of Node.js and OpenSSL.
 * @module
 */
import type { TLSSocket } from 'node:tls'
import type { Certificate } from '@bcos-ts/crypto/certificate'
import { LinkFailedError, type LinkFailureKind } from '../failure.ts'

/** Errors that the peer reported, by the message of OpenSSL. */
const BY_MESSAGE: readonly (readonly [pattern: RegExp, kind: LinkFailureKind])[] = [
  [/wrong version number|packet length too long|http request/i, 'not-tls'],
  [/certificate expired|alert number 45/i, 'own-expired'],
  [/unknown ca|alert number 48/i, 'own-unknown'],
  [/no shared cipher|handshake failure|alert number 40/i, 'no-common-cipher'],
  [/internal error|alert number 80/i, 'own-refused'],
]

/** Refused certificates of the peer, by the code of Node.js. */
const BY_CODE: Readonly<Record<string, LinkFailureKind>> = {
  CERT_HAS_EXPIRED: 'peer-expired',
  CERT_NOT_YET_VALID: 'peer-early',
}
const DISTRUST = /CERT|SIGNATURE|ISSUER/

export function failureOf(
  error: Error & { readonly code?: string },
  certificates: readonly Certificate[],
  isConnected = true,
): LinkFailedError {
  if (error instanceof LinkFailedError) return error
  const kind = isConnected ? kindOf(error, certificates.length > 0) : 'unreachable'
  return new LinkFailedError(error.message, { kind, certificates, cause: error })
}

/** Why OpenSSL does not trust the peer. `authorizationError` has only the code, and `ssl` is not documented. */
export function distrustOf(
  socket: TLSSocket & { readonly ssl?: { verifyError?(): Error | null } },
): LinkFailedError {
  const code = String(socket.authorizationError)
  const reason = socket.ssl?.verifyError?.()?.message ?? code
  return new LinkFailedError(reason, { kind: BY_CODE[code] ?? 'peer-untrusted' })
}

function kindOf(
  { code = '', message }: Error & { readonly code?: string },
  hasShownItself: boolean,
): LinkFailureKind {
  const known = BY_MESSAGE.find(([pattern]) => pattern.test(message))
  if (known !== undefined) return known[1]
  if (DISTRUST.test(code)) return BY_CODE[code] ?? 'peer-untrusted'
  // A node that refuses a certificate sends its own and disconnects.
  return hasShownItself ? 'own-refused' : 'closed'
}
