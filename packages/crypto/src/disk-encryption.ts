/**
 * Encrypts a node's data at rest, and implements the algorithms of the key manager (protocol/key-files §2).
 *
 * A key manager holds the *super key* and decrypts a node's *cipher data key* at start. The node encrypts the values of
 * its database, after compression, and its private key file with the data key.
 * @module
 */
import {
  bytesArgument,
  concatBytes,
  fromHex,
  fromUtf8Document,
  isHex,
  textArgument,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import { portableAes256Cbc } from './aes.ts'
import { assertChoice } from './arguments.ts'
import type { CbcEngine } from './cbc.ts'
import { fromBase64, toBase64 } from './der/pem.ts'
import { CipherError } from './errors.ts'
import { keccak256 } from './keccak256.ts'
import { sm3 } from './sm3.ts'
import { portableSm4Cbc } from './sm4.ts'
import type { SuiteName } from './suite.ts'

/** A cipher with its key. As in 2.x, the IV is the start of the key, so equal values give equal ciphertexts. */
export interface DiskCipher {
  /** Name of the implementation, for the start-up log. */
  readonly engine: string
  encrypt(plain: Uint8Array): Uint8Array
  /** Decrypts stored data. Throws `CRYPTO_CIPHER` when they were encrypted with another key. */
  decrypt(cipherText: Uint8Array): Uint8Array
}

/** The block ciphers of the two suites. */
export interface DiskCipherEngines {
  readonly aes256Cbc: CbcEngine
  readonly sm4Cbc: CbcEngine
}

/** The ciphers for data at rest in JavaScript only, for hosts without the ciphers of Node.js. */
export const portableDiskCipherEngines: DiskCipherEngines = {
  aes256Cbc: portableAes256Cbc,
  sm4Cbc: portableSm4Cbc,
}

/** Key material from a secret: keccak256 (32 bytes), or SM3 repeated four times (128 bytes). */
export function uniformKey(suite: SuiteName, secret: Uint8Array): Uint8Array {
  assertChoice(suite, 'suite', ['standard', 'guomi'])
  secret = bytesArgument(secret, 'secret')
  if (suite === 'standard') return keccak256(secret)
  const digest = sm3(secret)
  return concatBytes(digest, digest, digest, digest)
}

/** The cipher for a secret: the text of a super key, or the data key from the key manager. */
export function createDiskCipher(
  suite: SuiteName,
  secret: Uint8Array,
  engines: DiskCipherEngines = portableDiskCipherEngines,
): DiskCipher {
  const cbc = suite === 'standard' ? engines.aes256Cbc : engines.sm4Cbc
  const uniform = uniformKey(suite, secret)
  const key = uniform.slice(0, cbc.keyBytes)
  const iv = uniform.slice(0, cbc.blockBytes)
  return {
    engine: cbc.engine,
    encrypt: (plain) => cbc.encrypt(key, iv, plain),
    decrypt: (cipherText) => cbc.decrypt(key, iv, cipherText),
  }
}

/** `encDataKey` of the key manager: the data key encrypted with the super key, as hexadecimal `cipher_data_key`. */
export function encryptDataKey(superKey: DiskCipher, dataKey: string): string {
  return toHex(superKey.encrypt(utf8(textArgument(dataKey, 'dataKey'))))
}

/** `decDataKey` of the key manager: the decrypted data key. Throws `CRYPTO_CIPHER`. */
export function decryptDataKey(superKey: DiskCipher, cipherDataKey: string): Uint8Array {
  return superKey.decrypt(hexBytes(textArgument(cipherDataKey, 'cipherDataKey')))
}

/** Encrypted private key file: hexadecimal, without a newline. */
export function encryptKeyFile(dataKey: DiskCipher, pem: string): string {
  return toHex(dataKey.encrypt(utf8(toBase64(utf8(textArgument(pem, 'pem'))))))
}

/** The PEM text of an encrypted private key file. Throws `CRYPTO_CIPHER` or `CRYPTO_INVALID_PEM`. */
export function decryptKeyFile(dataKey: DiskCipher, text: string): string {
  return fromUtf8Document(
    fromBase64(fromUtf8Document(dataKey.decrypt(hexBytes(textArgument(text, 'text').trim())))),
  )
}

function hexBytes(text: string): Uint8Array {
  if (!isHex(text)) throw new CipherError('the cipher is not hexadecimal text')
  return fromHex(text)
}
