/**
 * Links to peers that prove who they are with the certificates of a chain: over TLS 1.2, or over the national TLS of 2.x.
 * Node only.
 *
 * @example
 * ```ts
 * import { secureLinks } from '@bcos-ts/secure-link'
 *
 * const links = secureLinks({ credentials: { key, certificate, ca } })
 * const link = await links.dial({ host: '127.0.0.1', port: 30300 })
 * ```
 * @module
 */
export {
  createSecureLinks as secureLinks,
  type RenewableLinks,
  type SecureLinksInit,
} from './links.ts'
export { connectTls } from './tls/connect-tls.ts'
