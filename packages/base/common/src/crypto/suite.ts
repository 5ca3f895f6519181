/**
 * The interface between a chain and its cryptography. It is always passed as an argument; there is no global suite.
 * @module
 */

import type { ManyAtOnce } from './batches.ts'

/** The two suites of a chain. */
export type SuiteName = 'standard' | 'guomi'

/** `secretKey` is 32 bytes big-endian, `publicKey` is X || Y, 64 bytes without the `04` prefix. */
export interface KeyPair {
  readonly secretKey: Uint8Array
  readonly publicKey: Uint8Array
  /** Only for a key in a hardware token. Suites then sign there, and reading `secretKey` throws. */
  readonly token?: {
    /** The `pkcs11:` address, with which another thread opens the key. */
    readonly address: string
    /** secp256k1: r || s || v over a digest. SM2: r || s over a message. */
    sign(data: Uint8Array): Uint8Array
    /** The same over a digest on either curve, for protocols that omit the identity of SM2. */
    signDigest(digest: Uint8Array): Uint8Array
    /** X of the product of the secret key and this point (ECDH). */
    derive(publicKey: Uint8Array): Uint8Array
    /** Encrypts blocks with AES-256 in ECB mode under the result of {@link derive}, which then stays in the token. */
    deriveAndEncrypt?(publicKey: Uint8Array, blocks: Uint8Array): Uint8Array
    /**
     * For a thread that serves others: it waits only this long for a signature. After a failure, signatures fail at
     * once, until the token has signed in time again in the background.
     */
    setDeadline?(deadlineMs: number): void
    /** Whether all keys in tokens of this process signed at their last attempt, and how many signatures have failed. */
    status?(): {
      readonly isUp: boolean
      readonly failures: number
      /** The signatures that the token has made, and the time that their callers have waited. */
      readonly signatures?: { readonly count: number; readonly ms: number }
    }
    /** Ends the session with the token. The next use opens another. */
    close(): void
  }
}

/**
 * Hash and signature of a chain: keccak256 with secp256k1 (`standard`), or SM3 with SM2 (`guomi`). All methods are
 * synchronous. Invalid input returns `false` or `undefined` and never throws, except in {@link CryptoSuite.sign} and
 * {@link CryptoSuite.keyPair}, which need a valid secret key.
 *
 * The suites of `@bcos-ts/crypto` also support batches ({@link BatchSuite}). A custom suite does not have to.
 */
export interface CryptoSuite extends Partial<ManyAtOnce> {
  readonly name: SuiteName
  /** Bytes of a signature in blocks and consensus messages: 65 (r, s, v) or 128 (r, s, public key). */
  readonly signatureBytes: number
  /** The suite hash `H`, 32 bytes (protocol/cryptography §1). */
  readonly hash: (message: Uint8Array) => Uint8Array
  /** Public key of a secret key of 32 bytes. Throws `CRYPTO_INVALID_KEY`. */
  keyPair(secretKey: Uint8Array): KeyPair
  /** Signs a digest of 32 bytes. The result has {@link signatureBytes} bytes, and low `s` for ECDSA. */
  sign(digest: Uint8Array, keys: KeyPair): Uint8Array
  /** Whether `signature` over `digest` was made by the owner of `publicKey` (64 bytes). */
  verify(signature: Uint8Array, digest: Uint8Array, publicKey: Uint8Array): boolean
  /**
   * The public key of the signer: recovered (standard), or the included one after verification (guomi). `undefined` for
   * an invalid signature.
   */
  recover(signature: Uint8Array, digest: Uint8Array): Uint8Array | undefined
  /**
   * Whether a signature has the required form for transactions, before any curve arithmetic. For example, only the
   * lower of the two valid values of s is accepted (protocol/cryptography §3, §4). Every transaction from outside must pass this
   * check. Blocks from storage are not checked.
   */
  isWellFormed(signature: Uint8Array): boolean
  /** Last 20 bytes of the hash of a public key (protocol/cryptography §5). */
  address(publicKey: Uint8Array): Uint8Array
  /** The engine of each primitive, for the start-up log: `{ secp256k1: 'secp256k1 (native)', … }`. */
  readonly engines: Readonly<Record<string, string>>
}

/** A suite with batch operations. */
export type BatchSuite = CryptoSuite & ManyAtOnce
