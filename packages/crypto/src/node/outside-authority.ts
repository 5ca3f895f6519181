/**
 * Authorities of companies and of the public, whose keys are seldom on the curves of a chain.
 * @module
 */
import { createPrivateKey, createPublicKey, type KeyObject, sign, verify } from 'node:crypto'
import { isBcosError } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import {
  type CertificateSigner,
  type CertificateVerifier,
  ecSigner,
  ecVerifiers,
} from '../certificate/signer.ts'
import { OID } from '../der/oid.ts'
import * as der from '../der/write.ts'
import { UnsupportedError, WrongPasswordError } from '../errors.ts'
import { isEncryptedPem, privateKeyFromPem } from '../key-file/pem-key.ts'
import { publicKeyObject } from './key-object.ts'

const ALGORITHMS = [
  [OID.sha256WithRsa, 'rsa', 'sha256'],
  ['1.2.840.113549.1.1.12', 'rsa', 'sha384'],
  ['1.2.840.113549.1.1.13', 'rsa', 'sha512'],
  [OID.ecdsaWithSha256, 'ec', 'sha256'],
  ['1.2.840.10045.4.3.3', 'ec', 'sha384'],
  ['1.2.840.10045.4.3.4', 'ec', 'sha512'],
] as const

/** The verifiers for `verifyChain`: SM2, and RSA and ECDSA on any curve of OpenSSL with SHA-256, SHA-384 or SHA-512. */
export const allVerifiers: readonly CertificateVerifier[] = [
  ...ALGORITHMS.map(([algorithm, type, hash]): CertificateVerifier => ({
    algorithm,
    verify({ tbs, signature }, _, issuerInfo) {
      tbs = bytesArgument(tbs, 'tbs')
      signature = bytesArgument(signature, 'signature')
      issuerInfo = bytesArgument(issuerInfo, 'issuerInfo')
      try {
        const key = publicKeyObject(issuerInfo)
        return key.asymmetricKeyType === type && verify(hash, tbs, key, signature)
      } catch {
        // OpenSSL has refused the key.
        return false
      }
    },
  })),
  ...ecVerifiers,
]

/**
 * Signs with the key of an authority in PEM: secp256k1, SM2, RSA or another elliptic curve of ECDSA. Throws
 * `CRYPTO_WRONG_PASSWORD`, `CRYPTO_UNSUPPORTED` and the errors of `privateKeyFromPem`.
 */
export function authoritySigner(pem: string, password?: string): CertificateSigner {
  try {
    return ecSigner(privateKeyFromPem(pem, password))
  } catch (error) {
    if (!isBcosError(error, 'CRYPTO_UNSUPPORTED')) throw error
  }
  const key = importKey(pem, password)
  const type = key?.asymmetricKeyType
  if (key === undefined || (type !== 'rsa' && type !== 'ec')) {
    const kinds = 'an authority has a key of secp256k1, SM2, RSA, P-256 or P-384'
    throw new UnsupportedError('the key algorithm', `${type ?? 'unknown'}; ${kinds}`)
  }
  return {
    algorithm:
      type === 'rsa'
        ? der.algorithm(OID.sha256WithRsa, der.nothing())
        : der.algorithm(OID.ecdsaWithSha256),
    publicKeyInfo: new Uint8Array(createPublicKey(key).export({ format: 'der', type: 'spki' })),
    sign: (tbs) => new Uint8Array(sign('sha256', bytesArgument(tbs, 'tbs'), key)),
  }
}

function importKey(pem: string, passphrase = ''): KeyObject | undefined {
  try {
    return createPrivateKey({ key: pem, passphrase })
  } catch {
    if (isEncryptedPem(pem)) throw new WrongPasswordError('encrypted private key')
    return undefined
  }
}
