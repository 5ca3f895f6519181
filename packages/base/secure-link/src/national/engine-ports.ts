import type { Bytes } from '@bcos-ts/crypto'
import type { Sm2KeyPair, Sm2Verifier } from '@bcos-ts/crypto/sm2'
import type { Sm2Multiplier } from '@bcos-ts/crypto/sm2-encryption'
import type { GcmEngine } from '@bcos-ts/crypto/sm4-gcm'

export const BLOCK_BYTES = 16

/** SM3 and SM4 for the record layer. */
export interface RecordEngine {
  /** SM3 of a transcript. */
  hash(bytes: Uint8Array): Uint8Array
  hmac(key: Uint8Array, ...parts: readonly Uint8Array[]): Uint8Array
  /** Complete blocks without padding. */
  encryptCbc(key: Uint8Array, iv: Uint8Array, plain: Uint8Array): Uint8Array
  decryptCbc(key: Uint8Array, iv: Uint8Array, cipherText: Uint8Array): Uint8Array
  readonly gcm: GcmEngine
}

/** SM2 for the handshake. */
export interface HandshakeEngine {
  sign(message: Uint8Array, keys: Sm2KeyPair): Uint8Array
  readonly verifier: Sm2Verifier
  /** The same for digests without the identity of the signer. */
  readonly signDigest: (digest: Uint8Array, secretKey: Uint8Array) => Bytes
  readonly verifyDigest: (
    signature: Uint8Array,
    digest: Uint8Array,
    publicKey: Uint8Array,
  ) => boolean
  readonly multiplier: Sm2Multiplier
}
