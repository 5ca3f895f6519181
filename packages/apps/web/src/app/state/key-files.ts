/**
 * Reads and writes files with keys. Loaded only when it is needed.
 * @module
 */
import { utf8 } from '@bcos-ts/common'
import { InvalidKeyError, type SuiteName } from '@bcos-ts/crypto/internal'
import {
  curveOf,
  ecKeyPair,
  encodePkcs12,
  generateAccountKey,
  openKeyFile,
  privateKeyToEncryptedPem,
  privateKeyToPem,
} from '@bcos-ts/crypto/internal/key-file'

export function readKeyFile(bytes: Uint8Array, password: string, suite: SuiteName): Uint8Array {
  const wanted = curveOf(suite)
  const { curve, secretKey } = openKeyFile(bytes, { curve: wanted }).open(password)
  if (curve !== wanted) throw new InvalidKeyError(wanted, `the curve of this one is ${curve}`)
  return secretKey
}

export function writeKeyFile(
  secretKey: Uint8Array,
  password: string,
  suite: SuiteName,
  format: string,
): Uint8Array {
  const key = ecKeyPair(curveOf(suite), secretKey)
  return format === 'p12'
    ? encodePkcs12(key, password)
    : utf8(privateKeyToEncryptedPem(key, password))
}

/** A new viewing key as a PEM file. Viewing keys have the same curve in both suites. */
export function newViewingKeyFile(): string {
  return privateKeyToPem(generateAccountKey('secp256k1'))
}
