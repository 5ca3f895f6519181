import { AcceptGate, type AcceptLimits, isBcosError, messageOf } from '@bcos-ts/common/internal'
import type { BytePipe, SecureLink } from '@bcos-ts/protocol/internal/ports'
import {
  type Credentials,
  type LinkFailedError,
  type RenewableLinks,
  secureLinks,
  StreamLink,
} from '@bcos-ts/secure-link/internal'
import { formatEndpoint, parseEndpoint } from '../endpoint.ts'
import { DialFailedError, InvalidCertificateError, ListenFailedError } from '../errors.ts'
import type { Connection, ConnectionHandler, PeerIdentity, Transport } from '../transport.ts'
import { identityOf } from './identity.ts'
import { streamOf } from './pipe-stream.ts'

const NOT_A_NODE = 'the certificate is not that of a node'
const OTHER_NODE = 'the key is that of another node: restart the node to change its id'

export interface TlsTransportParts extends Credentials {
  readonly listen: string
  readonly handshakeMs: number
  readonly limits: AcceptLimits
  readonly onRefused?: (remote: string, reason: string) => void
}

/** A transport whose certificates can be replaced while the node runs. */
export interface RenewableTransport extends Transport {
  /**
   * Uses these certificates for new connections. Existing ones stay open. Throws `NETWORK_INVALID_CERTIFICATE` without any
   * change, also for the key of another node.
   */
  renew(credentials: Credentials): void
}

export class TlsTransport implements RenewableTransport {
  readonly self: PeerIdentity
  readonly #listen: string
  readonly #gate: AcceptGate
  readonly #links: RenewableLinks
  readonly #onRefused: TlsTransportParts['onRefused']
  #isClosed = false

  constructor({ listen, handshakeMs, limits, onRefused, ...credentials }: TlsTransportParts) {
    this.#onRefused = onRefused
    this.#listen = listen
    this.#gate = new AcceptGate(limits)
    this.#links = linksOf(credentials, handshakeMs)
    const self = identityOf(this.#links.own)
    if (self === undefined) throw new InvalidCertificateError(NOT_A_NODE)
    this.self = self
  }

  async listen(onConnection: (connection: Connection) => void): Promise<string> {
    if (this.#isClosed)
      throw new ListenFailedError(this.#listen, 'the transport is closed; create a new one')
    const target = parseEndpoint(this.#listen)
    try {
      const port = await this.#links.listen(target, {
        admit: (address) => {
          const onClosed = this.#gate.enter(address)
          return onClosed && { onClosed }
        },
        onRefused: (remote, reason) => this.#onRefused?.(remote, reason),
        onLink: (link) => {
          const peer = identityOf(link.certificates[0])
          if (peer === undefined) link.abort()
          else onConnection(new LinkConnection(link, peer))
        },
      })
      return formatEndpoint(target.host, port)
    } catch (error) {
      throw new ListenFailedError(this.#listen, messageOf(error), error)
    }
  }

  async dial(endpoint: string): Promise<Connection> {
    const link = await this.#reach(endpoint)
    const peer = identityOf(link.certificates[0])
    if (peer !== undefined) return new LinkConnection(link, peer)
    link.abort()
    throw new DialFailedError(endpoint, NOT_A_NODE)
  }

  async secure(pipe: BytePipe, role: 'client' | 'server'): Promise<Connection> {
    const link = await this.#links.secure!(streamOf(pipe), role).catch((error: unknown) => {
      throw new DialFailedError(pipe.remote, reasonOf(error), error)
    })
    const peer = identityOf(link.certificates[0])
    if (peer !== undefined) return new LinkConnection(link, peer, pipe)
    link.abort()
    throw new DialFailedError(pipe.remote, NOT_A_NODE)
  }

  renew(credentials: Credentials): void {
    // Checks the new certificates before they are used, because the identity of a node cannot change.
    const next = identityOf(linksOf(credentials).own)
    if (next?.nodeId !== this.self.nodeId) throw new InvalidCertificateError(OTHER_NODE)
    this.#links.renew(credentials)
  }

  close(): Promise<void> {
    this.#isClosed = true
    this.#links.close()
    return Promise.resolve()
  }

  async #reach(endpoint: string): Promise<SecureLink> {
    const target = parseEndpoint(endpoint)
    try {
      return await this.#links.dial(target)
    } catch (error) {
      throw new DialFailedError(endpoint, reasonOf(error), error)
    }
  }
}

function linksOf(credentials: Credentials, handshakeMs?: number): RenewableLinks {
  try {
    return secureLinks({ credentials, handshakeMs, isGathering: true, acceptsDelegation: true })
  } catch (error) {
    throw new InvalidCertificateError(reasonOf(error), error)
  }
}

function reasonOf(error: unknown): string {
  return isBcosError<LinkFailedError>(error, 'LINK_FAILED')
    ? error.details.reason
    : messageOf(error)
}

export class LinkConnection implements Connection {
  readonly peer: PeerIdentity
  readonly remote: string
  readonly #link: SecureLink
  readonly #pipe: BytePipe | undefined

  constructor(link: SecureLink, peer: PeerIdentity, pipe?: BytePipe) {
    this.peer = peer
    this.remote = (pipe ?? link).remote
    this.#pipe = pipe
    this.#link = link
  }

  get pendingBytes(): number {
    return this.#link.pendingBytes + (this.#pipe?.pendingBytes ?? 0)
  }

  open(handler: ConnectionHandler): void {
    this.#link.open(handler)
  }

  /** Stops reading from the connection until `end` resolves. */
  pauseUntil(end: Promise<void>): void {
    if (this.#link instanceof StreamLink) this.#link.pauseUntil(end)
  }

  write(bytes: Uint8Array): void {
    this.#link.write(bytes)
  }

  close(reason: string): void {
    this.#link.close(reason)
  }
}
