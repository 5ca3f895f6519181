/**
 * ECDSA with public key recovery on secp256k1 (SEC 2 §2.4.1, RFC 6979), as the standard suite uses it.
 *
 * Signatures have 65 bytes: r (32), s (32), v (1), with v the recovery id.
 * @module
 */
import { bytesArgument } from '@bcos-ts/common/internal'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { digestArgument, ecdsaSecretArgument } from './key-arguments.ts'
import { ABOVE_HALF_ORDER, isScalarAt, N, ORDER } from './scalar-range.ts'
import type { SignatureBatch, SignedBatch, Signers } from './signature-batch.ts'

/** Length of an ECDSA signature: r and s of 32 bytes each, then the recovery id. */
export const ECDSA_SIGNATURE_BYTES = 65

/** Order of the group of secp256k1. */
export const SECP256K1_ORDER: bigint = N

/** The ECDSA operations that need no secret key. */
export interface EcdsaVerifier {
  /** Name of the implementation for the start-up log, such as `wasm`. */
  readonly engine: string
  /**
   * X || Y of the signer. Accepts recovery ids up to 3 and high s (protocol/cryptography §3). Returns `undefined` for a signature
   * without a signer, whatever its length.
   */
  recover(signature: Uint8Array, digest: Uint8Array): Uint8Array | undefined
  /**
   * Recovers the signers of a batch, for engines where that is faster. Writes the keys, with zeros for signatures without a signer, and 1
   * or 0 to `valid`.
   */
  recoverMany?(batch: SignatureBatch, signers: Pick<Signers, 'publicKeys' | 'valid'>): void
}

/** Faster verification for frequent signers, such as the sealers of a chain. */
export interface EcdsaKnownSigners {
  readonly engine: string
  /** Whether `recover` would return this key; `undefined` for an unknown key, which needs `recover`. */
  verifyKnown(signature: Uint8Array, digest: Uint8Array, publicKey: Uint8Array): boolean | undefined
  /** Counts a valid signature of a key. Frequent keys become known. */
  noteSigner(publicKey: Uint8Array): void
}

/** Faster verification of many signatures with given keys. */
export interface EcdsaBatchVerifier {
  readonly engine: string
  /** Maximum number of signatures in one call. */
  readonly together: number
  /** Number of signatures from which joint verification pays. For fewer, single verification is cheaper. @default 12 */
  readonly paysFrom?: number
  /**
   * Writes 0 to `valid` for signatures that it knows to be invalid, at least those with numbers out of range or with
   * keys or nonces that are not points, and 1 for the others. Returns `true` when all of the others are valid, with an
   * error probability of at most 2^-128. After `false`, each of them must be verified separately. Throws a RangeError
   * for more than `together` signatures and for buffers of another length.
   */
  verifyTogether(batch: SignedBatch, valid: Uint8Array): boolean
}

/** The interface of an ECDSA implementation for the standard suite. */
export interface EcdsaEngine extends EcdsaVerifier {
  /** The public key X || Y of a secret key. Throws `CRYPTO_INVALID_KEY` unless the secret key is 32 bytes in [1, n-1]. */
  publicKey(secretKey: Uint8Array): Uint8Array
  /**
   * Signs a digest: r || s || v with s at most n/2 and the nonce of RFC 6979. All engines return the same bytes for every digest below the
   * group order. Throws `CRYPTO_INVALID_KEY` or `CRYPTO_INVALID_DIGEST`.
   */
  sign(digest: Uint8Array, secretKey: Uint8Array): Uint8Array
}

/**
 * Whether a signature has the required form for transactions: 65 bytes, v ≤ 1, 0 < r < n, 0 < s ≤ n/2 (protocol/cryptography §3).
 * Blocks from storage skip this check, because recovery alone accepts more.
 */
export function isValidEcdsaSignature(signature: Uint8Array): boolean {
  signature = bytesArgument(signature, 'signature')
  if (signature.length !== ECDSA_SIGNATURE_BYTES || (signature[64] ?? 2) > 1) return false
  return isScalarAt(signature, 0, ORDER) && isScalarAt(signature, 32, ABOVE_HALF_ORDER)
}

/** Validates the input for signing, with the same errors for every engine. */
export function assertEcdsaSecretKey(secretKey: Uint8Array): void {
  ecdsaSecretArgument(secretKey)
}

/** Throws an `InvalidDigestError` unless the digest has 32 bytes. */
export function assertDigest(digest: Uint8Array): void {
  digestArgument(digest)
}

function recoverPortable(signature: Uint8Array, digest: Uint8Array): Uint8Array | undefined {
  signature = bytesArgument(signature, 'signature')
  digest = bytesArgument(digest, 'digest')
  if (signature.length !== ECDSA_SIGNATURE_BYTES || digest.length !== 32) return undefined
  const v = signature[64] ?? 4
  if (v > 3) return undefined
  try {
    return secp256k1.Signature.fromBytes(signature.subarray(0, 64))
      .addRecoveryBit(v)
      .recoverPublicKey(digest)
      .toBytes(false)
      .slice(1)
  } catch {
    // r or s out of range, no point with this x, or the point at infinity: no signer.
    return undefined
  }
}

/** ECDSA in portable code: the reference for other engines, and the fallback. */
export const portableEcdsa: EcdsaEngine = {
  engine: '@noble/curves',
  publicKey(secretKey) {
    secretKey = ecdsaSecretArgument(secretKey)
    return secp256k1.getPublicKey(secretKey, false).slice(1)
  },
  sign(digest, secretKey) {
    digest = digestArgument(digest)
    secretKey = ecdsaSecretArgument(secretKey)
    const recovered = secp256k1.sign(digest, secretKey, { prehash: false, format: 'recovered' })
    const signature = new Uint8Array(ECDSA_SIGNATURE_BYTES)
    signature.set(recovered.subarray(1))
    signature[64] = recovered[0] ?? 0
    return signature
  },
  recover: recoverPortable,
}

/** Whether 64 bytes X || Y are a point of secp256k1. */
export function isSecp256k1PublicKey(publicKey: Uint8Array): boolean {
  publicKey = bytesArgument(publicKey, 'publicKey')
  if (publicKey.length !== 64) return false
  const encoded = new Uint8Array(65)
  encoded[0] = 4
  encoded.set(publicKey, 1)
  return secp256k1.utils.isValidPublicKey(encoded, false)
}
