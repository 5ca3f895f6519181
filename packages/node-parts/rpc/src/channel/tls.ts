import {
  ACCEPT_LIMITS_DEFAULT,
  type AcceptLimits,
  isBcosError,
  type Logger,
  type Timers,
} from '@bcos-ts/common/internal'
import type { SecureLink, SecureLinks } from '@bcos-ts/protocol/internal/ports'
import { type LinkFailedError, secureLinks } from '@bcos-ts/secure-link/internal'
import { ConnectionShare, type ConnectionSlot } from '../clients/connection-share.ts'
import { writePieces } from '../clients/write-pieces.ts'
import { InvalidChannelCertificateError, RpcListenFailedError } from '../errors.ts'
import { isOfAgency, leadsTo, sdkKeyOf } from './certificate.ts'
import type { ClientListener } from './server.ts'
import type { ClientConnection, ClientHandler } from './session.ts'

/** Maximum number of connections in a handshake. They are counted separately, so that they cannot displace authenticated clients. */
const HANDSHAKES_MAX = 256

/** Options of the caller. Keys and certificates are PEM text. */
export interface TlsListenerInit {
  readonly host: string
  /** The port to listen on. 0 selects a free one. */
  readonly port: number
  /** `node.key` of the channel's certificate set. */
  readonly key: string
  /** `node.crt`: own certificate, then those above it. */
  readonly certificate: string
  /** The root certificate, `ca.crt`. Certificates of all clients must lead to it. */
  readonly ca: string
  /** Further roots, if each agency has its own. Their clients belong to another agency, and those of `ca` to the node's. */
  readonly otherAgencies?: string | undefined
  /** `gmennode.crt` and `gmennode.key`. They select national TLS. */
  readonly encryptionCertificate?: string | undefined
  readonly encryptionKey?: string | undefined
  /** Clients must belong to the node's agency (`network_security.check_cert_issuer`). @default true */
  readonly isAgencyChecked?: boolean
  /** Time limit for a handshake, ms. @default 10_000 */
  readonly handshakeMs?: number
  /** Timers for the time limit of handshakes. @default the system's */
  readonly timers?: Timers
  /** Limits on the number of connections. When they are reached, the address with the most connections loses an idle one. @default 1024 in total */
  readonly limits?: Partial<AcceptLimits>
}

/** Accepts SDKs over TLS 1.2 or national TLS, with certificates on both sides (protocol/channel §2). */
export class TlsListener implements ClientListener {
  readonly #init: TlsListenerInit
  readonly #log: Logger
  readonly #strangers: ConnectionShare
  readonly #clients: ConnectionShare
  readonly #links: SecureLinks
  #port: number
  #onClient: ((connection: ClientConnection) => void) | undefined

  /** Throws `RPC_INVALID_CERTIFICATE` when the key and the certificates cannot be used. */
  constructor(init: TlsListenerInit, { logger }: { readonly logger: Logger }) {
    this.#init = init
    this.#port = init.port
    this.#log = logger.child('CHANNEL', 'TLS')
    const { connectionsMax = ACCEPT_LIMITS_DEFAULT.connectionsMax, connectionsPerAddressMax } =
      init.limits ?? {}
    const handshakesMax = Math.min(connectionsMax, HANDSHAKES_MAX)
    this.#strangers = new ConnectionShare({ connectionsMax: handshakesMax }, this.#log)
    this.#clients = new ConnectionShare({ connectionsMax, connectionsPerAddressMax }, this.#log)
    this.#links = linksOf(init)
  }

  /** The port in use, after {@link listen}. */
  get port(): number {
    return this.#port
  }

  async listen(onClient: (connection: ClientConnection) => void): Promise<void> {
    this.#onClient = onClient
    const { host, port } = this.#init
    try {
      this.#port = await this.#links.listen(
        { host, port },
        {
          admit: (address, drop) => {
            const place = this.#strangers.enter(address, drop)
            return { onProven: () => place.leave(), onClosed: () => place.leave() }
          },
          onLink: (link) => this.#accept(link),
          onRefused: (endpoint, reason) =>
            this.#log.debug('Handshake failed', { endpoint, reason }),
        },
      )
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error)
      throw new RpcListenFailedError(`${host}:${port}`, reason, error)
    }
  }

  close(): Promise<void> {
    this.#onClient = undefined
    this.#links.close()
    return Promise.resolve()
  }

  #accept(link: SecureLink): void {
    const [certificate] = link.certificates
    const { isAgencyChecked = true } = this.#init
    if (this.#onClient === undefined) {
      link.abort()
    } else if (isAgencyChecked && !this.#isOfOwnAgency(link)) {
      this.#log.warn('Client of another agency refused', {
        endpoint: link.remote,
        issuer: certificate.issuer.oneLine,
      })
      link.abort()
    } else {
      const place = this.#clients.enter(link.address, () => link.abort())
      this.#onClient(new TlsClientConnection(link, sdkKeyOf(certificate), place))
    }
  }

  #isOfOwnAgency({ certificates }: SecureLink): boolean {
    const { ca, otherAgencies } = this.#init
    return otherAgencies === undefined
      ? isOfAgency(certificates[0], this.#links.own)
      : leadsTo(certificates, ca)
  }
}

class TlsClientConnection implements ClientConnection {
  readonly remote: string
  readonly sdkKey: string
  readonly #link: SecureLink
  readonly #place: ConnectionSlot
  #isClosing = false
  #isWriting = false

  constructor(link: SecureLink, sdkKey: string, place: ConnectionSlot) {
    this.remote = link.remote
    this.sdkKey = sdkKey
    this.#link = link
    this.#place = place
  }

  open(handler: ClientHandler): void {
    this.#link.open({
      onData: (piece) => {
        this.#place.touch()
        if (!this.#isClosing) handler.onData(piece)
      },
      onClose: (reason) => {
        this.#place.leave()
        handler.onClose(reason)
      },
    })
  }

  write(bytes: Uint8Array, onWritten: () => void, onPiece?: (count: number) => void): void {
    if (this.#isClosing) return
    this.#isWriting = true
    writePieces(bytes, {
      write: (piece, _isLast, onPieceWritten) => this.#link.write(piece, onPieceWritten),
      onPiece,
      onWritten: () => {
        this.#isWriting = false
        if (this.#isClosing) this.#link.close()
        onWritten()
      },
    })
  }

  close(): void {
    if (this.#isClosing) return
    this.#isClosing = true
    if (!this.#isWriting) this.#link.close()
  }

  abort(): void {
    this.#link.abort()
  }
}

function linksOf({ handshakeMs, timers, otherAgencies, ...own }: TlsListenerInit): SecureLinks {
  const credentials = {
    ...own,
    ca: otherAgencies === undefined ? own.ca : `${own.ca}\n${otherAgencies}`,
  }
  try {
    return secureLinks({ credentials, handshakeMs, timers })
  } catch (error) {
    if (!isBcosError<LinkFailedError>(error, 'LINK_FAILED')) throw error
    throw new InvalidChannelCertificateError(error.details.reason, error)
  }
}
