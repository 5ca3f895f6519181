/**
 * A `Transport` over mutual TLS 1.2 with secp256k1 certificates, as the reference node speaks it
 * (protocol/p2p §1–1.3), or over national TLS on chains with national cryptography.
 *
 * @example
 * ```ts
 * import { tlsTransport } from '@bcos-ts/network/tls'
 *
 * const transport = tlsTransport({ listen: '0.0.0.0:30300', key, certificate, ca })
 * ```
 * @module
 */
import { ACCEPT_LIMITS_DEFAULT, type AcceptLimits } from '@bcos-ts/common/internal'
import type { Credentials } from '@bcos-ts/secure-link/internal'
import { type RenewableTransport, TlsTransport } from './transport.ts'

export type { RenewableTransport } from './transport.ts'

const HANDSHAKE_MS = 10_000

/** Options of the caller. Keys and certificates are PEM text. */
export interface TlsTransportInit {
  /** Address to listen on, `host:port`; port 0 takes a free one. */
  readonly listen: string
  /** The secret key of the node, `node.key`. */
  readonly key: string
  /** The key in a PKCS#11 token, in place of `key`. */
  readonly tokenKey?: Credentials['tokenKey']
  /** `node.crt`: own certificate, then those above it. */
  readonly certificate: string
  /** `ca.crt`: one or more authorities. Certificates of all peers must lead to one of them. */
  readonly ca: string
  /** `gmennode.crt` and `gmennode.key`. They select national TLS. */
  readonly encryptionCertificate?: string | undefined
  readonly encryptionKey?: string | undefined
  /** Time limit for a handshake, ms. @default 10_000 */
  readonly handshakeMs?: number
  readonly limits?: Partial<AcceptLimits>
  /** Called when the handshake of an inbound connection has failed. */
  readonly onRefused?: (remote: string, reason: string) => void
}

/** Creates a transport over mutual TLS. Throws `NETWORK_INVALID_CERTIFICATE` when key and certificates cannot be used for a node. */
export function tlsTransport(init: TlsTransportInit): RenewableTransport {
  return new TlsTransport({
    ...init,
    handshakeMs: init.handshakeMs ?? HANDSHAKE_MS,
    limits: { ...ACCEPT_LIMITS_DEFAULT, ...init.limits },
  })
}
