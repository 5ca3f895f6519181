/**
 * Checks keys and digests in the forms of a chain, with the same errors for every engine.
 * @module
 */
import type { KeyPair } from '@bcos-ts/common/crypto'
import { bytesArgument, copyOfArgument } from '@bcos-ts/common/internal'
import { InvalidDigestError, InvalidKeyError } from './errors.ts'
import { isScalarAt, ORDER } from './scalar-range.ts'

export function digestArgument(value: unknown): Uint8Array {
  const digest = bytesArgument(value, 'digest')
  if (digest.length !== 32) throw new InvalidDigestError(digest.length)
  return digest
}

export function publicKeyArgument(value: unknown): Uint8Array {
  const key = bytesArgument(value, 'publicKey')
  if (key.length === 64) return key
  throw new InvalidKeyError('public', `X and Y without a prefix have 64 bytes, got ${key.length}`)
}

export function ecdsaSecretArgument(value: unknown): Uint8Array {
  const key = bytesArgument(value, 'secretKey')
  if (key.length !== 32) {
    throw new InvalidKeyError('secp256k1', `a secret key has 32 bytes, got ${key.length}`)
  }
  if (!isScalarAt(key, 0, ORDER)) {
    throw new InvalidKeyError('secp256k1', 'the secret key is zero or not below the group order')
  }
  return key
}

/** Copies keys for a signer that keeps them. A secret key outside of this process is a getter that throws, and stays so. */
export function copyOfKeys<T extends KeyPair>(keys: T): T {
  const isHere = 'value' in (Object.getOwnPropertyDescriptor(keys, 'secretKey') ?? {})
  if (!isHere || keys.token !== undefined) return keys
  return {
    ...keys,
    secretKey: copyOfArgument(keys.secretKey, 'secretKey'),
    publicKey: new Uint8Array(publicKeyArgument(keys.publicKey)),
  }
}
