import { EMPTY_BYTES, isBcosError, toHex } from '@bcos-ts/common/internal'
import { decryptSm2 } from '@bcos-ts/crypto/sm2-encryption'
import { Alert, refusal } from './alert.ts'
import {
  Handshake,
  type HandshakeOutput,
  type HandshakeSettings,
  isProof,
  orderedCertificates,
} from './handshake.ts'
import {
  encodeCertificateRequest,
  encodeCertificates,
  encodeServerHelloDone,
  encodeServerKey,
  readCertificates,
  readCertificateVerify,
  readClientPoint,
  readEncryptedSecret,
} from './key-messages.ts'
import { type KeyPair, PRE_MASTER_BYTES, preMasterSecret } from './key-schedule.ts'
import {
  type ClientHello,
  encodeServerHello,
  type HandshakeMessage,
  MessageType,
  readClientHello,
} from './messages.ts'
import { type NationalPeer, peerOf, type PeerTerms } from './peer.ts'
import type { Suite } from './profile.ts'
import type { LinkSession } from './session.ts'

const SESSION_ID_BYTES = 32

/** Credentials of a server, which has both pairs. */
type ServerKeys = { readonly signing: KeyPair; readonly encryption: KeyPair }

export class ServerHandshake extends Handshake {
  protected readonly isClient = false
  readonly #keys: ServerKeys
  #sessionId: Uint8Array = EMPTY_BYTES
  #ephemeral: KeyPair | undefined
  /** Name that the client expects in the certificate. */
  serverName: string | undefined

  constructor(settings: HandshakeSettings, output: HandshakeOutput, keys: ServerKeys) {
    super(settings, output)
    this.#keys = keys
    this.expected = [MessageType.clientHello]
  }

  start(): void {
    // Clients speak first.
  }

  protected on({ type, body }: HandshakeMessage): void {
    switch (type) {
      case MessageType.clientHello:
        return this.#onHello(readClientHello(this.settings.profile, body))
      case MessageType.certificate:
        return this.#onCertificates(readCertificates(body))
      case MessageType.clientKeyExchange:
        this.useSecret(this.#secretIn(body))
        this.expected = [
          this.peer === undefined ? MessageType.finished : MessageType.certificateVerify,
        ]
        return undefined
      default:
        this.#checkProof(body)
        this.expected = [MessageType.finished]
    }
  }

  protected onFinished(): void {
    if (!this.isResumed) this.sayFinished()
    this.complete(this.#sessionId)
    if (this.session !== undefined && !this.isResumed) {
      this.settings.sessions?.set(toHex(this.session.id), this.session)
    }
  }

  #onHello(hello: ClientHello): void {
    this.peerRandom = hello.random
    this.serverName = hello.serverName
    const earlier = this.#earlierSession(hello)
    if (earlier !== undefined) {
      this.#resume(earlier)
      return
    }
    const { suites, profile, sessions, random } = this.settings
    const suite = suites.find(({ code }) => hello.suites.includes(code))
    if (suite === undefined) {
      const names = suites.map(({ name }) => name).join(', ')
      throw refusal(`the client offers none of ${names}`, Alert.handshakeFailure)
    }
    this.choose(suite)
    this.#sessionId = sessions === undefined ? EMPTY_BYTES : random.bytes(SESSION_ID_BYTES)
    const answer = { random: this.ownRandom, sessionId: this.#sessionId, suite: suite.code }
    this.say(encodeServerHello(profile, answer))
    this.say(encodeCertificates(orderedCertificates(this.settings, { withEncryption: true })))
    this.#sayKey(suite)
    if (this.#asks) {
      const authorities = this.settings.credentials.trust.map(({ subject }) => subject.der)
      this.say(encodeCertificateRequest(profile, authorities))
    }
    this.say(encodeServerHelloDone())
    this.expected = [this.#asks ? MessageType.certificate : MessageType.clientKeyExchange]
  }

  get #needs(): boolean {
    return this.chosen.exchange === 'ecdhe' || this.settings.clientCertificate === 'required'
  }

  get #asks(): boolean {
    return this.#needs || this.settings.clientCertificate === 'optional'
  }

  #terms(suite: Suite): PeerTerms {
    const { credentials, clock, trustsAnybody } = this.settings
    const terms = { trust: credentials.trust, atMs: clock.nowMs(), trustsAnybody }
    return { ...terms, role: 'client', needsEncryption: suite.exchange === 'ecdhe' }
  }

