import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { equalBytes, isBcosError } from '@bcos-ts/common'
import { type Certificate, certificatesFromPem } from '@bcos-ts/crypto/certificate'
import type { EcKeyPair } from '@bcos-ts/crypto/key-file'
import type { LinkTarget } from '@bcos-ts/protocol/internal/ports'
import type { Credentials } from '../credentials.ts'
import type { HandshakeHandler, LinkEngine, LinkRole, SecureStream } from '../engine.ts'
import { LinkFailedError } from '../failure.ts'
import { delegate } from './delegation.ts'
import { TlsEngine, type TlsEngineOptions } from './tls-engine.ts'

const RENEWAL_MS = 3_600_000

type TokenCredentials = Credentials & { readonly tokenKey: EcKeyPair }

/** TLS 1.2 for a key in a token, with a delegation that is renewed before a handshake when it is an hour old. */
export class DelegatingEngine implements LinkEngine {
  readonly own: Certificate
  readonly #credentials: TokenCredentials
  readonly #options: TlsEngineOptions
  #engine: TlsEngine
  #madeMs = 0

  constructor(credentials: TokenCredentials, options: TlsEngineOptions) {
    this.#credentials = credentials
    this.#options = options
    try {
      this.own = certificatesFromPem(credentials.certificate)[0]
      this.#engine = this.#delegate()
    } catch (cause) {
      if (!isBcosError(cause) || cause instanceof LinkFailedError) throw cause
      throw new LinkFailedError(cause.message, { kind: 'own-invalid', cause })
    }
    const { key } = this.own
    if (key.kind !== 'ec' || !equalBytes(key.publicKey, credentials.tokenKey.publicKey)) {
      throw new LinkFailedError('the key in the token does not belong to the certificate', {
        kind: 'own-invalid',
      })
    }
  }

  connect(target: LinkTarget, handler: HandshakeHandler): SecureStream {
    return this.#current().connect(target, handler)
  }

  accept(socket: Socket, handler: HandshakeHandler): void {
    this.#current().accept(socket, handler)
  }

  secure(stream: Duplex, role: LinkRole, handler: HandshakeHandler): void {
    this.#current().secure(stream, role, handler)
  }

  #current(): TlsEngine {
    if (Math.abs(this.#options.clock.nowMs() - this.#madeMs) < RENEWAL_MS) return this.#engine
    try {
      this.#engine = this.#delegate()
    } catch (error) {
      // While the token is away, the last delegation serves until peers refuse it.
      if (!isBcosError(error, 'CRYPTO_KEY_MODULE')) throw error
    }
    return this.#engine
  }

  #delegate(): TlsEngine {
    const { ca, certificate, tokenKey } = this.#credentials
    const nowMs = this.#options.clock.nowMs()
    const delegated = delegate(tokenKey, certificatesFromPem(certificate), nowMs)
    this.#madeMs = nowMs
    return new TlsEngine({ ca, ...delegated }, this.#options)
  }
}
