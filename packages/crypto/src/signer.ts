/**
 * Signatures with keys outside of this process: in a hardware module or a key service.
 * @module
 */
import {
  bigIntToBytes,
  bytesArgument,
  bytesToBigInt,
  catchRejection,
  equalBytes,
  isBcosError,
  isThenable,
  messageOf,
} from '@bcos-ts/common/internal'
import { signatureFromDer } from './der/signature.ts'
import { CryptoError, ForeignSignatureError, InvalidKeyError } from './errors.ts'
import { copyOfKeys, digestArgument, publicKeyArgument } from './key-arguments.ts'
import {
  ECDSA_SIGNATURE_BYTES,
  type EcdsaVerifier,
  portableEcdsa,
  SECP256K1_ORDER,
} from './secp256k1.ts'
import type { CryptoSuite, KeyPair } from './suite.ts'

/** Signs with one secret key, which this process does not need to have. */
export interface Signer {
  /** The public key X || Y, 64 bytes. */
  readonly publicKey: Uint8Array
  /**
   * Signs a digest of 32 bytes. The result has the form of {@link CryptoSuite.sign}: `ecdsaSignatureOf` creates it for
   * secp256k1. For SM2, it is r || s || public key.
   */
  sign(digest: Uint8Array): Uint8Array | Promise<Uint8Array>
}

/** Signs and blocks the thread meanwhile. Consensus needs this, because it does not wait between its steps. */
export interface BlockingSigner {
  /** The public key X || Y, 64 bytes. */
  readonly publicKey: Uint8Array
  /** The same as {@link Signer.sign}. */
  signNow(digest: Uint8Array): Uint8Array
}

/** A signer with a key in memory. */
export function signerOf(keys: KeyPair, suite: CryptoSuite): Signer {
  keys = copyOfKeys(keys)
  return { publicKey: keys.publicKey, sign: (digest) => suite.sign(digest, keys) }
}

/**
 * Signs and checks the signature. Without the check, the chain would take an ECDSA signature of another key as one of
 * another account. Throws `CRYPTO_FOREIGN_SIGNATURE` and the errors of the signer.
 */
export async function signWith(
  signer: Signer,
  digest: Uint8Array,
  suite: CryptoSuite,
): Promise<Uint8Array> {
  digest = new Uint8Array(digestArgument(digest))
  return checkedSignature(await signer.sign(digest), digest, signer, suite)
}

function checkedSignature(
  result: Uint8Array,
  digest: Uint8Array,
  signer: Signer | BlockingSigner,
  suite: CryptoSuite,
): Uint8Array {
  const signature = bytesArgument(result, 'the result of the signer')
  if (!suite.isWellFormed(signature) || !suite.verify(signature, digest, signer.publicKey)) {
    throw new ForeignSignatureError()
  }
  return signature
}

/**
 * Suite and keys for a node that signs its blocks and votes with a key elsewhere. Parts that need the secret key itself,
 * such as the VRF of rPBFT, fail with `CRYPTO_INVALID_KEY`.
 */
export function nodeKeysOf(
  signer: BlockingSigner,
  suite: CryptoSuite,
): { readonly suite: CryptoSuite; readonly keys: KeyPair } {
  const publicKey = new Uint8Array(publicKeyArgument(signer.publicKey))
  const keys: KeyPair = {
    publicKey,
    get secretKey(): never {
      throw new InvalidKeyError(
        'node',
        'the secret key is in a hardware module or a key service, not in this process',
      )
    },
  }
  const sign: CryptoSuite['sign'] = (digest, by) =>
    equalBytes(by.publicKey, publicKey)
      ? signNow(signer, digestArgument(digest), suite)
      : suite.sign(digest, by)
  return { suite: { ...suite, sign }, keys }
}

/**
 * Signs with a blocking signer. A failure or a wrong signature becomes `CRYPTO_KEY_MODULE`, as the failure of a token does. A node then
 * tries again for its next vote. `CRYPTO_WRONG_PIN` keeps its code, because further attempts would lock the token.
 */
function signNow(signer: BlockingSigner, digest: Uint8Array, suite: CryptoSuite): Uint8Array {
  try {
    const signature = signer.signNow(digest)
    if (!isThenable(signature)) return checkedSignature(signature, digest, signer, suite)
    catchRejection(signature, () => {})
    throw new TypeError('signNow must return the signature at once, and no promise')
  } catch (cause) {
    if (isBcosError(cause, 'CRYPTO_KEY_MODULE') || isBcosError(cause, 'CRYPTO_WRONG_PIN'))
      throw cause
    const reason = messageOf(cause)
    const details = { module: 'signer', reason }
    throw new CryptoError('CRYPTO_KEY_MODULE', `the signer has failed: ${reason}`, {
      details,
      cause,
    })
  }
}

/**
 * The signature r || s || v of a chain, from r || s (64 bytes) or DER of another program, such as a hardware module or a key
 * service. Takes the lower s and finds the recovery id. Returns `undefined` for a signature of another key.
 */
export function ecdsaSignatureOf(
  made: Uint8Array,
  digest: Uint8Array,
  publicKey: Uint8Array,
  verifier: Pick<EcdsaVerifier, 'recover'> = portableEcdsa,
): Uint8Array | undefined {
  made = bytesArgument(made, 'made')
  digest = bytesArgument(digest, 'digest')
  publicKey = bytesArgument(publicKey, 'publicKey')
  // Both readings are tried, because a signature of 64 bytes can also look like DER, although hardly ever.
  for (const numbers of [made, signatureFromDer(made)]) {
    if (numbers?.length !== 64) continue
    const signature = withLowS(numbers)
    for (const v of [0, 1]) {
      signature[64] = v
      const signer = verifier.recover(signature, digest)
      if (signer !== undefined && equalBytes(signer, publicKey)) return signature
    }
  }
  return undefined
}

function withLowS(numbers: Uint8Array): Uint8Array {
  const signature = new Uint8Array(ECDSA_SIGNATURE_BYTES)
  signature.set(numbers)
  const s = bytesToBigInt(numbers.subarray(32))
  const isHigh = s > SECP256K1_ORDER >> 1n && s < SECP256K1_ORDER
  if (isHigh) signature.set(bigIntToBytes(SECP256K1_ORDER - s, 32), 32)
  return signature
}
