/**
 * National TLS without sockets: converts received bytes to bytes to send and data.
 * @module
 */
import {
  type Clock,
  concatBytes,
  equalBytes,
  isBcosError,
  type RandomSource,
  systemClock,
  systemRandom,
  toHex,
} from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { LinkFailedError } from '../failure.ts'
import { Alert, alertOfPeer, isAboutCertificates, refusal, unexpected } from './alert.ts'
import { ClientHandshake } from './client-handshake.ts'
import { faultOfOwn, type LinkCredentials } from './credentials.ts'
import type { HandshakeEngine, RecordEngine } from './engine-ports.ts'
import { fastestEngine, fastestHandshakeEngine } from './engine.ts'
import type { HandshakeOutput, HandshakeSettings } from './handshake.ts'
import { MessageReader } from './messages.ts'
import type { NationalPeer } from './peer.ts'
import { CHAIN_TLS, type Profile, type SuiteName, SUITES } from './profile.ts'
import {
  CONTENT_BYTES_MAX,
  encodeHeader,
  type RecordCipher,
  recordCipher,
  RecordReader,
  RecordType,
  type TlsRecord,
} from './records.ts'
import { ServerHandshake } from './server-handshake.ts'
import { copyOfSession, type LinkSession, type SessionStore } from './session.ts'

const FATAL = 2
const WARNING = 1
/** Empty records and warnings that a peer may send one after another. */
const IDLE_RECORDS_MAX = 32

/** The role, identity and dialect of one end of a connection with national TLS. */
export interface NationalLinkInit {
  readonly role: 'client' | 'server'
  readonly credentials: LinkCredentials
  /** @default CHAIN_TLS, the protocol of 2.x chains */
  readonly profile?: Profile
  /** Suites to use, the preferred one first. A server chooses in this order. @default those of the profile */
  readonly suites?: readonly SuiteName[] | undefined
  /** @default systemRandom */
  readonly random?: RandomSource
  /** For the validity of certificates. @default systemClock */
  readonly clock?: Clock
  /** Accepts any certificate of the peer. Only for diagnosis. @default false */
  readonly trustsAnybody?: boolean
  /** Client: name or address that the server's certificate must contain. Not checked when absent. */
  readonly host?: string | undefined
  /** Client: sent to servers with several certificates. */
  readonly serverName?: string | undefined
  /** Client: the session of an earlier link to the same server, to resume it. */
  readonly session?: LinkSession | undefined
  /** Server: keeps sessions that clients can resume. Without it, each link has a complete handshake. */
  readonly sessions?: SessionStore | undefined
  /** Server: whether clients need a certificate. Suites with ECDHE always require one. @default 'required' */
  readonly clientCertificate?: 'required' | 'optional' | 'none'
  /** @default OpenSSL if it supports SM3 and SM4 */
  readonly engine?: RecordEngine
  /** SM2 for the handshake. @default OpenSSL and WebAssembly where they exist */
  readonly sm2?: HandshakeEngine
}

/** Content of the message before new keys take effect. */
const CHANGE = Uint8Array.of(1)

/** Result of received bytes. */
export interface Turn {
  /** Bytes for the peer, to send in one write. */
  readonly send: Uint8Array
  /** Data of the peer. */
  readonly data: readonly Uint8Array[]
  /** The link has ended, normally or by a failure. */
  readonly isOver: boolean
  readonly failure?: LinkFailedError
}

/** One side of a link. Call {@link start} first, then {@link receive} with all bytes of the peer. */
export class NationalLink {
  readonly #settings: HandshakeSettings
  readonly #handshake: ClientHandshake | ServerHandshake
  readonly #records: RecordReader
  readonly #messages = new MessageReader()
  #reading: RecordCipher | undefined
  #writing: RecordCipher | undefined
  #outgoing: Uint8Array[] = []
  #idleRecords = 0
  #isStarted = false
  #isOver = false
  /** This side has sent its last alert. */
  #isSilent = false

