/**
 * What client and server have in common during a handshake: transcript, keys, and the order of messages.
 * @module
 */
import { type Clock, concatBytes, type RandomSource } from '@bcos-ts/common'
import { ephemeralSm2Keys } from '@bcos-ts/crypto/internal/sm2-encryption'
import { Alert, refusal, unexpected } from './alert.ts'
import type { LinkCredentials } from './credentials.ts'
import type { HandshakeEngine, RecordEngine } from './engine-ports.ts'
import { encodePoint } from './key-messages.ts'
import {
  type DirectionKeys,
  finishedOf,
  type KeyPair,
  masterSecret,
  type Randoms,
  type SessionKeys,
  sessionKeys,
} from './key-schedule.ts'
import { encodeFinished, type HandshakeMessage, MessageType } from './messages.ts'
import type { NationalPeer } from './peer.ts'
import type { Profile, ProofForm, Suite } from './profile.ts'
import type { LinkSession, SessionStore } from './session.ts'

const RANDOM_BYTES = 32

export interface HandshakeSettings {
  readonly profile: Profile
  /** In the order of preference. */
  readonly suites: readonly Suite[]
  readonly credentials: LinkCredentials
  readonly random: RandomSource
  readonly clock: Clock
  readonly records: RecordEngine
  readonly sm2: HandshakeEngine
  readonly trustsAnybody: boolean
  /** Client: name or address that the server's certificate must contain. */
  readonly host: string | undefined
  /** Client: name for servers with several certificates. */
  readonly serverName: string | undefined
  /** Client: session to resume. */
  readonly session: LinkSession | undefined
  /** Server: sessions that can be resumed. */
  readonly sessions: SessionStore | undefined
  /** Server: whether clients need a certificate. */
  readonly clientCertificate: 'required' | 'optional' | 'none'
}

/** The connection that a handshake writes to. */
export interface HandshakeOutput {
  send(message: Uint8Array): void
  /** Announces and uses new keys for everything that follows. */
  changeWriting(keys: DirectionKeys, suite: Suite): void
}

export abstract class Handshake {
  protected readonly settings: HandshakeSettings
  protected readonly ownRandom: Uint8Array
  protected peerRandom: Uint8Array = new Uint8Array(RANDOM_BYTES)
  /** Types of messages that may come next. */
  protected expected: readonly number[] = []
  protected abstract readonly isClient: boolean
  readonly #output: HandshakeOutput
  #transcript: Uint8Array[] = []
  #master: Uint8Array | undefined
  #keys: SessionKeys | undefined
  #hasPeerChanged = false
  #suite: Suite | undefined
  peer: NationalPeer | undefined
  /** The session of this link, once its handshake is complete, if the server allows to resume it. */
  session: LinkSession | undefined
  isComplete = false
  isResumed = false

  constructor(settings: HandshakeSettings, output: HandshakeOutput) {
    this.settings = settings
    this.#output = output
    this.ownRandom = settings.random.bytes(RANDOM_BYTES)
  }

  abstract start(): void
  protected abstract on(message: HandshakeMessage): void
  /** After the peer's Finished message was checked. */
  protected abstract onFinished(): void

  get suite(): Suite | undefined {
    return this.#suite
  }

  /** Throws `LINK_FAILED` for invalid messages. */
  hear(message: HandshakeMessage): void {
    const isFinished = message.type === MessageType.finished
    if (!this.expected.includes(message.type) || isFinished !== this.#hasPeerChanged) {
      throw unexpected(`message ${message.type} of the handshake`)
    }
    this.#transcript.push(message.whole)
    if (!isFinished) {
      this.on(message)
      return
    }
    this.#checkFinished(message.body)
    this.onFinished()
  }

