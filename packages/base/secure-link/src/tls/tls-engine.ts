import { constants, createPrivateKey, X509Certificate } from 'node:crypto'
import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import {
  createSecureContext,
  createServer,
  type SecureContext,
  type SecureContextOptions,
  type Server,
  type TLSSocket,
} from 'node:tls'
import { type Clock, messageOf } from '@bcos-ts/common/internal'
import { type Certificate, parseCertificate } from '@bcos-ts/crypto/certificate'
import type { LinkTarget } from '@bcos-ts/protocol/internal/ports'
import type { Credentials } from '../credentials.ts'
import type { HandshakeHandler, LinkEngine, LinkRole, Proof } from '../engine.ts'
import { LinkFailedError } from '../failure.ts'
import { connectTls } from './connect-tls.ts'
import { delegatorOf, isDelegation } from './delegation.ts'
import { distrustOf, failureOf } from './tls-failure.ts'

/**
 * Programs of 2.x offer only secp256k1, only the usual curves, or none. This list has a match for each. The curve of
 * the certificates must be included, otherwise handshakes fail.
 */
const CURVES = 'secp256k1:X25519:P-256:P-384'

/** With RSA certificates, C++ nodes and some SDKs only support plain RSA key exchange. */
const CIPHERS = [
  'ECDHE-ECDSA-AES128-GCM-SHA256',
  'ECDHE-ECDSA-AES256-GCM-SHA384',
  'ECDHE-ECDSA-AES128-SHA256',
  'ECDHE-ECDSA-AES256-SHA384',
  'ECDHE-RSA-AES128-GCM-SHA256',
  'ECDHE-RSA-AES256-GCM-SHA384',
  'AES128-GCM-SHA256',
  'AES256-GCM-SHA384',
  'AES128-SHA256',
  'AES256-SHA256',
  'AES128-SHA',
  'AES256-SHA',
].join(':')

export interface TlsEngineOptions {
  readonly trustsAnybody: boolean
  readonly acceptsDelegation: boolean
  readonly clock: Clock
}

/** TLS 1.2 of OpenSSL, with certificates on both sides (`protocol/p2p` and `protocol/channel`). */
export class TlsEngine implements LinkEngine {
  readonly own: Certificate
  readonly #context: SecureContext
  readonly #credentials: Credentials
  readonly #policy: TlsEngineOptions
  /** Whether the verdict of OpenSSL is final. It knows no delegations. */
  readonly #isStrict: boolean
  readonly #server: Server
  /** Inbound connections during their handshake, by remote address. */
  readonly #accepting = new Map<string, HandshakeHandler>()

  constructor(credentials: Credentials, policy: TlsEngineOptions) {
    this.#credentials = credentials
    this.#policy = policy
    this.#isStrict = !policy.trustsAnybody && !policy.acceptsDelegation
    const options = optionsOf(credentials)
    try {
      this.own = ownCertificate(credentials)
      this.#context = createSecureContext(options)
    } catch (error) {
      if (error instanceof LinkFailedError) throw error
      throw new LinkFailedError(messageOf(error), { kind: 'own-invalid', cause: error })
    }
    this.#server = this.#serverFor((socket) => this.#take(socket))
  }

  connect({ host, port }: LinkTarget, handler: HandshakeHandler): TLSSocket {
    return this.#connect({ host, port }, handler)
  }

  secure(stream: Duplex, role: LinkRole, handler: HandshakeHandler): void {
    if (role === 'client') this.#connect({ socket: stream }, handler)
    // It has no address by which a shared server could find its handler.
    else this.#serverFor(() => handler).emit('connection', stream)
  }

  #serverFor(handlerOf: (socket: TLSSocket) => HandshakeHandler | undefined): Server {
    const server = createServer({
      ...optionsOf(this.#credentials),
      requestCert: true,
      rejectUnauthorized: this.#isStrict,
    })
    server.on('secureConnection', (socket) => {
      socket.disableRenegotiation()
      this.#finish(socket, 'client', handlerOf(socket))
    })
    server.on('tlsClientError', (error, socket) => {
      handlerOf(socket)?.onFailed(failureOf(error, []))
    })
    return server
  }