  constructor(init: NationalLinkInit) {
    const settings = settingsOf(init)
    const output: HandshakeOutput = {
      send: (message) => this.#write(RecordType.handshake, message),
      changeWriting: (keys, { mode }) => {
        this.#write(RecordType.changeCipherSpec, CHANGE)
        const { version } = settings.profile
        this.#writing = recordCipher(settings.records, keys, { version, mode })
      },
    }
    this.#settings = settings
    this.#records = new RecordReader(settings.profile)
    this.#handshake =
      init.role === 'client'
        ? new ClientHandshake(settings, output)
        : new ServerHandshake(settings, output, serverKeysOf(init.credentials))
  }

  /** The handshake is complete, and neither side has closed: both sides can send data. */
  get isOpen(): boolean {
    return this.#handshake.isComplete && !this.#isOver && !this.#isSilent
  }

  /** Available after the handshake, unless a client has no certificate. */
  get peer(): NationalPeer | undefined {
    return this.#handshake.isComplete ? this.#handshake.peer : undefined
  }

  /** Whether the handshake was completed, also when the link has ended since. */
  get isProven(): boolean {
    return this.#handshake.isComplete
  }

  /** `TLCP 1.1`, for example. */
  get protocol(): string {
    return this.#settings.profile.protocol
  }

  /** Available after the greetings. */
  get suite(): SuiteName | undefined {
    return this.#handshake.suite?.name
  }

  /** For the next link to the same server. Available after the handshake, if the server allows it. */
  get session(): LinkSession | undefined {
    return this.#handshake.session
  }

  get isResumed(): boolean {
    return this.#handshake.isComplete && this.#handshake.isResumed
  }

  /** On a server: the name that the client has sent. */
  get serverName(): string | undefined {
    return this.#handshake instanceof ServerHandshake ? this.#handshake.serverName : undefined
  }

