/**
 * SM2 keys as other libraries hand them over: as bytes, or as text in hexadecimal digits, base64 or PEM.
 * @module
 */
import { bytesToText, fromHex } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { assertChoice } from '../arguments.ts'
import type { Bytes } from '../bytes.ts'
import { decodePem, fromBase64 } from '../der/pem.ts'
import { TAG } from '../der/tag.ts'
import { InvalidKeyError } from '../errors.ts'
import { sm2SecretArgument } from '../sm2-forms.ts'
import { sm2PointOf } from '../sm2.ts'
import {
  decodePrivateKey,
  decodeSpki,
  type EcKeyPair,
  ecKeyPair,
  type EcPublicKey,
  encodeSpki,
} from './ec-key.ts'
import { adviceForLabel, labelOfDer } from './other-kinds.ts'

const PEM_START = '-----BEGIN '
const BARE_BYTES_MAX = 65

/** The forms of an SM2 public key: X || Y (64 bytes), X || Y behind 04 (65), X behind 02 or 03 (33), or SubjectPublicKeyInfo in DER. */
export type Sm2PublicKeyFormat = 'plain' | 'uncompressed' | 'compressed' | 'spki'

/**
 * Reads a secret key: its number, also with the sign byte or without the leading zeros of Java, or PKCS#8 or SEC1
 * without a password. Throws `CRYPTO_INVALID_KEY`, and the errors of `decodePkcs8`.
 */
export function sm2KeyPairOf(secretKey: Uint8Array | string): EcKeyPair {
  const bytes = bytesOfKey(secretKey, 'private')
  return isPrivateKeyDer(bytes)
    ? onSm2(decodePrivateKey(bytes))
    : ecKeyPair('sm2', sm2SecretArgument(bytes))
}

/** Whether a secret key is PKCS#8 or SEC1, and not a number. */
export function isPrivateKeyDer(key: Uint8Array): boolean {
  return key.length > 33 && key[0] === TAG.sequence
}

/** Reads a public key of any format, and writes it in the given one. Throws the errors of `decodeSpki`. */
export function sm2PublicKeyOf(
  publicKey: Uint8Array | string,
  format: Sm2PublicKeyFormat = 'plain',
): Bytes {
  assertChoice(format, 'format', ['plain', 'uncompressed', 'compressed', 'spki'])
  const bytes = bytesOfKey(publicKey, 'public')
  const isDer = bytes.length !== 64 && bytes[0] === TAG.sequence
  const point = sm2PointOf(isDer ? onSm2(decodeSpki(bytes)).publicKey : bytes)
  if (point === undefined)
    throw new InvalidKeyError('SM2', 'the public key is not a point of the curve')
  const encoded = point.toBytes(format === 'compressed')
  if (format === 'spki') return encodeSpki({ curve: 'sm2', publicKey: encoded.subarray(1) })
  return encoded.slice(format === 'plain' ? 1 : 0)
}

function onSm2<T extends EcPublicKey>(key: T): T {
  if (key.curve === 'sm2') return key
  throw new InvalidKeyError('SM2', `it is a key of ${key.curve}`)
}

/** Returns the bytes of a key. For a certificate or another kind of key, the error names the remedy. */
function bytesOfKey(key: Uint8Array | string, wanted: 'public' | 'private'): Uint8Array {
  const argument = wanted === 'public' ? 'publicKey' : 'secretKey'
  const bytes = typeof key === 'string' ? bytesOfText(key, wanted) : bytesArgument(key, argument)
  // A bare number or point may begin like DER by chance.
  if (bytes.length <= BARE_BYTES_MAX) return bytes
  const label = labelOfDer(bytes)
  const advice = label && adviceForLabel(label, wanted)
  if (advice !== undefined) throw new InvalidKeyError('SM2', advice)
  const text = label === undefined ? bytesToText(bytes) : ''
  return text.includes(PEM_START) ? bytesOfKey(text, wanted) : bytes
}

function bytesOfText(text: string, wanted: 'public' | 'private'): Uint8Array {
  const digits = /^(?:0x)?([0-9a-f]+)$/i.exec(text.trim())?.[1]
  // An odd count of digits is padded, because Java drops the leading zero that one number in sixteen has.
  if (digits !== undefined) return fromHex(digits.length % 2 === 0 ? digits : `0${digits}`)
  if (text.includes(PEM_START)) return bytesOfPem(text, wanted)
  try {
    return fromBase64(text)
  } catch {
    throw new InvalidKeyError('SM2', 'the text is not a key in hexadecimal digits, base64 or PEM')
  }
}

function bytesOfPem(text: string, wanted: 'public' | 'private'): Uint8Array {
  const blocks = decodePem(text)
  const block =
    blocks.find(({ label }) => adviceForLabel(label, wanted) === undefined) ??
    blocks.find(({ label }) => label.endsWith(' KEY')) ??
    blocks[0]
  const label = block.headers.has('DEK-Info') ? 'ENCRYPTED PRIVATE KEY' : block.label
  // Some tools write a wrong label before a key, so its content decides.
  const advice = /^(?:EC |SM2 )?P\w+ KEY$/.test(label) ? undefined : adviceForLabel(label, wanted)
  if (advice !== undefined) throw new InvalidKeyError('SM2', advice)
  return block.der
}
