/**
 * Encryption with SM2 (GB/T 32918.4-2016), in the formats of OpenSSL, Hutool, Bouncy Castle and sm-crypto.
 * @module
 */
import { bytesToBigInt, equalBytes, type RandomSource, systemRandom } from '@bcos-ts/common'
import { bytesArgument, copyOfArgument } from '@bcos-ts/common/internal'
import { concatBytes } from '@noble/hashes/utils.js'
import { assertChoice, assertOptions, objectArgument } from './arguments.ts'
import { type Bytes, withBytes } from './bytes.ts'
import { CipherError, InvalidKeyError } from './errors.ts'
import type { HashFunction } from './hash.ts'
import { counterKdf } from './key-derivation.ts'
import { isPrivateKeyDer, sm2KeyPairOf, sm2PublicKeyOf } from './key-file/sm2-keys.ts'
import {
  CIPHER_FORMATS,
  isDigest,
  readCipherText,
  type Sm2CipherFormat,
  writeCipherText,
} from './sm2-cipher-text.ts'
import { plainSm2Key, sm2SecretArgument } from './sm2-forms.ts'
import { multiplesOf } from './sm2-multiples.ts'
import { portableSm2, sm2PointOf } from './sm2.ts'
import { sm3 } from './sm3.ts'

export type { Sm2CipherFormat }

const SECRET_KEY_BYTES = 32

/** Multiplication with a secret number. The point has passed `sm2PointOf`. */
export interface Sm2Multiplier {
  /** X || Y of the base point times a secret number of 32 bytes. Throws `CRYPTO_INVALID_KEY` for 0 and above n - 2. */
  readonly publicKey: (secretKey: Uint8Array) => Uint8Array
  /** X || Y of a point times a secret number; `undefined` when the point is not on the curve. */
  readonly multiply: (publicKey: Uint8Array, secretKey: Uint8Array) => Uint8Array | undefined
  /** The SM3 with which encryption derives its mask from a product. By default, it is portable code. */
  readonly hash?: HashFunction
}

/** Multiplication in portable code: the reference for other engines, and the fallback. */
export const portableSm2Multiplier: Sm2Multiplier = {
  publicKey: (secretKey) => portableSm2.publicKey(secretKey),
  multiply(publicKey, secretKey) {
    secretKey = sm2SecretArgument(secretKey)
    const point = sm2PointOf(publicKey)
    return point?.multiply(bytesToBigInt(secretKey)).toBytes(false).slice(1)
  },
}

/**
 * A multiplier for many encryptions to one recipient. Its table takes about half a second to build, and a few megabytes.
 * The table is used in portable code, and `others` does all other work. Throws the errors of `sm2PublicKeyOf`.
 */
export function precomputedSm2Multiplier(
  publicKey: Uint8Array,
  others: Sm2Multiplier = portableSm2Multiplier,
): Sm2Multiplier {
  const { hash = sm3 } = objectArgument(others, 'others')
  const recipient = sm2PublicKeyOf(bytesArgument(publicKey, 'publicKey'))
  const times = multiplesOf(recipient)
  return {
    hash,
    publicKey: (secretKey) => others.publicKey(secretKey),
    multiply: (point, secretKey) =>
      equalBytes(bytesArgument(point, 'publicKey'), recipient)
        ? times(sm2SecretArgument(secretKey))
        : others.multiply(point, secretKey),
  }
}

/** The key derivation of GB/T 32918.4-2016 §5.4.3, also used by the key agreement. */
export function sm2Kdf(input: Uint8Array, length: number): Bytes {
  return counterKdf(sm3, input, length)
}

/** A random key pair, for one use. */
export function ephemeralSm2Keys(
  random: RandomSource = systemRandom,
  { publicKey }: Pick<Sm2Multiplier, 'publicKey'> = portableSm2Multiplier,
): { readonly secretKey: Uint8Array; readonly publicKey: Uint8Array } {
  for (;;) {
    const secretKey = copyOfArgument(
      random.bytes(SECRET_KEY_BYTES),
      'the result of random',
      SECRET_KEY_BYTES,
    )
    try {
      return { secretKey, publicKey: publicKey(secretKey) }
    } catch (error) {
      // The random number was zero or above the group order, which practically never happens.
      if (!(error instanceof InvalidKeyError)) throw error
    }
  }
}