  /** First bytes of a client; empty for a server. */
  start(): Uint8Array {
    if (this.#isStarted) throw wrongOrder('start() was called twice')
    this.#isStarted = true
    this.#handshake.start()
    return this.#flush()
  }

  /** Never throws for data of a peer. */
  receive(bytes: Uint8Array): Turn {
    bytes = bytesArgument(bytes, 'bytes')
    if (!this.#isStarted && this.#handshake instanceof ClientHandshake)
      throw wrongOrder('a client must call start() before receive()')
    const data: Uint8Array[] = []
    try {
      if (!this.#isOver) {
        for (const record of this.#records.push(bytes)) this.#hear(record, data)
      }
      return { send: this.#flush(), data, isOver: this.#isOver }
    } catch (error) {
      const failure = failureOf(error)
      // Alerts are not answered.
      if (!this.#isOver) {
        const alert = failure.details.alert ?? Alert.internalError
        this.#write(RecordType.alert, Uint8Array.of(FATAL, alert))
      }
      this.#isOver = true
      this.#isSilent = true
      // A session with a failure is never resumed.
      const { session } = this.#handshake
      if (session !== undefined) this.#settings.sessions?.delete(toHex(session.id))
      return { send: this.#flush(), data, isOver: true, failure }
    }
  }

  /** Throws `LINK_FAILED` before the end of the handshake, after a failure, and after {@link close}. */
  write(data: Uint8Array): Uint8Array {
    data = bytesArgument(data, 'data')
    // Before the handshake, the data would leave without encryption.
    if (!this.isProven) throw wrongOrder('write() must wait until isOpen is true')
    if (this.#isSilent) throw wrongOrder('write() was called after the end of the link')
    for (let at = 0; at < data.length; at += CONTENT_BYTES_MAX) {
      this.#write(RecordType.data, data.subarray(at, at + CONTENT_BYTES_MAX))
    }
    return this.#flush()
  }

  /** The closing alert, also as the answer to that of the peer. Empty after a failure. */
  close(): Uint8Array {
    if (this.#isSilent) return new Uint8Array(0)
    this.#isSilent = true
    this.#write(RecordType.alert, Uint8Array.of(WARNING, Alert.closeNotify))
    return this.#flush()
  }

  #flush(): Uint8Array {
    const outgoing = this.#outgoing
    this.#outgoing = []
    return concatBytes(...outgoing)
  }

  #write(type: number, body: Uint8Array): void {
    const content = this.#writing?.encrypt({ type, body }, this.#settings.random) ?? [body]
    this.#outgoing.push(encodeHeader(this.#settings.profile.version, type, content), ...content)
  }

  #hear(received: TlsRecord, data: Uint8Array[]): void {
    // Everything after the end is ignored.
    if (this.#isOver) return undefined
    const { type, body } = this.#reading?.decrypt(received) ?? received
    this.#idleRecords = body.length > 0 && type !== RecordType.alert ? 0 : this.#idleRecords + 1
    if (this.#idleRecords > IDLE_RECORDS_MAX) throw unexpected('many records without content')
    switch (type) {
      case RecordType.handshake:
        this.#messages.push(body)
        return this.#hearMessages()
      case RecordType.changeCipherSpec:
        return this.#changeReading(body)
      case RecordType.alert:
        return this.#hearAlert(body)
      case RecordType.data:
        if (!this.#handshake.isComplete) throw unexpected('data before the end of the handshake')
        if (body.length > 0) data.push(body)
        return undefined
      default:
        throw unexpected(`a record of type ${type}`)
    }
  }

  #hearMessages(): void {
    for (let next = this.#messages.next(); next !== undefined; next = this.#messages.next()) {
      this.#handshake.hear(next)
    }
  }

  #hearAlert([level, code = 0]: Uint8Array): void {
    if (code !== Alert.closeNotify && level !== FATAL) return
    this.#isOver = true
    if (code !== Alert.closeNotify) throw alertOfPeer(code, this.#explain(code))
    if (!this.#handshake.isComplete) throw refusal('the peer cancelled the handshake', code)
  }

  #explain(alert: number): string | undefined {
    if (!isAboutCertificates(alert)) return undefined
    const { credentials, clock } = this.#settings
    return faultOfOwn(credentials, { alert, atMs: clock.nowMs() })
  }

  #changeReading(body: Uint8Array): void {
    if (!equalBytes(body, CHANGE) || !this.#messages.isEmpty) throw unexpected('a change of keys')
    const { keys, suite } = this.#handshake.changeReading()
    const { profile, records } = this.#settings
    this.#reading = recordCipher(records, keys, { version: profile.version, mode: suite.mode })
  }
}

function settingsOf(init: NationalLinkInit): HandshakeSettings {
  const { profile = CHAIN_TLS, credentials, suites = profile.suites } = init
  return {
    profile,
    suites: suites
      .map((name) => SUITES[name])
      // Without an authority, a server cannot check the certificates that these suites need.
      .filter(({ exchange }) => exchange === 'ecc' || credentials.trust.length > 0),
    credentials,
    random: init.random ?? systemRandom,
    clock: init.clock ?? systemClock,
    records: init.engine ?? fastestEngine,
    sm2: init.sm2 ?? fastestHandshakeEngine(),
    trustsAnybody: init.trustsAnybody ?? false,
    host: init.host,
    serverName: init.serverName,
    session: init.session && copyOfSession(init.session),
    sessions: init.sessions,
    clientCertificate: init.clientCertificate ?? 'required',
  }
}

function serverKeysOf({ signing, encryption }: LinkCredentials) {
  if (signing !== undefined && encryption !== undefined) return { signing, encryption }
  const reason = 'a server needs a signing and an encryption certificate, with their keys'
  throw new LinkFailedError(reason, { kind: 'own-invalid' })
}

function wrongOrder(reason: string): LinkFailedError {
  return new LinkFailedError(reason, { kind: 'broken' })
}

function failureOf(error: unknown): LinkFailedError {
  if (error instanceof LinkFailedError) return error
  if (!isBcosError(error)) throw error
  return refusal(error.message, Alert.decodeError, error)
}
