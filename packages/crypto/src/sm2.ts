/**
 * SM2 signatures (GB/T 32918.2-2016) on the recommended curve sm2p256v1 (GB/T 32918.5-2017).
 *
 * Signatures have 64 bytes here: r (32), s (32). Public keys have 64 bytes: X || Y. The engines of this package also
 * read signatures in DER, public keys with a prefix or as SubjectPublicKeyInfo, and secret keys of a Java `BigInteger`.
 * @module
 */
import { bigIntToBytes, bytesToBigInt, concatBytes } from '@bcos-ts/common'
import { invertCt } from '@noble/curves/abstract/modular.js'
import type { WeierstrassPoint } from '@noble/curves/abstract/weierstrass.js'
import { createHmacDrbg } from '@noble/curves/utils.js'
import { type Bytes, type WithBytes, withBytes } from './bytes.ts'
import { digestArgument } from './key-arguments.ts'
import type { SignatureBatch } from './signature-batch.ts'
import { CURVE, Sm2Point } from './sm2-curve.ts'
import {
  identityHeadOf,
  plainSm2Key,
  type Sm2KeyPair,
  sm2PublicArgument,
  sm2SecretArgument,
  sm2SignOf,
  type Sm2SignOptions,
  sm2VerifyOf,
  type Sm2VerifyOptions,
} from './sm2-forms.ts'
import { hmacSm3, sm3 } from './sm3.ts'

export { signatureFromDer, signatureToDer } from './der/signature.ts'
export { SM2_USER_ID, Sm2Point } from './sm2-curve.ts'
export {
  assertSm2SecretKey,
  type Sm2KeyPair,
  type Sm2SignOptions,
  type Sm2VerifyOptions,
} from './sm2-forms.ts'

/** Length of an SM2 signature: r and s of 32 bytes each, without the public key that transactions append. */
export const SM2_SIGNATURE_BYTES = 64

const { n: N } = CURVE

/** Order of the group of sm2p256v1. */
export const SM2_ORDER: bigint = N

/** The SM2 operations that need no secret key. */
export interface Sm2Verifier {
  /** Name of the implementation for the start-up log, such as `wasm`. */
  readonly engine: string
  /** Verifies a signature. Returns `false` for invalid signatures and public keys. Throws only for arguments of another type. */
  verify(
    signature: Uint8Array,
    message: Uint8Array,
    publicKey: Uint8Array,
    options?: Sm2VerifyOptions,
  ): boolean
  /** Verifies a batch of signatures of 128 bytes, which include their keys, for engines where that is faster. Writes 1 or 0 to `valid`. */
  verifyMany?(batch: SignatureBatch, valid: Uint8Array): void
}

/** The interface of an SM2 implementation for the guomi suite. */
export interface Sm2Engine extends Sm2Verifier {
  /** The public key X || Y of a secret key. Throws `CRYPTO_INVALID_KEY` unless the secret number is in [1, n-2]. */
  publicKey(secretKey: Uint8Array): Uint8Array
  /** Signs a message of any length, and returns r || s. Throws `CRYPTO_INVALID_KEY`. */
  sign(message: Uint8Array, keys: Sm2KeyPair, options?: Sm2SignOptions): Uint8Array
}

/** `Z`, the hash of the signer's identity and public key, which precedes every message (§5.5). */
export function sm2Z(publicKey: Uint8Array, options?: Sm2VerifyOptions): Bytes {
  return sm3(concatBytes(identityHeadOf(options), sm2PublicArgument(publicKey)))
}

/** Whether r || s is valid with an empty user id, which OpenSSL 3.0 uses by default. Only to explain a refusal. */
export function isSignedWithoutId(
  signature: Uint8Array,
  message: Uint8Array,
  publicKey: Uint8Array,
): boolean {
  return portableSm2.verify(signature, message, publicKey, { userId: '' })
}