  #sayKey({ exchange }: Suite): void {
    const { profile, sm2 } = this.settings
    this.#ephemeral = exchange === 'ecdhe' ? this.ephemeralKeys() : undefined
    const publicKey = this.#ephemeral?.publicKey
    const certificate = this.settings.credentials.certificates.at(-1)?.der ?? EMPTY_BYTES
    const { signing } = this.#keys
    const signed = this.signedByServer(publicKey, certificate)
    const signature = signing.token?.sign(signed) ?? sm2.sign(signed, signing)
    this.say(encodeServerKey(profile, { publicKey, signature }))
  }

  /** Its certificates are checked again: they may have expired, or this server may need them now. */
  #earlierSession({ sessionId, suites }: ClientHello) {
    const { sessions, profile, clientCertificate } = this.settings
    const session = sessionId.length === 0 ? undefined : sessions?.get(toHex(sessionId))
    const suite = this.settings.suites.find(({ code }) => code === session?.suite)
    const isUsable = session?.version === profile.version && suites.includes(session.suite)
    if (!isUsable || suite === undefined) return undefined
    if (session.certificates.length === 0) {
      return clientCertificate === 'required' ? undefined : { session, suite, peer: undefined }
    }
    try {
      return { session, suite, peer: peerOf(session.certificates, this.#terms(suite)) }
    } catch (error) {
      if (isBcosError(error)) return undefined
      throw error
    }
  }

  #resume(earlier: {
    readonly session: LinkSession
    readonly suite: Suite
    readonly peer: NationalPeer | undefined
  }): void {
    const { session, suite, peer } = earlier
    this.choose(suite)
    this.isResumed = true
    this.peer = peer
    this.#sessionId = session.id
    const answer = { random: this.ownRandom, sessionId: session.id, suite: suite.code }
    this.say(encodeServerHello(this.settings.profile, answer))
    this.useMaster(session.master)
    this.sayFinished()
    this.expected = [MessageType.finished]
  }

  #onCertificates(ders: readonly Uint8Array[]): void {
    if (ders.length > 0 || this.#needs) this.peer = peerOf(ders, this.#terms(this.chosen))
    this.expected = [MessageType.clientKeyExchange]
  }

  #secretIn(body: Uint8Array): Uint8Array {
    const { profile, sm2 } = this.settings
    const { encryption } = this.#keys
    if (this.#ephemeral !== undefined) {
      const ephemeral = readClientPoint(profile, body)
      const agreement = {
        own: { encryption, ephemeral: this.#ephemeral },
        peer: { encryption: this.peer?.encryptionKey ?? EMPTY_BYTES, ephemeral },
        isInitiator: profile.initiator === 'server',
      }
      return preMasterSecret(agreement, sm2.multiplier)
    }
    const cipherText = readEncryptedSecret(body)
    try {
      const secret = decryptSm2(cipherText, encryption.secretKey, {
        format: 'asn1',
        multiplier: sm2.multiplier,
      })
      if (secret.length === PRE_MASTER_BYTES) return secret
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
    throw refusal('the secret of the client cannot be decrypted', Alert.decryptError)
  }

  #checkProof(body: Uint8Array): void {
    const signature = readCertificateVerify(this.settings.profile, body)
    const signer = this.peer?.signingKey ?? EMPTY_BYTES
    if (isProof(this.settings, signature, { transcript: this.transcript(1), signer })) return
    throw refusal('the client does not have the key of its certificate', Alert.decryptError)
  }
}
