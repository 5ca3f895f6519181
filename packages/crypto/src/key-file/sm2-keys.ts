/**
 * SM2 keys as other libraries hand them over: as bytes, or as text in hexadecimal digits, base64 or PEM.
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { assertChoice } from '../arguments.ts'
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

/** X || Y (64 bytes), the same behind 04 (65), X behind 02 or 03 (33), or SubjectPublicKeyInfo in DER. */
export type Sm2PublicKeyFormat = 'plain' | 'uncompressed' | 'compressed' | 'spki'

/**
 * Reads a secret key: its number, also with the sign byte or without the leading zeros of Java, or PKCS#8 or SEC1
 * without a password. Throws `CRYPTO_INVALID_KEY`, and the errors of `decodePkcs8`.
 */
export function sm2KeyPairOf(secretKey: Uint8Array | string): EcKeyPair {
  const bytes = bytesOfKey(secretKey, 'secretKey')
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
): Uint8Array {
  assertChoice(format, 'format', ['plain', 'uncompressed', 'compressed', 'spki'])
  const bytes = bytesOfKey(publicKey, 'publicKey')
  const isDer = bytes.length !== 64 && bytes[0] === TAG.sequence
  const point = sm2PointOf(isDer ? onSm2(decodeSpki(bytes)).publicKey : bytes)
  if (point === undefined)
    throw new InvalidKeyError('SM2', 'the public key is not a point of the curve')
  const encoded = point.toBytes(format === 'compressed')
  if (format === 'spki') return encodeSpki({ curve: 'sm2', publicKey: encoded.subarray(1) })
  return format === 'plain' ? encoded.slice(1) : encoded
}

function onSm2<T extends EcPublicKey>(key: T): T {
  if (key.curve === 'sm2') return key
  throw new InvalidKeyError('SM2', `it is a key of ${key.curve}`)
}

function bytesOfKey(key: Uint8Array | string, argument: string): Uint8Array {
  if (typeof key !== 'string') return bytesArgument(key, argument)
  const digits = /^(?:0x)?([0-9a-f]+)$/i.exec(key.trim())?.[1]
  // Java prints one number in sixteen with an odd count of digits.
  if (digits !== undefined) return fromHex(digits.length % 2 === 0 ? digits : `0${digits}`)
  const block =
    key.includes('-----BEGIN ') && decodePem(key).find(({ label }) => label.endsWith(' KEY'))
  if (block) return block.der
  try {
    return fromBase64(key)
  } catch {
    throw new InvalidKeyError('SM2', 'the text is not a key in hexadecimal digits, base64 or PEM')
  }
}