  #connect(to: LinkTarget | { readonly socket: Duplex }, handler: HandshakeHandler): TLSSocket {
    const socket = connectTls({
      ...to,
      secureContext: this.#context,
      servername: '',
      rejectUnauthorized: this.#isStrict,
    })
    let isConnected = 'socket' in to
    let isOver = false
    let shown: readonly Certificate[] = []
    let reason: Error = new Error('closed during the handshake')
    // After the peer has disconnected, the socket no longer returns its certificates.
    socket.prependListener('end', () => (shown = certificatesOf(socket)))
    socket.once('connect', () => (isConnected = true))
    socket.on('error', (error) => (reason = error))
    socket.once('close', () => {
      if (!isOver) handler.onFailed(failureOf(reason, shown, isConnected))
    })
    socket.once('secureConnect', () => {
      isOver = true
      this.#finish(socket, 'server', handler)
    })
    return socket
  }

  accept(socket: Socket, handler: HandshakeHandler): void {
    const remote = remoteOf(socket)
    this.#accepting.set(remote, handler)
    socket.once('close', () => this.#accepting.delete(remote))
    this.#server.emit('connection', socket)
  }

  #finish(socket: TLSSocket, peer: LinkRole, handler: HandshakeHandler | undefined): void {
    const certificates = this.#identify(socket, peer)
    if (certificates instanceof LinkFailedError) {
      // Node.js crashes when the handler destroys the connection below a TLS socket that is still in its handshake callback.
      socket.once('close', () => handler?.onFailed(certificates))
      socket.destroy()
    } else if (handler === undefined) {
      socket.destroy()
    } else {
      handler.onProven(socket, { certificates, parameters: parametersOf(socket) })
    }
  }

  #identify(socket: TLSSocket, purpose: LinkRole): Proof['certificates'] | LinkFailedError {
    const { trustsAnybody, acceptsDelegation, clock } = this.#policy
    const [own, ...above] = certificatesOf(socket)
    if (own === undefined) {
      return new LinkFailedError('the peer has no certificate that can be read', {
        kind: 'peer-untrusted',
      })
    }
    if (acceptsDelegation && isDelegation(own)) {
      const ca = trustsAnybody ? undefined : this.#credentials.ca
      return delegatorOf(own, { ca, purpose, atMs: clock.nowMs() })
    }
    return socket.authorized || trustsAnybody ? [own, ...above] : distrustOf(socket)
  }

  #take(socket: TLSSocket): HandshakeHandler | undefined {
    const remote = remoteOf(socket)
    const handler = this.#accepting.get(remote)
    this.#accepting.delete(remote)
    return handler
  }
}

function optionsOf({ key, certificate, ca }: Credentials): SecureContextOptions {
  return {
    key,
    cert: certificate,
    ca,
    ecdhCurve: CURVES,
    ciphers: CIPHERS,
    minVersion: 'TLSv1.2',
    maxVersion: 'TLSv1.2',
    // Disables session tickets, so that every session proves its identity.
    secureOptions: constants.SSL_OP_NO_TICKET,
    honorCipherOrder: true,
  }
}

function ownCertificate({ certificate, key, names }: Credentials): Certificate {
  const own = new X509Certificate(certificate)
  if (!own.checkPrivateKey(createPrivateKey(key))) {
    const [ofKey, ofCertificate] = [
      names?.key ?? 'the key',
      names?.certificate ?? 'the certificate',
    ]
    const reason = `${ofKey} does not belong to ${ofCertificate}`
    throw new LinkFailedError(reason, { kind: 'own-invalid' })
  }
  return parseCertificate(new Uint8Array(own.raw))
}

function parametersOf(socket: TLSSocket): Proof['parameters'] {
  const ephemeral: { readonly name?: string } = socket.getEphemeralKeyInfo() ?? {}
  return {
    protocol: socket.getProtocol() ?? '?',
    cipher: socket.getCipher().name,
    curve: ephemeral.name ?? 'no ephemeral key',
  }
}

/** The received certificates, the peer's own first. */
function certificatesOf(socket: TLSSocket): readonly Certificate[] {
  const chain: Certificate[] = []
  const seen = new Set<string>()
  let current = socket.getPeerX509Certificate()
  try {
    while (current !== undefined && !seen.has(current.fingerprint256)) {
      seen.add(current.fingerprint256)
      chain.push(parseCertificate(new Uint8Array(current.raw)))
      current = current.issuerCertificate
    }
  } catch {
    // Ignores an invalid certificate and everything above it.
  }
  return chain
}

function remoteOf(socket: Socket): string {
  return `${socket.remoteAddress} ${socket.remotePort}`
}
