/**
 * Paillier keys are RSA keys in the usual PEM formats, as in the client library of 2.x. The exponents of RSA are not used.
 * @module
 */
import {
  algorithm,
  bitString,
  decodePem,
  DerReader,
  encodePem,
  integer,
  nothing,
  OID,
  sequence,
} from '@bcos-ts/crypto/internal/der'
import { bitLength } from '../arithmetic/integer.ts'
import { InvalidPrivacyInputError } from '../errors.ts'

/** In PEM. */
export interface PaillierKeys {
  /** `PUBLIC KEY`: encrypts. */
  readonly publicKey: string
  /** `PRIVATE KEY` in PKCS#8, not encrypted: decrypts. */
  readonly privateKey: string
}

export interface PrivateNumbers {
  readonly modulus: bigint
  readonly p: bigint
  readonly q: bigint
}

type KeyBits = 2048 | 4096

declare const crypto: {
  readonly subtle: {
    generateKey(
      algorithm: object,
      isExtractable: boolean,
      uses: readonly string[],
    ): Promise<{ readonly privateKey: object }>
    exportKey(format: 'pkcs8', key: object): Promise<ArrayBuffer>
  }
}

const RSA = {
  name: 'RSA-OAEP',
  hash: 'SHA-256',
  publicExponent: Uint8Array.of(1, 0, 1),
} as const

/** Creates a key pair with the cryptography of the platform. Browsers have it on pages loaded over HTTPS only. */
export async function createPaillierKeys(
  options: { readonly bits?: KeyBits } = {},
): Promise<PaillierKeys> {
  const { bits = 2048 } = options
  const pair = await crypto.subtle.generateKey({ ...RSA, modulusLength: bits }, true, ['decrypt'])
  const der = new Uint8Array(await crypto.subtle.exportKey('pkcs8', pair.privateKey))
  const privateKey = encodePem('PRIVATE KEY', der)
  return { privateKey, publicKey: paillierPublicKey(privateKey) }
}

/** The public key of a private key. */
export function paillierPublicKey(privateKey: string): string {
  const numbers = sequence(integer(readPrivateKey(privateKey).modulus), integer(65_537))
  const key = sequence(algorithm(OID.rsaEncryption, nothing()), bitString(numbers))
  return encodePem('PUBLIC KEY', key)
}

export function readPublicKey(pem: string): bigint {
  const key = keyOf(pem, 'PUBLIC KEY')
  return usableModulus(new DerReader(key.bytesOfBits(), WHAT).sequence().integer())
}

export function readPrivateKey(pem: string): PrivateNumbers {
  const numbers = new DerReader(keyOf(pem, 'PRIVATE KEY').octets(), WHAT).sequence()
  const [, modulus = 0n, , , p = 0n, q = 0n] = Array.from({ length: 6 }, () => numbers.integer())
  if (p * q !== modulus) throw new InvalidPrivacyInputError(WHAT, 'its numbers do not fit together')
  return { modulus: usableModulus(modulus), p, q }
}

const WHAT = 'Paillier key'

/** The content after the name of the algorithm. */
function keyOf(pem: string, label: 'PUBLIC KEY' | 'PRIVATE KEY'): DerReader {
  const block = decodePem(pem).find((one) => one.label === label)
  if (block === undefined) throw new InvalidPrivacyInputError(WHAT, `the block ${label} is missing`)
  const key = new DerReader(block.der, WHAT).sequence()
  if (label === 'PRIVATE KEY') key.integer()
  if (key.sequence().oid() !== OID.rsaEncryption) {
    throw new InvalidPrivacyInputError(WHAT, 'it is no RSA key')
  }
  return key
}

function usableModulus(modulus: bigint): bigint {
  const bits = bitLength(modulus)
  if (bits !== 2048 && bits !== 4096) {
    throw new InvalidPrivacyInputError(WHAT, `it has ${bits} bits, not 2048 or 4096`)
  }
  return modulus
}
