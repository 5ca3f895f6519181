/**
 * SM2 signatures (GB/T 32918.2-2016) on the recommended curve sm2p256v1 (GB/T 32918.5-2017), with the user
 * id that every BCOS chain uses.
 *
 * Signatures have 64 bytes here: r (32), s (32). Public keys have 64 bytes: X || Y.
 * @module
 */
import { bigIntToBytes, bytesToBigInt, concatBytes } from '@bcos-ts/common'
import { invertCt } from '@noble/curves/abstract/modular.js'
import {
  weierstrass,
  type WeierstrassPoint,
  type WeierstrassPointCons,
} from '@noble/curves/abstract/weierstrass.js'
import { createHmacDrbg } from '@noble/curves/utils.js'
import { hmac } from '@noble/hashes/hmac.js'
import { InvalidKeyError } from './errors.ts'
import type { SignatureBatch } from './signature-batch.ts'
import { CURVE, SM2_USER_ID, Z_HEAD } from './sm2-curve.ts'
import { sm3 } from './sm3.ts'

export { signatureFromDer, signatureToDer } from './der/signature.ts'
export { SM2_USER_ID } from './sm2-curve.ts'

/** r and s of 32 bytes each, without the public key that transactions append. */
export const SM2_SIGNATURE_BYTES = 64

const { n: N } = CURVE

/** Order of the group of sm2p256v1. */
export const SM2_ORDER: bigint = N

/** Points of sm2p256v1, for protocols built on the curve (key agreement, encryption). */
export const Sm2Point: WeierstrassPointCons<bigint> = /* @__PURE__ */ weierstrass(CURVE)

/** The operations without secret keys. */
export interface Sm2Verifier {
  /** Name for the start-up log: `wasm`. */
  readonly engine: string
  /** Returns `false` for invalid signatures and public keys. Never throws. */
  verify(signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array): boolean
  /**
   * The same for a batch of signatures of 128 bytes, which include their keys, for engines where that is faster. Writes
   * 1 or 0 to `valid`.
   */
  verifyMany?(batch: SignatureBatch, valid: Uint8Array): void
}

/** The interface of an SM2 implementation for the guomi suite. */
export interface Sm2Engine extends Sm2Verifier {
  /** X || Y of a secret key. Throws `CRYPTO_INVALID_KEY` unless it is 32 bytes in [1, n-2]. */
  publicKey(secretKey: Uint8Array): Uint8Array
  /** r || s over a message of any length. Throws `CRYPTO_INVALID_KEY`. */
  sign(message: Uint8Array, keys: Sm2KeyPair): Uint8Array
}

/** A scalar of 32 bytes, and its point as X || Y. */
export interface Sm2KeyPair {
  readonly secretKey: Uint8Array
  readonly publicKey: Uint8Array
}

/** `Z`, the hash of the signer's identity and public key, which precedes every message (§5.5). */
export function sm2Z(publicKey: Uint8Array): Uint8Array {
  return sm3.create().update(Z_HEAD).update(publicKey).digest()
}

/** Whether r || s is valid with an empty user id, which OpenSSL 3.0 uses by default. Only to explain a refusal. */
export function isSignedWithoutId(
  signature: Uint8Array,
  message: Uint8Array,
  publicKey: Uint8Array,
): boolean {
  const curve = Z_HEAD.subarray(2 + SM2_USER_ID.length)
  const z = sm3(concatBytes(Uint8Array.of(0, 0), curve, publicKey))
  return verifySm2Digest(signature, sm3(concatBytes(z, message)), publicKey)
}

/** Validates the secret key. d = n-1 has no inverse of 1 + d (§6.1). */
export function assertSm2SecretKey(secretKey: Uint8Array): void {
  if (secretKey.length !== 32) {
    throw new InvalidKeyError('SM2', `a secret key has 32 bytes, got ${secretKey.length}`)
  }
  const d = bytesToBigInt(secretKey)
  if (d < 1n || d > N - 2n) {
    throw new InvalidKeyError('SM2', 'the secret key is zero or above the group order minus 2')
  }
}

/** The point X || Y, or `undefined` when it is not on the curve. */
export function sm2PointOf(publicKey: Uint8Array): WeierstrassPoint<bigint> | undefined {
  if (publicKey.length !== 64) return undefined
  try {
    const point = Sm2Point.fromAffine({
      x: bytesToBigInt(publicKey.subarray(0, 32)),
      y: bytesToBigInt(publicKey.subarray(32)),
    })
    point.assertValidity()
    return point
  } catch {
    return undefined
  }
}

/** `e`: the digest of Z and the message as an integer (§6.1 A1, A2). */
function digestOf(message: Uint8Array, publicKey: Uint8Array): bigint {
  return bytesToBigInt(sm3.create().update(sm2Z(publicKey)).update(message).digest())
}

const hmacSm3 = (key: Uint8Array, message: Uint8Array): Uint8Array => hmac(sm3, key, message)

/** Signature generation, §6.1, with the nonce of RFC 6979 over HMAC-SM3, which needs no random source. */
function signPortable(message: Uint8Array, keys: Sm2KeyPair): Uint8Array {
  return signNumber(digestOf(message, keys.publicKey), keys.secretKey)
}

/**
 * r || s over a given digest of 32 bytes, for protocols that omit the identity of the signer. Throws
 * `CRYPTO_INVALID_KEY`.
 */
export function signSm2Digest(digest: Uint8Array, secretKey: Uint8Array): Uint8Array {
  return signNumber(bytesToBigInt(digest), secretKey)
}

function signNumber(e: bigint, secretKey: Uint8Array): Uint8Array {
  assertSm2SecretKey(secretKey)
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

/** Signature verification, §7.1. */
function verifyPortable(
  signature: Uint8Array,
  message: Uint8Array,
  publicKey: Uint8Array,
): boolean {
  return verifyNumber(signature, () => digestOf(message, publicKey), publicKey)
}

/** Whether r || s is a signature over a digest of 32 bytes. Never throws. */
export function verifySm2Digest(
  signature: Uint8Array,
  digest: Uint8Array,
  publicKey: Uint8Array,
): boolean {
  return verifyNumber(signature, () => bytesToBigInt(digest), publicKey)
}

function verifyNumber(signature: Uint8Array, e: () => bigint, publicKey: Uint8Array): boolean {
  if (signature.length !== SM2_SIGNATURE_BYTES) return false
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
export const portableSm2: Sm2Engine = {
  engine: '@noble/curves',
  publicKey(secretKey) {
    assertSm2SecretKey(secretKey)
    return Sm2Point.BASE.multiply(bytesToBigInt(secretKey)).toBytes(false).slice(1)
  },
  sign: signPortable,
  verify: verifyPortable,
}
