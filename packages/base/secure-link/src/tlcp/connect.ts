import { connect, type Socket } from 'node:net'
import type { Clock } from '@bcos-ts/common'
import { LinkFailedError } from '../failure.ts'
import {
  type LinkCredentials,
  readTlcpCredentials,
  type TlcpCredentials,
} from '../national/credentials.ts'
import { type SuiteName, TLCP, TLCP_TO_GMSSL } from '../national/profile.ts'
import { decodeSession } from '../national/session.ts'
import { NationalSocket } from '../national/socket.ts'

/** Options as those of `tls.connect`, with two certificates. */
export interface TlcpConnectOptions {
  /** @default 'localhost' */
  readonly host?: string
  readonly port?: number
  /** An existing connection, for example through a proxy, instead of `host` and `port`. */
  readonly socket?: Socket
  /** Name that the server's certificate must contain, also sent to the server. @default `host`, which is not sent */
  readonly servername?: string
  /** Credentials that `readTlcpCredentials` has read, for many connections. */
  readonly credentials?: LinkCredentials
  /** Accepts any server. `authorized` and `authorizationError` of the socket contain the result of the check. @default true */
  readonly rejectUnauthorized?: boolean
  /** Whether the certificate must contain the server's name. @default true */
  readonly checksHost?: boolean
  /** Suites to offer, the preferred one first. @default all that the credentials permit */
  readonly suites?: readonly SuiteName[]
  /** Result of `getSession()` of an earlier connection to the same server. */
  readonly session?: Uint8Array
  /** `gmssl` for servers of GmSSL that request a client certificate: they expect some messages in another form. */
  readonly compatibility?: 'gmssl'
  /** For the validity of certificates. @default systemClock */
  readonly clock?: Clock
}

/**
 * The counterpart of `tls.connect` for TLCP 1.1: returns a stream that emits `secureConnect` or `error`. Throws
 * `LINK_FAILED` for invalid credentials.
 */
export function connectTlcp(
  options: TlcpConnectOptions & TlcpCredentials,
  onSecure?: () => void,
): NationalSocket {
  const { host = 'localhost', port = 0, servername, rejectUnauthorized = true, session } = options
  const credentials = options.credentials ?? readTlcpCredentials(options)
  if (credentials.trust.length === 0 && rejectUnauthorized) {
    const reason = 'the certificate of the authority (ca) is missing: no server can be checked'
    throw new LinkFailedError(reason, { kind: 'own-invalid' })
  }
  const socket = new NationalSocket(options.socket ?? connect({ host, port }), {
    role: 'client',
    profile: options.compatibility === 'gmssl' ? TLCP_TO_GMSSL : TLCP,
    credentials,
    suites: options.suites,
    trustsAnybody: !rejectUnauthorized,
    host: (options.checksHost ?? true) ? (servername ?? host) : undefined,
    serverName: servername,
    session: session && decodeSession(session),
    ...(options.clock && { clock: options.clock }),
  })
  if (onSecure !== undefined) socket.once('secureConnect', onSecure)
  return socket
}
