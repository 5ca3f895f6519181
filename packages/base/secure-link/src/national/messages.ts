/**
 * Encodes and decodes greetings, and splits handshake messages (RFC 5246 §7.4, GB/T 38636-2020 §6.4).
 * @module
 */
import { bytesToText, concatBytes, EMPTY_BYTES, utf8 } from '@bcos-ts/common/internal'
import { Alert, illegal, refusal } from './alert.ts'
import type { Profile } from './profile.ts'
import { TlsReader, uint, vector } from './wire.ts'

export const MessageType = {
  clientHello: 1,
  serverHello: 2,
  newSessionTicket: 4,
  certificate: 11,
  serverKeyExchange: 12,
  certificateRequest: 13,
  serverHelloDone: 14,
  certificateVerify: 15,
  clientKeyExchange: 16,
  finished: 20,
} as const

const SECURE_RENEGOTIATION = 0x00ff
const RANDOM_BYTES = 32
const SESSION_ID_BYTES_MAX = 32
/** Maximum length. Certificates of a chain have about 400 bytes each. */
const MESSAGE_BYTES_MAX = 65_536

const Extension = {
  serverName: 0,
  groups: 10,
  pointFormats: 11,
  signatures: 13,
  renegotiation: 0xff01,
} as const

export interface HandshakeMessage {
  readonly type: number
  readonly body: Uint8Array
  /** The complete message with its header, for the transcript. */
  readonly whole: Uint8Array
}

/** Joins and splits messages, which may span records. */
export class MessageReader {
  #rest: Uint8Array = EMPTY_BYTES

  push(bytes: Uint8Array): void {
    // The transcript outlives this call, and the caller may reuse its memory.
    this.#rest = this.#rest.length === 0 ? new Uint8Array(bytes) : concatBytes(this.#rest, bytes)
  }

  next(): HandshakeMessage | undefined {
    const bytes = this.#rest
    if (bytes.length < 4) return undefined
    const end = 4 + new TlsReader(bytes.subarray(1)).uint(3)
    if (end > MESSAGE_BYTES_MAX) {
      throw refusal('a message of the handshake is too long', Alert.decodeError)
    }
    if (bytes.length < end) return undefined
    this.#rest = bytes.slice(end)
    return { type: bytes[0] ?? 0, body: bytes.slice(4, end), whole: bytes.slice(0, end) }
  }

  get isEmpty(): boolean {
    return this.#rest.length === 0
  }
}

export function message(type: number, ...body: readonly Uint8Array[]): Uint8Array {
  return concatBytes(Uint8Array.of(type), vector(3, ...body))
}

function extension(type: number, ...body: readonly Uint8Array[]): Uint8Array {
  return concatBytes(uint(type, 2), vector(2, ...body))
}

export interface ClientHello {
  readonly random: Uint8Array
  /** Of the session to resume, or empty. */
  readonly sessionId: Uint8Array
  readonly suites: readonly number[]
  readonly serverName: string | undefined
}

export function encodeClientHello(
  { version, group, signatureScheme }: Profile,
  { random, sessionId, suites, serverName }: ClientHello,
): Uint8Array {
  const isTls = signatureScheme !== undefined
  const codes = isTls ? [...suites, SECURE_RENEGOTIATION] : suites
  const extensions: Uint8Array[] = []
  if (serverName !== undefined) {
    const name = concatBytes(Uint8Array.of(0), vector(2, utf8(serverName)))
    extensions.push(extension(Extension.serverName, vector(2, name)))
  }
  if (isTls) {
    extensions.push(
      extension(Extension.pointFormats, vector(1, Uint8Array.of(0))),
      extension(Extension.groups, vector(2, uint(group, 2))),
      extension(Extension.signatures, vector(2, uint(signatureScheme, 2))),
    )
  }
  return message(
    MessageType.clientHello,
    uint(version, 2),
    random,
    vector(1, sessionId),
    vector(2, ...codes.map((code) => uint(code, 2))),
    vector(1, Uint8Array.of(0)),
    // Implementations of TLCP from before its extensions expect no empty list.
    ...(extensions.length > 0 ? [vector(2, ...extensions)] : []),
  )
}

export function readClientHello({ version, protocol }: Profile, body: Uint8Array): ClientHello {
  const reader = new TlsReader(body)
  const offered = reader.uint(2)
  // A later version of the same family is answered with this one.
  if (offered < version || offered >> 8 !== version >> 8) {
    throw refusal(`the client offers no ${protocol}`, Alert.protocolVersion)
  }
  const random = reader.take(RANDOM_BYTES)
  const sessionId = readSessionId(reader)
  const list = reader.inner(2)
  const suites: number[] = []
  while (!list.isAtEnd) suites.push(list.uint(2))
  if (!reader.vector(1).includes(0)) throw illegal('the client requires compression')
  const serverName = reader.isAtEnd ? undefined : readServerName(reader.inner(2))
  reader.end()
  return { random, sessionId, suites, serverName }
}

function readSessionId(reader: TlsReader): Uint8Array {
  const id = reader.vector(1)
  if (id.length > SESSION_ID_BYTES_MAX) throw illegal('the session id is too long')
  return id
}

/** Groups and signature algorithms follow from the suite, so their extensions are ignored. */
function readServerName(extensions: TlsReader): string | undefined {
  let name: string | undefined
  while (!extensions.isAtEnd) {
    const type = extensions.uint(2)
    const body = extensions.inner(2)
    if (type !== Extension.serverName) continue
    const names = body.inner(2)
    if (!names.isAtEnd && names.uint(1) === 0) name = bytesToText(names.vector(2))
  }
  return name
}

export interface ServerHello {
  readonly random: Uint8Array
  /** Empty when the session cannot be resumed. */
  readonly sessionId: Uint8Array
  readonly suite: number
}

export function encodeServerHello(
  { version, signatureScheme }: Profile,
  { random, sessionId, suite }: ServerHello,
): Uint8Array {
  const extensions = vector(
    2,
    extension(Extension.renegotiation, vector(1)),
    extension(Extension.pointFormats, vector(1, Uint8Array.of(0))),
  )
  return message(
    MessageType.serverHello,
    uint(version, 2),
    random,
    vector(1, sessionId),
    uint(suite, 2),
    Uint8Array.of(0),
    signatureScheme === undefined ? EMPTY_BYTES : extensions,
  )
}

export function readServerHello({ version }: Profile, body: Uint8Array): ServerHello {
  const reader = new TlsReader(body)
  if (reader.uint(2) !== version) {
    throw refusal('the server answers with another version', Alert.protocolVersion)
  }
  const random = reader.take(RANDOM_BYTES)
  const sessionId = readSessionId(reader)
  const suite = reader.uint(2)
  if (reader.uint(1) !== 0) throw illegal('the server requires compression')
  if (!reader.isAtEnd) reader.vector(2)
  reader.end()
  return { random, sessionId, suite }
}

export function encodeFinished(verifyData: Uint8Array): Uint8Array {
  return message(MessageType.finished, verifyData)
}
