/**
 * Encodes and decodes certificates, keys and signatures of the handshake (RFC 5246 §7.4, RFC 4492 §5, GB/T 38636-2020
 * §6.4.5).
 * @module
 */
import { concatBytes, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { signatureFromDer, signatureToDer } from '@bcos-ts/crypto/sm2'
import { Alert, illegal, refusal } from './alert.ts'
import { message, MessageType } from './messages.ts'
import type { Profile, Suite } from './profile.ts'
import { TlsReader, uint, vector } from './wire.ts'

const UNCOMPRESSED = 4
const NAMED_CURVE = 3
const POINT_BYTES = 65
const CERTIFICATES_MAX = 8

export function encodeCertificates(ders: readonly Uint8Array[]): Uint8Array {
  return message(MessageType.certificate, vector(3, ...ders.map((der) => vector(3, der))))
}

export function readCertificates(body: Uint8Array): readonly Uint8Array[] {
  const reader = new TlsReader(body)
  const list = reader.inner(3)
  reader.end()
  const ders: Uint8Array[] = []
  while (!list.isAtEnd) ders.push(list.vector(3))
  if (ders.length > CERTIFICATES_MAX) throw illegal('there are too many certificates')
  return ders
}

/** An ephemeral key with the number of its curve. */
export function encodePoint({ group }: Profile, publicKey: Uint8Array): Uint8Array {
  const point = vector(1, Uint8Array.of(UNCOMPRESSED), publicKey)
  return concatBytes(Uint8Array.of(NAMED_CURVE), uint(group, 2), point)
}

function readPoint(reader: TlsReader, { group, signatureScheme }: Profile): Uint8Array {
  const type = reader.uint(1)
  const curve = reader.uint(2)
  // TLCP says that receivers ignore the name of the curve, and implementations differ in it.
  const isCurve = signatureScheme === undefined || (type === NAMED_CURVE && curve === group)
  const point = reader.vector(1)
  if (!isCurve || point.length !== POINT_BYTES || point[0] !== UNCOMPRESSED) {
    throw illegal('the ephemeral key is not on the curve of SM2')
  }
  return point.subarray(1)
}

function encodeSignature({ signatureScheme }: Profile, signature: Uint8Array): Uint8Array {
  const scheme = signatureScheme === undefined ? EMPTY_BYTES : uint(signatureScheme, 2)
  return concatBytes(scheme, vector(2, signatureToDer(signature)))
}

function readSignature(reader: TlsReader, { signatureScheme }: Profile): Uint8Array {
  if (signatureScheme !== undefined && reader.uint(2) !== signatureScheme) {
    throw illegal('the signature is not SM2 with SM3')
  }
  const signature = signatureFromDer(reader.vector(2))
  if (signature === undefined) throw refusal('invalid signature', Alert.decryptError)
  return signature
}

/** The key exchange of a server: its ephemeral key, unless the suite has none, and a signature. */
export interface ServerKey {
  readonly publicKey: Uint8Array | undefined
  readonly signature: Uint8Array
}

export function encodeServerKey(profile: Profile, { publicKey, signature }: ServerKey): Uint8Array {
  const point = publicKey === undefined ? EMPTY_BYTES : encodePoint(profile, publicKey)
  return message(MessageType.serverKeyExchange, point, encodeSignature(profile, signature))
}

export function readServerKey(
  profile: Profile,
  { exchange }: Pick<Suite, 'exchange'>,
  body: Uint8Array,
): ServerKey {
  const reader = new TlsReader(body)
  const publicKey = exchange === 'ecdhe' ? readPoint(reader, profile) : undefined
  const signature = readSignature(reader, profile)
  reader.end()
  return { publicKey, signature }
}

/** rsa_sign, dss_sign and ecdsa_sign, the same list as in C++ nodes. */
const CHAIN_TYPES: Uint8Array = Uint8Array.of(1, 2, 64)
/** ecdsa_sign, which stands for SM2. */
const TLCP_TYPES: Uint8Array = Uint8Array.of(64)

/** `authorities` are the names of issuers in DER; none means any. */
export function encodeCertificateRequest(
  { signatureScheme }: Profile,
  authorities: readonly Uint8Array[],
): Uint8Array {
  const names = vector(2, ...authorities.map((name) => vector(2, name)))
  if (signatureScheme === undefined) {
    return message(MessageType.certificateRequest, vector(1, TLCP_TYPES), names)
  }
  const signatures = vector(2, uint(signatureScheme, 2))
  return message(MessageType.certificateRequest, vector(1, CHAIN_TYPES), signatures, vector(2))
}

export function encodeServerHelloDone(): Uint8Array {
  return message(MessageType.serverHelloDone)
}

export function encodeClientPoint(profile: Profile, publicKey: Uint8Array): Uint8Array {
  const point = encodePoint(profile, publicKey)
  return message(
    MessageType.clientKeyExchange,
    profile.hasClientKeyLength ? vector(2, point) : point,
  )
}

export function readClientPoint(profile: Profile, body: Uint8Array): Uint8Array {
  // In TLCP the point may have a length of its own, whose first byte is 0 instead of the type of the curve.
  const hasLength = profile.signatureScheme === undefined && body[0] === 0
  const outer = new TlsReader(body)
  const reader = hasLength ? outer.inner(2) : outer
  const publicKey = readPoint(reader, profile)
  reader.end()
  outer.end()
  return publicKey
}

export function encodeEncryptedSecret(cipherText: Uint8Array): Uint8Array {
  return message(MessageType.clientKeyExchange, vector(2, cipherText))
}

export function readEncryptedSecret(body: Uint8Array): Uint8Array {
  const reader = new TlsReader(body)
  const cipherText = reader.vector(2)
  reader.end()
  return cipherText
}

export function encodeCertificateVerify(profile: Profile, signature: Uint8Array): Uint8Array {
  return message(MessageType.certificateVerify, encodeSignature(profile, signature))
}

export function readCertificateVerify(profile: Profile, body: Uint8Array): Uint8Array {
  const reader = new TlsReader(body)
  const signature = readSignature(reader, profile)
  reader.end()
  return signature
}