/** The format of the cipher text, the source of the ephemeral key, and the engine for the curve. */
export interface Sm2EncryptionOptions {
  /** @default 'asn1' */
  readonly format?: Sm2CipherFormat
  /** Whether `c1c3c2` and `c1c2c3` begin with 04. Java needs that byte, and sm-crypto cannot read it. @default true */
  readonly hasPrefix?: boolean
  readonly random: RandomSource
  /** @default portableSm2Multiplier */
  readonly multiplier?: Sm2Multiplier
}

/** The accepted format, and the engine for the curve. */
export interface Sm2DecryptionOptions {
  /** The only format to accept. By default, all formats are recognised. */
  readonly format?: Sm2CipherFormat
  /** @default portableSm2Multiplier */
  readonly multiplier?: Sm2Multiplier
}

/** Encrypts a message for the owner of a public key. `random` is that of the system by default. Throws `CRYPTO_INVALID_KEY`. */
export function encryptSm2(
  message: Uint8Array,
  publicKey: Uint8Array,
  options: Partial<Sm2EncryptionOptions> = {},
): Bytes {
  assertOptions(options)
  const { format = 'asn1', hasPrefix = true, random, multiplier = portableSm2Multiplier } = options
  assertChoice(format, 'format', CIPHER_FORMATS)
  assertChoice(hasPrefix, 'hasPrefix', [true, false])
  message = bytesArgument(message, 'message')
  publicKey = plainSm2Key(publicKey) ?? sm2PublicKeyOf(publicKey)
  const { hash = sm3 } = multiplier
  for (;;) {
    const ephemeral = ephemeralSm2Keys(random, multiplier)
    const shared = multiplier.multiply(publicKey, ephemeral.secretKey)
    if (shared === undefined) {
      throw new InvalidKeyError('SM2', 'the public key is not a point of the curve')
    }
    const mask = counterKdf(hash, shared, message.length)
    // The standard requires another attempt for a mask of zeros. That is as likely as guessing the message.
    if (message.length > 0 && mask.every((byte) => byte === 0)) continue
    const body = { digest: digestOf(hash, shared, message), encrypted: masked(message, mask) }
    return withBytes(writeCipherText(ephemeral.publicKey, body, format, hasPrefix))
  }
}

/**
 * Decrypts a cipher text of any format. Throws `CRYPTO_CIPHER` for one that was changed or made for another key,
 * `CRYPTO_INVALID_DER` and `CRYPTO_INVALID_KEY`.
 */
export function decryptSm2(
  cipherText: Uint8Array,
  secretKey: Uint8Array,
  options: Sm2DecryptionOptions | Sm2Multiplier = {},
): Bytes {
  assertOptions(options)
  const { format, multiplier = portableSm2Multiplier } =
    'multiply' in options ? { multiplier: options } : options
  if (format !== undefined) assertChoice(format, 'format', CIPHER_FORMATS)
  secretKey = bytesArgument(secretKey, 'secretKey')
  if (isPrivateKeyDer(secretKey)) secretKey = sm2KeyPairOf(secretKey).secretKey
  const { point, bodies } = readCipherText(bytesArgument(cipherText, 'cipherText'), format)
  const shared = multiplier.multiply(point, secretKey)
  if (shared === undefined) throw new CipherError('the ephemeral key is not a point of the curve')
  const { hash = sm3 } = multiplier
  for (const { digest, encrypted } of bodies) {
    const message = masked(encrypted, counterKdf(hash, shared, encrypted.length))
    if (isDigest(digest, digestOf(hash, shared, message))) return message
  }
  throw new CipherError('the digest is wrong: another key, or changed data')
}

/** The digest C3 of a cipher text: SM3(x || message || y). */
function digestOf(hash: HashFunction, shared: Uint8Array, message: Uint8Array): Uint8Array {
  return hash(concatBytes(shared.subarray(0, 32), message, shared.subarray(32)))
}

/** XORs the message with the mask, and writes the result over the mask. */
function masked(message: Uint8Array, mask: Bytes): Bytes {
  for (let i = 0; i < mask.length; i++) mask[i] = mask[i]! ^ message[i]!
  return mask
}
