/**
 * Encryption with SM2 (GB/T 32918.4-2016). Cipher texts have the ASN.1 form of GB/T 35276-2017: the ephemeral point, the
 * digest, the encrypted message.
 * @module
 */
import { bigIntToBytes, bytesToBigInt, concatBytes, type RandomSource } from '@bcos-ts/common'
import { DerReader } from './der/read.ts'
import * as der from './der/write.ts'
import { CipherError, InvalidKeyError } from './errors.ts'
import { assertSm2SecretKey, portableSm2, sm2PointOf } from './sm2.ts'
import { sm3 } from './sm3.ts'

const DIGEST_BYTES = 32
const SECRET_KEY_BYTES = 32

/** Multiplication with a secret number. The point has passed `sm2PointOf`. */
export interface Sm2Multiplier {
  /** X || Y of the base point times a secret number of 32 bytes. Throws `CRYPTO_INVALID_KEY` for 0 and above n - 2. */
  readonly publicKey: (secretKey: Uint8Array) => Uint8Array
  /** X || Y of a point times a secret number; `undefined` when the point is not on the curve. */
  readonly multiply: (publicKey: Uint8Array, secretKey: Uint8Array) => Uint8Array | undefined
}

/** Multiplication in portable code: the reference for other engines, and the fallback. */
export const portableSm2Multiplier: Sm2Multiplier = {
  publicKey: (secretKey) => portableSm2.publicKey(secretKey),
  multiply(publicKey, secretKey) {
    assertSm2SecretKey(secretKey)
    const point = sm2PointOf(publicKey)
    return point?.multiply(bytesToBigInt(secretKey)).toBytes(false).slice(1)
  },
}

/** The key derivation of GB/T 32918.4-2016 §5.4.3, also used by the key agreement. */
export function sm2Kdf(input: Uint8Array, length: number): Uint8Array {
  const output = new Uint8Array(length)
  for (let at = 0, count = 1; at < length; at += DIGEST_BYTES, count++) {
    const counter = Uint8Array.of(count >>> 24, count >>> 16, count >>> 8, count)
    output.set(
      sm3
        .create()
        .update(input)
        .update(counter)
        .digest()
        .subarray(0, length - at),
      at,
    )
  }
  return output
}

/** A random key pair, for one use. */
export function ephemeralSm2Keys(
  random: RandomSource,
  { publicKey }: Pick<Sm2Multiplier, 'publicKey'> = portableSm2Multiplier,
): { readonly secretKey: Uint8Array; readonly publicKey: Uint8Array } {
  for (;;) {
    const secretKey = random.bytes(SECRET_KEY_BYTES)
    try {
      return { secretKey, publicKey: publicKey(secretKey) }
    } catch (error) {
      // Zero or above the group order, which practically never happens.
      if (!(error instanceof InvalidKeyError)) throw error
    }
  }
}

/** The source of the ephemeral key, and the engine for the curve. */
export interface Sm2EncryptionOptions {
  readonly random: RandomSource
  /** @default portableSm2Multiplier */
  readonly multiplier?: Sm2Multiplier
}

/** Encrypts a message for the owner of a public key, X || Y. Throws `CRYPTO_INVALID_KEY`. */
export function encryptSm2(
  message: Uint8Array,
  publicKey: Uint8Array,
  { random, multiplier = portableSm2Multiplier }: Sm2EncryptionOptions,
): Uint8Array {
  for (;;) {
    const ephemeral = ephemeralSm2Keys(random, multiplier)
    const shared = multiplier.multiply(publicKey, ephemeral.secretKey)
    if (shared === undefined) {
      throw new InvalidKeyError('SM2', 'the public key is not a point of the curve')
    }
    const mask = sm2Kdf(shared, message.length)
    // Required by the standard. The chance is that of a guessed message.
    if (message.length > 0 && mask.every((byte) => byte === 0)) continue
    return der.sequence(
      der.integer(bytesToBigInt(ephemeral.publicKey.subarray(0, 32))),
      der.integer(bytesToBigInt(ephemeral.publicKey.subarray(32))),
      der.octetString(digestOf(shared, message)),
      der.octetString(masked(message, mask)),
    )
  }
}

/** Throws `CRYPTO_CIPHER` for a cipher text that was changed or made for another key, and `CRYPTO_INVALID_DER`. */
export function decryptSm2(
  cipherText: Uint8Array,
  secretKey: Uint8Array,
  multiplier: Sm2Multiplier = portableSm2Multiplier,
): Uint8Array {
  const file = new DerReader(cipherText, 'SM2 cipher text')
  const body = file.sequence()
  const [x, y] = [body.integer(), body.integer()]
  const digest = body.octets()
  const encrypted = body.octets()
  body.end()
  file.end()
  const isPoint = x >= 0n && y >= 0n && x >> 256n === 0n && y >> 256n === 0n
  const ephemeral = isPoint ? concatBytes(bigIntToBytes(x, 32), bigIntToBytes(y, 32)) : undefined
  const shared = ephemeral && multiplier.multiply(ephemeral, secretKey)
  if (shared === undefined) throw new CipherError('the ephemeral key is not a point of the curve')
  const message = masked(encrypted, sm2Kdf(shared, encrypted.length))
  if (isDigest(digest, digestOf(shared, message))) return message
  throw new CipherError('the digest is wrong: another key, or changed data')
}

/** Takes the same time for all digests. */
function isDigest(digest: Uint8Array, expected: Uint8Array): boolean {
  let difference = digest.length ^ expected.length
  for (let i = 0; i < expected.length; i++) difference |= (digest[i] ?? 0) ^ expected[i]!
  return difference === 0
}

/** SM3(x || message || y). */
function digestOf(shared: Uint8Array, message: Uint8Array): Uint8Array {
  const [x, y] = [shared.subarray(0, 32), shared.subarray(32)]
  return sm3.create().update(x).update(message).update(y).digest()
}

function masked(message: Uint8Array, mask: Uint8Array): Uint8Array {
  return message.map((byte, i) => byte ^ mask[i]!)
}
