import { concatBytes } from '@bcos-ts/common'
import { bytesArgument, copyOfArgument } from '@bcos-ts/common/internal'
import { addressOf } from './address.ts'
import type { HashEngine } from './hash.ts'
import { digestArgument, publicKeyArgument } from './key-arguments.ts'
import { hashMany, type KeysOf, recoverOneByOne, signersOf, verifyOneByOne } from './many.ts'
import { isScalarAt, isZeroAt, ORDER } from './scalar-range.ts'
import { type SignedBatch, signedBatchArgument } from './signature-batch.ts'
import {
  assertSm2SecretKey,
  portableSm2,
  SM2_SIGNATURE_BYTES,
  type Sm2Engine,
  type Sm2Verifier,
} from './sm2.ts'
import { sm3 } from './sm3.ts'
import type { BatchSuite, CryptoSuite } from './suite.ts'

/** Length of a guomi signature: r (32), s (32), public key (64). SM2 signatures cannot recover the signer, so they include the key. */
const GUOMI_SIGNATURE_BYTES = 128

/** The implementations that a suite of national cryptography is built from. */
export interface GuomiEngines {
  readonly sm3: HashEngine
  /** The SM2 engine that signs. It also verifies when there is no `verifier`. */
  readonly sm2: Sm2Engine
  readonly verifier?: Sm2Verifier
}

/** Verifies a batch and copies the included keys of valid signatures. */
function carriedKeys(verifyMany: NonNullable<Sm2Verifier['verifyMany']>): KeysOf {
  return (batch, { publicKeys, valid }) => {
    verifyMany(batch, valid)
    for (let i = 0; i < batch.count; i++) {
      const end = GUOMI_SIGNATURE_BYTES * (i + 1)
      if (valid[i] === 1) publicKeys.set(batch.signatures.subarray(end - 64, end), 64 * i)
      else publicKeys.fill(0, 64 * i, 64 * i + 64)
    }
  }
}

/** Verifies a batch against the given keys, which replace the included ones. */
function verifyGivenKeys(
  batch: SignedBatch,
  verifyMany: NonNullable<Sm2Verifier['verifyMany']>,
): Uint8Array {
  batch = signedBatchArgument(batch, GUOMI_SIGNATURE_BYTES)
  const signatures = new Uint8Array(batch.signatures)
  for (let i = 0; i < batch.count; i++) {
    const key = batch.publicKeys.subarray(64 * i, 64 * i + 64)
    signatures.set(key, GUOMI_SIGNATURE_BYTES * i + SM2_SIGNATURE_BYTES)
  }
  const valid = new Uint8Array(batch.count)
  verifyMany({ ...batch, signatures }, valid)
  return valid
}

/** The guomi suite, SM3 and SM2, with the given engines. */
export function createGuomiSuite(engines: GuomiEngines): BatchSuite {
  const { hash } = engines.sm3
  const { sm2, verifier = sm2 } = engines
  const verify: CryptoSuite['verify'] = (signature, digest, publicKey) => {
    signature = bytesArgument(signature, 'signature')
    digest = bytesArgument(digest, 'digest')
    publicKey = bytesArgument(publicKey, 'publicKey')
    // Engines also read keys with a prefix, which a chain must not accept.
    if (publicKey.length !== 64) return false
    // Uses the key that the caller knows, such as a node id. The included key is ignored (protocol/cryptography §4).
    if (signature.length !== GUOMI_SIGNATURE_BYTES || digest.length !== 32) return false
    return verifier.verify(signature.subarray(0, SM2_SIGNATURE_BYTES), digest, publicKey)
  }
  const recover: CryptoSuite['recover'] = (signature, digest) => {
    signature = bytesArgument(signature, 'signature')
    const carried = new Uint8Array(signature.subarray(SM2_SIGNATURE_BYTES))
    return verify(signature, digest, carried) ? carried : undefined
  }
  const verifyMany = verifier.verifyMany?.bind(verifier)
  const signatureBytes = GUOMI_SIGNATURE_BYTES
  const keysOf =
    verifyMany === undefined ? recoverOneByOne(signatureBytes, recover) : carriedKeys(verifyMany)
  const search = { signatureBytes, hash: engines.sm3, keysOf }
  return {
    name: 'guomi',
    signatureBytes,
    hash,
    keyPair(secretKey) {
      secretKey = copyOfArgument(secretKey, 'secretKey')
      assertSm2SecretKey(secretKey)
      return { secretKey, publicKey: sm2.publicKey(secretKey) }
    },
    sign(digest, keys) {
      digest = digestArgument(digest)
      const publicKey = publicKeyArgument(keys.publicKey)
      if (keys.token === undefined) assertSm2SecretKey(keys.secretKey)
      return concatBytes(keys.token?.sign(digest) ?? sm2.sign(digest, keys), publicKey)
    },
    verify,
    recover,
    isWellFormed: isValidGuomiSignature,
    address: (publicKey) => addressOf(hash, publicKey),
    hashMany: (messages, lengths) => hashMany(engines.sm3, messages, lengths),
    recoverMany: (batch, into) => signersOf(batch, search, into),
    verifyMany: (batch) =>
      verifyMany === undefined
        ? verifyOneByOne(batch, signatureBytes, verify)
        : verifyGivenKeys(batch, verifyMany),
    engines: { sm3: engines.sm3.engine, sm2: verifier.engine, sm2Signing: sm2.engine },
  }
}

/**
 * Whether a signature has the required form for transactions: 128 bytes, public key not zero, 0 < r, s < order of
 * secp256k1 (protocol/cryptography §4). That order is larger than the order of SM2, so this is only a cheap first check. {@link
 * CryptoSuite.recover} checks the exact ranges.
 */
export function isValidGuomiSignature(signature: Uint8Array): boolean {
  signature = bytesArgument(signature, 'signature')
  if (signature.length !== GUOMI_SIGNATURE_BYTES) return false
  const isInRange = isScalarAt(signature, 0, ORDER) && isScalarAt(signature, 32, ORDER)
  return isInRange && !isZeroAt(signature, SM2_SIGNATURE_BYTES, GUOMI_SIGNATURE_BYTES)
}

/** SM3 in JavaScript only: runs everywhere, and is the reference for faster engines. */
export const portableSm3: HashEngine = { engine: '@bcos-ts/crypto', hash: (m) => sm3(m) }

/** The guomi suite in portable code. */
export const guomiSuite: BatchSuite = /* @__PURE__ */ createGuomiSuite({
  sm3: portableSm3,
  sm2: portableSm2,
})
