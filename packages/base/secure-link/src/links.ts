import { createServer, type Server, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { type Clock, systemClock, systemTimers, type Timers } from '@bcos-ts/common'
import type { Certificate } from '@bcos-ts/crypto/certificate'
import type {
  LinkAcceptor,
  LinkTarget,
  SecureLink,
  SecureLinks,
} from '@bcos-ts/protocol/internal/ports'
import { type Credentials, isNational } from './credentials.ts'
import type { LinkEngine, LinkRole, Proof, SecureStream } from './engine.ts'
import { LinkFailedError } from './failure.ts'
import { StreamLink } from './link.ts'
import { NationalEngine } from './national/link-engine.ts'
import { DelegatingEngine } from './tls/delegating-engine.ts'
import { TlsEngine } from './tls/tls-engine.ts'

const HANDSHAKE_MS = 10_000

/** The certificates of one side, and how its connections behave. */
export interface SecureLinksInit {
  /** An encryption certificate and its key select national TLS, otherwise TLS 1.2 is used. */
  readonly credentials: Credentials
  /** Time limit for a handshake, ms. @default 10_000 */
  readonly handshakeMs?: number | undefined
  /**
   * Combines the writes of one synchronous run into one record. SDKs of 2.x cannot read two frames in one record.
   * @default false
   */
  readonly isGathering?: boolean
  /** Accepts any certificate. Only for diagnosis. @default false */
  readonly trustsAnybody?: boolean
  /** Also accepts peers whose key is in a token and has certified another one for TLS 1.2. @default `trustsAnybody` */
  readonly acceptsDelegation?: boolean
  /** Clock for the validity of certificates. @default the system's */
  readonly clock?: Clock
  /** Timers for the time limit of handshakes. @default the system's */
  readonly timers?: Timers | undefined
}

/** Links whose key and certificates can be replaced while they are in use. */
export interface RenewableLinks extends SecureLinks {
  /**
   * Uses these for new handshakes. Existing links stay open. Throws `LINK_FAILED` of the kind `own-invalid`
   * without any change.
   */
  renew(credentials: Credentials): void
  /** Makes the handshake over a stream, without a time limit. Destroying the stream ends it. Throws `LINK_FAILED`. */
  secure?(stream: Duplex, role: LinkRole): Promise<SecureLink>
}

/** Throws `LINK_FAILED` of the kind `own-invalid` when the key does not match the certificate. */
export function createSecureLinks(init: SecureLinksInit): RenewableLinks {
  return new Links(init)
}

function engineOf(init: SecureLinksInit): LinkEngine {
  const {
    credentials,
    trustsAnybody = false,
    acceptsDelegation = trustsAnybody,
    clock = systemClock,
  } = init
  const options = { trustsAnybody, acceptsDelegation, clock }
  const { tokenKey } = credentials
  if (isNational(credentials)) return new NationalEngine(credentials, options)
  return tokenKey === undefined
    ? new TlsEngine(credentials, options)
    : new DelegatingEngine({ ...credentials, tokenKey }, options)
}

class Links implements RenewableLinks {
  readonly #init: SecureLinksInit
  #engine: LinkEngine
  readonly #handshakeMs: number
  readonly #timers: Timers
  readonly #isGathering: boolean
  readonly #handshakes = new Set<{ destroy(): unknown }>()
  #server: Server | undefined
  #isClosed = false

  constructor(init: SecureLinksInit) {
    const { handshakeMs = HANDSHAKE_MS, isGathering = false } = init
    this.#init = init
    this.#engine = engineOf(init)
    this.#handshakeMs = handshakeMs
    this.#timers = init.timers ?? systemTimers
    this.#isGathering = isGathering
  }

  get own(): Certificate {
    return this.#engine.own
  }

  renew(credentials: Credentials): void {
    this.#engine = engineOf({ ...this.#init, credentials })
  }

  listen({ host, port }: LinkTarget, acceptor: LinkAcceptor): Promise<number> {
    const server = createServer((socket) => this.#accept(socket, acceptor))
    this.#server = server
    return new Promise((resolve, reject) => {
      server.on('error', reject)
      server.listen(port, host, () => {
        const address = server.address()
        resolve(typeof address === 'object' && address !== null ? address.port : port)
      })
    })
  }

  dial(target: LinkTarget): Promise<SecureLink> {
    if (this.#isClosed) {
      return Promise.reject(new LinkFailedError('this side is closed', { kind: 'closed' }))
    }
    return new Promise((resolve, reject) => {
      const isOver = (): void => {
        cancelDeadline()
        this.#handshakes.delete(stream)
      }
      const stream = this.#engine.connect(target, {
        onProven: (secured, proof) => {
          isOver()
          resolve(this.#linkOf(secured, proof))
        },
        onFailed: (error) => {
          isOver()
          reject(error)
        },
      })
      this.#handshakes.add(stream)
      const cancelDeadline = this.#timers.after(this.#handshakeMs, () => {
        stream.destroy(new LinkFailedError('the handshake takes too long', { kind: 'slow' }))
      })
    })
  }

  secure(stream: Duplex, role: LinkRole): Promise<SecureLink> {
    return new Promise((resolve, reject) => {
      this.#engine.secure(stream, role, {
        onProven: (secured, proof) => resolve(this.#linkOf(secured, proof)),
        onFailed: reject,
      })
    })
  }

  close(): void {
    this.#isClosed = true
    for (const handshake of this.#handshakes) handshake.destroy()
    // Not awaited, because it resolves only after all links have closed.
    if (this.#server?.listening === true) this.#server.close()
  }

  #accept(socket: Socket, acceptor: LinkAcceptor): void {
    const address = socket.remoteAddress ?? ''
    const remote = endpointOf(address, socket.remotePort ?? 0)
    const place = this.#isClosed ? undefined : acceptor.admit(address, () => socket.destroy())
    if (place === undefined) {
      socket.destroy()
      return
    }
    const refuse = (reason: string): void => {
      isOver()
      acceptor.onRefused?.(remote, reason)
      socket.destroy()
    }
    const isOver = (): void => {
      cancelDeadline()
      this.#handshakes.delete(socket)
    }
    const cancelDeadline = this.#timers.after(this.#handshakeMs, () =>
      refuse('the handshake takes too long'),
    )
    this.#handshakes.add(socket)
    socket.setNoDelay(true)
    socket.on('error', () => {})
    socket.once('close', () => {
      isOver()
      place.onClosed()
    })
    this.#engine.accept(socket, {
      onProven: (secured, proof) => {
        isOver()
        place.onProven?.()
        acceptor.onLink(this.#linkOf(secured, proof))
      },
      onFailed: (error) => refuse(error.details.reason),
    })
  }

  #linkOf(stream: SecureStream, proof: Proof): SecureLink {
    const address = stream.remoteAddress ?? '?'
    const remote = endpointOf(address, stream.remotePort ?? 0)
    return new StreamLink(stream, proof, { address, remote, isGathering: this.#isGathering })
  }
}

function endpointOf(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`
}
