import {
  createPrivateKey,
  createSign,
  createVerify,
  generateKeyPair,
  type KeyObject,
  createPublicKey,
} from 'node:crypto'
import { promisify } from 'node:util'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { CertificateSigner, CertificateVerifier } from '../certificate/signer.ts'
import { OID } from '../der/oid.ts'
import { decodePem } from '../der/pem.ts'
import * as der from '../der/write.ts'
import { InvalidKeyError } from '../errors.ts'
import { publicKeyObject } from './key-object.ts'

/** Key size of the channel certificates of 2.x. */
const CHANNEL_KEY_BITS = 2048

/** An RSA key for channel certificates. */
export interface RsaKey {
  /** The secret key as PEM `PRIVATE KEY`, PKCS#8. */
  readonly pem: string
  readonly signer: CertificateSigner
}

function keyOf(privateKey: KeyObject): RsaKey {
  const publicKeyInfo = createPublicKey(privateKey).export({ format: 'der', type: 'spki' })
  return {
    pem: privateKey.export({ format: 'pem', type: 'pkcs8' }),
    signer: {
      algorithm: der.algorithm(OID.sha256WithRsa, der.nothing()),
      publicKeyInfo: new Uint8Array(publicKeyInfo),
      sign: (tbs) =>
        new Uint8Array(createSign('sha256').update(bytesArgument(tbs, 'tbs')).sign(privateKey)),
    },
  }
}

/** A new RSA key of 2,048 bits. Takes up to a second. */
export async function generateRsaKey(): Promise<RsaKey> {
  const { privateKey } = await promisify(generateKeyPair)('rsa', {
    modulusLength: CHANNEL_KEY_BITS,
  })
  return keyOf(privateKey)
}

/** The RSA key of a PEM text with PKCS#8 or PKCS#1. Throws `CRYPTO_INVALID_PEM` or `CRYPTO_INVALID_KEY`. */
export function rsaKeyFromPem(text: string): RsaKey {
  decodePem(text)
  const key = importKey(text)
  if (key?.asymmetricKeyType !== 'rsa') {
    throw new InvalidKeyError('RSA', 'the PEM text holds no key of that kind without a password')
  }
  return keyOf(key)
}

function importKey(pem: string): KeyObject | undefined {
  try {
    // Without a passphrase, OpenSSL would ask the terminal for one.
    return createPrivateKey({ key: pem, passphrase: '' })
  } catch {
    return undefined
  }
}

/** sha256WithRSAEncryption, for `verifyChain`. */
export const rsaVerifier: CertificateVerifier = {
  algorithm: OID.sha256WithRsa,
  verify({ tbs, signature }, issuer, issuerInfo) {
    tbs = bytesArgument(tbs, 'tbs')
    signature = bytesArgument(signature, 'signature')
    issuerInfo = bytesArgument(issuerInfo, 'issuerInfo')
    if (issuer.kind !== 'rsa') return false
    try {
      return createVerify('sha256').update(tbs).verify(publicKeyObject(issuerInfo), signature)
    } catch {
      // OpenSSL has refused the key, such as one with an even modulus.
      return false
    }
  },
}
