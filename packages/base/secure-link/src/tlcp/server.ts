import { Server, type Socket } from 'node:net'
import { type Clock, systemClock } from '@bcos-ts/common'
import { LinkFailedError } from '../failure.ts'
import {
  type LinkCredentials,
  readTlcpCredentials,
  type TlcpCredentials,
} from '../national/credentials.ts'
import type { NationalLinkInit } from '../national/link.ts'
import { type SuiteName, TLCP } from '../national/profile.ts'
import { SessionCache, type SessionStore } from '../national/session.ts'
import { NationalSocket } from '../national/socket.ts'

const HANDSHAKE_MS = 120_000

/** Options as those of `tls.createServer`, with two certificates. */
export interface TlcpServerOptions {
  /** Credentials that `readTlcpCredentials` has read. */
  readonly credentials?: LinkCredentials
  /** Asks clients for a certificate. Suites with ECDHE always do. @default false */
  readonly requestCert?: boolean
  /**
   * Refuses clients without a valid certificate when one is requested. Otherwise `authorized` and `authorizationError` of
   * the socket contain the result of the check. @default true
   */
  readonly rejectUnauthorized?: boolean
  /** Suites in the order of preference. @default ECC before ECDHE, GCM before CBC */
  readonly suites?: readonly SuiteName[]
  /** Sessions that clients can resume; `false` for none. @default 10,000 sessions in memory, for five minutes */
  readonly sessions?: SessionStore | false
  /** Time limit for a handshake, ms. @default 120_000 */
  readonly handshakeTimeout?: number
  /** For the validity of certificates. @default systemClock */
  readonly clock?: Clock
}

/**
 * A `net.Server` that emits `secureConnection` with a {@link NationalSocket} after each handshake, and `tlsClientError`
 * with the error and the socket when one fails.
 */
export class TlcpServer extends Server {
  readonly #link: NationalLinkInit
  readonly #handshakeMs: number

  constructor(options: TlcpServerOptions & TlcpCredentials) {
    super()
    const { clock = systemClock, requestCert = false, rejectUnauthorized = true } = options
    const { sessions = new SessionCache({ clock }) } = options
    const credentials = options.credentials ?? readTlcpCredentials(options)
    if (requestCert && rejectUnauthorized && credentials.trust.length === 0) {
      const reason = 'the certificate of the authority (ca) is missing: no client can be checked'
      throw new LinkFailedError(reason, { kind: 'own-invalid' })
    }
    const whenAsked = rejectUnauthorized ? 'required' : 'optional'
    this.#link = {
      role: 'server',
      profile: TLCP,
      credentials,
      clock,
      suites: options.suites,
      trustsAnybody: !rejectUnauthorized,
      sessions: sessions === false ? undefined : sessions,
      clientCertificate: requestCert ? whenAsked : 'none',
    }
    this.#handshakeMs = options.handshakeTimeout ?? HANDSHAKE_MS
    this.on('connection', (socket) => this.#onConnection(socket))
  }

  #onConnection(tcp: Socket): void {
    const socket = new NationalSocket(tcp, this.#link)
    const timeout = setTimeout(() => {
      socket.destroy(new LinkFailedError('the handshake takes too long', { kind: 'slow' }))
    }, this.#handshakeMs)
    let isSecure = false
    socket.once('close', () => clearTimeout(timeout))
    socket.on('error', (error) => {
      if (!isSecure) this.emit('tlsClientError', error, socket)
    })
    socket.once('secureConnect', () => {
      isSecure = true
      clearTimeout(timeout)
      this.emit('secureConnection', socket)
    })
  }
}

/** The counterpart of `tls.createServer` for TLCP 1.1. Throws `LINK_FAILED` for invalid credentials. */
export function createTlcpServer(
  options: TlcpServerOptions & TlcpCredentials,
  onConnection?: (socket: NationalSocket) => void,
): TlcpServer {
  const server = new TlcpServer(options)
  if (onConnection !== undefined) server.on('secureConnection', onConnection)
  return server
}
