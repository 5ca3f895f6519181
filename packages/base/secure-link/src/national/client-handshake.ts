import { concatBytes, EMPTY_BYTES, equalBytes, isBcosError } from '@bcos-ts/common/internal'
import { encryptSm2 } from '@bcos-ts/crypto/sm2-encryption'
import { Alert, illegal, refusal } from './alert.ts'
import {
  Handshake,
  type HandshakeOutput,
  type HandshakeSettings,
  orderedCertificates,
  signProof,
} from './handshake.ts'
import {
  encodeCertificates,
  encodeCertificateVerify,
  encodeClientPoint,
  encodeEncryptedSecret,
  readCertificates,
  readServerKey,
} from './key-messages.ts'
import { PRE_MASTER_BYTES, preMasterSecret } from './key-schedule.ts'
import {
  encodeClientHello,
  type HandshakeMessage,
  MessageType,
  readServerHello,
} from './messages.ts'
import { type NationalPeer, peerOf, type PeerTerms } from './peer.ts'
import type { Suite } from './profile.ts'
import type { LinkSession } from './session.ts'

export class ClientHandshake extends Handshake {
  protected readonly isClient = true
  readonly #offered: readonly Suite[]
  /** The session that can be resumed, and its peer. */
  readonly #earlier: { readonly session: LinkSession; readonly peer: NationalPeer } | undefined
  #sessionId: Uint8Array = EMPTY_BYTES
  #serverKey: Uint8Array | undefined
  #isAsked = false

  constructor(settings: HandshakeSettings, output: HandshakeOutput) {
    super(settings, output)
    const { credentials, suites } = settings
    // The others need both certificates of the client.
    const canAgree = credentials.signing !== undefined && credentials.encryption !== undefined
    this.#offered = suites.filter(({ exchange }) => exchange === 'ecc' || canAgree)
    this.#earlier = this.#earlierSession()
  }

  start(): void {
    const { profile, serverName } = this.settings
    const hello = {
      random: this.ownRandom,
      sessionId: this.#earlier?.session.id ?? EMPTY_BYTES,
      suites: this.#offered.map(({ code }) => code),
      serverName,
    }
    this.say(encodeClientHello(profile, hello))
    this.expected = [MessageType.serverHello]
  }

  protected on({ type, body }: HandshakeMessage): void {
    switch (type) {
      case MessageType.serverHello:
        return this.#onHello(body)
      case MessageType.certificate:
        this.peer = peerOf(readCertificates(body), this.#terms)
        this.expected = [MessageType.serverKeyExchange]
        return undefined
      case MessageType.serverKeyExchange:
        this.#serverKey = this.#checkedServerKey(body)
        this.expected = [MessageType.certificateRequest, MessageType.serverHelloDone]
        return undefined
      case MessageType.certificateRequest:
        this.#isAsked = true
        this.expected = [MessageType.serverHelloDone]
        return undefined
      case MessageType.serverHelloDone:
        return this.#answer()
      default:
        // A session ticket, which this side never requests. It only counts in the transcript.
        this.expected = [MessageType.finished]
        return undefined
    }
  }

  protected onFinished(): void {
    if (this.isResumed) this.sayFinished()
    this.complete(this.#sessionId)
  }

  get #terms(): PeerTerms {
    const { credentials, clock, trustsAnybody, host } = this.settings
    const terms = { trust: credentials.trust, atMs: clock.nowMs(), trustsAnybody, host }
    return { ...terms, role: 'server', needsEncryption: true }
  }

  /** Its certificates are checked again: they may have expired, and this side may trust other authorities now. */
  #earlierSession() {
    const { session, profile } = this.settings
    const isUsable =
      session?.version === profile.version &&
      this.#offered.some(({ code }) => code === session.suite)
    if (!isUsable) return undefined
    try {
      return { session, peer: peerOf(session.certificates, this.#terms) }
    } catch (error) {
      if (isBcosError(error)) return undefined
      throw error
    }
  }

  #onHello(body: Uint8Array): void {
    const { random, sessionId, suite: code } = readServerHello(this.settings.profile, body)
    const suite = this.#offered.find((one) => one.code === code)
    if (suite === undefined) throw illegal('the server chose a suite that was not offered')
    this.choose(suite)
    this.peerRandom = random
    this.#sessionId = sessionId
    const earlier = this.#earlier
    if (earlier === undefined || !equalBytes(earlier.session.id, sessionId)) {
      this.expected = [MessageType.certificate]
      return
    }
    if (earlier.session.suite !== code) throw illegal('the server resumes with another suite')
    this.isResumed = true
    this.peer = earlier.peer
    this.useMaster(earlier.session.master)
    this.expected = [MessageType.finished]
  }

  #checkedServerKey(body: Uint8Array): Uint8Array | undefined {
    const { profile, sm2 } = this.settings
    const { publicKey, signature } = readServerKey(profile, this.chosen, body)
    const encryptionCertificate = this.peer?.encryption.der ?? EMPTY_BYTES
    const signed = this.signedByServer(publicKey, encryptionCertificate)
    const signer = this.peer?.signingKey ?? EMPTY_BYTES
    if (sm2.verifier.verify(signature, signed, signer)) return publicKey
    throw refusal('the server did not sign its key', Alert.decryptError)
  }

  #answer(): void {
    const { signing } = this.settings.credentials
    if (this.chosen.exchange === 'ecdhe' && !this.#isAsked) {
      const reason = 'the server chose a suite with client certificates, but requests none'
      throw refusal(reason, Alert.handshakeFailure)
    }
    if (this.#isAsked) {
      const { sendsNeededCertificates } = this.settings.profile
      const withEncryption = this.chosen.exchange === 'ecdhe' || !sendsNeededCertificates
      this.say(encodeCertificates(orderedCertificates(this.settings, { withEncryption })))
    }
    this.#sayKey()
    if (this.#isAsked && signing !== undefined) {
      const signature = signProof(this.settings, this.transcript(), signing)
      this.say(encodeCertificateVerify(this.settings.profile, signature))
    }
    this.sayFinished()
    const isChain = this.settings.profile.signatureScheme !== undefined
    this.expected = isChain
      ? [MessageType.newSessionTicket, MessageType.finished]
      : [MessageType.finished]
  }

  #sayKey(): void {
    const { credentials, profile, random, sm2 } = this.settings
    const peerKey = this.peer?.encryptionKey ?? EMPTY_BYTES
    const { encryption } = credentials
    if (this.#serverKey === undefined || encryption === undefined) {
      const version = Uint8Array.of(profile.version >> 8, profile.version)
      const secret = concatBytes(version, random.bytes(PRE_MASTER_BYTES - version.length))
      const options = { random, multiplier: sm2.multiplier }
      this.say(encodeEncryptedSecret(encryptSm2(secret, peerKey, options)))
      this.useSecret(secret)
      return
    }
    const ephemeral = this.ephemeralKeys()
    this.say(encodeClientPoint(profile, ephemeral.publicKey))
    const agreement = {
      own: { encryption, ephemeral },
      peer: { encryption: peerKey, ephemeral: this.#serverKey },
      isInitiator: profile.initiator === 'client',
    }
    this.useSecret(preMasterSecret(agreement, sm2.multiplier))
  }
}