/** The point of a public key, or `undefined` when it is not on the curve. */
export function sm2PointOf(publicKey: Uint8Array): WeierstrassPoint<bigint> | undefined {
  const key = plainSm2Key(publicKey)
  if (key === undefined) return undefined
  try {
    const point = Sm2Point.fromAffine({
      x: bytesToBigInt(key.subarray(0, 32)),
      y: bytesToBigInt(key.subarray(32)),
    })
    point.assertValidity()
    return point
  } catch {
    return undefined
  }
}

/** `e`: the digest of Z and the message as an integer (§6.1 A1, A2). */
function digestOf(message: Uint8Array, publicKey: Uint8Array, head: Uint8Array): bigint {
  return bytesToBigInt(
    sm3
      .create()
      .update(sm3(concatBytes(head, publicKey)))
      .update(message)
      .digest(),
  )
}

/** Signs a given digest of 32 bytes and returns r || s, for protocols that omit the identity of the signer. Throws `CRYPTO_INVALID_KEY`. */
export function signSm2Digest(digest: Uint8Array, secretKey: Uint8Array): Bytes {
  return withBytes(signNumber(bytesToBigInt(digestArgument(digest)), sm2SecretArgument(secretKey)))
}

/** Signature generation, §6.1, with the nonce of RFC 6979 over HMAC-SM3, which needs no random source. */
function signNumber(e: bigint, secretKey: Uint8Array): Uint8Array {
  const d = bytesToBigInt(secretKey)
  const seed = concatBytes(secretKey, bigIntToBytes(e % N, 32))
  const tryNonce = (candidate: Uint8Array): Uint8Array | undefined => {
    const k = bytesToBigInt(candidate)
    if (k < 1n || k >= N) return undefined
    const r = (e + Sm2Point.BASE.multiply(k).toAffine().x) % N
    if (r === 0n || r + k === N) return undefined
    // Inversion by exponentiation: its steps do not depend on the secret key.
    const s = (invertCt(1n + d, N) * ((((k - r * d) % N) + N) % N)) % N
    return s === 0n ? undefined : concatBytes(bigIntToBytes(r, 32), bigIntToBytes(s, 32))
  }
  return createHmacDrbg<Uint8Array>(32, 32, hmacSm3)(seed, tryNonce)
}

/** Whether r || s is a signature over a digest of 32 bytes. Throws only for arguments of another type. */
export function verifySm2Digest(
  signature: Uint8Array,
  digest: Uint8Array,
  publicKey: Uint8Array,
): boolean {
  const verify = sm2VerifyOf(
    (numbers, e, key) => e.length === 32 && verifyNumber(numbers, () => bytesToBigInt(e), key),
  )
  return verify(signature, digest, publicKey)
}

/** Signature verification, §7.1. */
function verifyNumber(signature: Uint8Array, e: () => bigint, publicKey: Uint8Array): boolean {
  const r = bytesToBigInt(signature.subarray(0, 32))
  const s = bytesToBigInt(signature.subarray(32))
  if (r < 1n || r >= N || s < 1n || s >= N) return false
  const t = (r + s) % N
  if (t === 0n) return false
  const signer = sm2PointOf(publicKey)
  if (signer === undefined) return false
  const point = Sm2Point.BASE.mulAddUnsafe(s, signer, t)
  if (point.is0()) return false
  return (e() + point.toAffine().x) % N === r
}

/** SM2 in portable code: the reference for other engines, and the fallback. */
export const portableSm2: WithBytes<Sm2Engine> = {
  engine: '@noble/curves',
  publicKey(secretKey) {
    secretKey = sm2SecretArgument(secretKey)
    return Sm2Point.BASE.multiply(bytesToBigInt(secretKey)).toBytes(false).slice(1)
  },
  sign: /* @__PURE__ */ sm2SignOf((message, keys, head) =>
    signNumber(digestOf(message, keys.publicKey, head), keys.secretKey),
  ),
  verify: /* @__PURE__ */ sm2VerifyOf((signature, message, key, head) =>
    verifyNumber(signature, () => digestOf(message, key, head), key),
  ),
}