  /** The keys of the peer. Throws unless this is the moment at which they take effect. */
  changeReading(): { readonly keys: DirectionKeys; readonly suite: Suite } {
    const isDue = this.expected.includes(MessageType.finished) && !this.#hasPeerChanged
    const [keys, suite] = [this.#keys, this.#suite]
    if (!isDue || keys === undefined || suite === undefined) throw unexpected('a change of keys')
    this.#hasPeerChanged = true
    return { keys: this.isClient ? keys.server : keys.client, suite }
  }

  protected choose(suite: Suite): void {
    this.#suite = suite
  }

  protected get chosen(): Suite {
    if (this.#suite === undefined) throw unexpected('keys before greetings')
    return this.#suite
  }

  protected say(message: Uint8Array): void {
    this.#transcript.push(message)
    this.#output.send(message)
  }

  protected get randoms(): Randoms {
    return this.isClient
      ? { client: this.ownRandom, server: this.peerRandom }
      : { client: this.peerRandom, server: this.ownRandom }
  }

  protected ephemeralKeys(): KeyPair {
    return ephemeralSm2Keys(this.settings.random, this.settings.sm2.multiplier)
  }

  protected useSecret(preMaster: Uint8Array): void {
    this.useMaster(masterSecret(this.settings.records, preMaster, this.randoms))
  }

  protected useMaster(master: Uint8Array): void {
    const { mode } = this.chosen
    this.#master = master
    this.#keys = sessionKeys(this.settings.records, master, { ...this.randoms, mode })
  }

  protected sayFinished(): void {
    const [master, keys] = [this.#master, this.#keys]
    if (master === undefined || keys === undefined) throw unexpected('the end of the handshake')
    this.#output.changeWriting(this.isClient ? keys.client : keys.server, this.chosen)
    const by = { isClient: this.isClient, transcript: this.transcript() }
    this.say(encodeFinished(finishedOf(this.settings.records, master, by)))
  }

  /** All messages, or all but the last `omitted`. */
  protected transcript(omitted = 0): Uint8Array {
    return concatBytes(...this.#transcript.slice(0, this.#transcript.length - omitted))
  }

  protected complete(sessionId: Uint8Array): void {
    this.isComplete = true
    this.#transcript = []
    // No message may follow: neither side renegotiates.
    this.expected = []
    if (sessionId.length === 0 || this.#master === undefined) return
    this.session = {
      id: sessionId,
      version: this.settings.profile.version,
      suite: this.chosen.code,
      master: this.#master,
      certificates: this.peer?.certificates.map(({ der }) => der) ?? [],
    }
  }

  /** What the signature of a server covers: the random values, and its ephemeral key or encryption certificate. */
  protected signedByServer(
    publicKey: Uint8Array | undefined,
    encryptionCertificate: Uint8Array,
  ): Uint8Array {
    const { client, server } = this.randoms
    const length = encryptionCertificate.length
    const subject =
      publicKey === undefined
        ? [Uint8Array.of(length >> 16, length >> 8, length), encryptionCertificate]
        : [encodePoint(this.settings.profile, publicKey)]
    return concatBytes(client, server, ...subject)
  }

  #checkFinished(body: Uint8Array): void {
    if (this.#master === undefined) throw unexpected('the end of the handshake')
    const by = { isClient: !this.isClient, transcript: this.transcript(1) }
    const expected = finishedOf(this.settings.records, this.#master, by)
    let difference = body.length ^ expected.length
    for (let i = 0; i < expected.length; i++) difference |= (body[i] ?? 0) ^ expected[i]!
    if (difference === 0) return
    throw refusal('the handshake was modified in transit', Alert.decryptError)
  }
}

/** The signature with which a client proves that it has the key of its certificate. */
export function signProof(
  { profile, sm2, records }: Pick<HandshakeSettings, 'profile' | 'sm2' | 'records'>,
  transcript: Uint8Array,
  keys: KeyPair,
): Uint8Array {
  const [form] = profile.proofs
  const signed = form === 'messages' ? transcript : records.hash(transcript)
  if (form !== 'bare-digest') return keys.token?.sign(signed) ?? sm2.sign(signed, keys)
  return keys.token?.signDigest(signed) ?? sm2.signDigest(signed, keys.secretKey)
}

export function isProof(
  { profile, sm2, records }: Pick<HandshakeSettings, 'profile' | 'sm2' | 'records'>,
  signature: Uint8Array,
  { transcript, signer }: { readonly transcript: Uint8Array; readonly signer: Uint8Array },
): boolean {
  const isValid = (form: ProofForm): boolean => {
    if (form === 'bare-digest') return sm2.verifyDigest(signature, records.hash(transcript), signer)
    const message = form === 'digest' ? records.hash(transcript) : transcript
    return sm2.verifier.verify(signature, message, signer)
  }
  return profile.proofs.some(isValid)
}

/** Own certificates in DER and in the order of the profile. */
export function orderedCertificates(
  { profile, credentials }: Pick<HandshakeSettings, 'profile' | 'credentials'>,
  { withEncryption }: { readonly withEncryption: boolean },
): readonly Uint8Array[] {
  const ders = credentials.certificates.map(({ der }) => der)
  if (credentials.encryption === undefined) return ders
  const signing = ders.slice(0, -1)
  const last = ders.slice(-1)
  if (!withEncryption) return signing
  if (profile.encryptionCertificate === 'last') return ders
  return [...signing.slice(0, 1), ...last, ...signing.slice(1)]
}
