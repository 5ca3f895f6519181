/**
 * Cryptography of a BCOS chain: the two crypto suites in portable code, and the hashes beside them.
 *
 * Servers take the faster suites of `@bcos-ts/crypto/node`. Single algorithms, key files, certificates and the
 * VRF have paths of their own.
 *
 * @example
 * ```ts
 * import { standardSuite } from '@bcos-ts/crypto'
 *
 * const digest = standardSuite.hash(new TextEncoder().encode('hello'))
 * const keys = standardSuite.keyPair(secretKey)
 * const signature = standardSuite.sign(digest, keys)
 * standardSuite.recover(signature, digest) // keys.publicKey
 * ```
 * @module
 */
export type { BatchSuite, CryptoSuite, KeyPair, SuiteName } from './suite.ts'
export { type BlockingSigner, ecdsaSignatureOf, nodeKeysOf, type Signer } from './signer.ts'
export type { ManyAtOnce } from './signature-batch.ts'
export { createStandardSuite, type StandardEngines, standardSuite } from './standard.ts'
export { createGuomiSuite, type GuomiEngines, guomiSuite, portableSm3 } from './guomi.ts'
export { type EcdsaEngine, type EcdsaVerifier, portableEcdsa } from './secp256k1.ts'
export { portableSm2, type Sm2Engine, type Sm2Verifier } from './sm2.ts'
export type { SignatureBatches } from './signature-batches.ts'
export { addressOf } from './address.ts'
export { type HashEngine, type HashFunction, ripemd160, sha256 } from './hash.ts'
export type { Bytes, WithBytes } from './bytes.ts'
export { keccak256 } from './keccak256.ts'
export { sm3 } from './sm3.ts'
export { CryptoError } from './errors.ts'
