/**
 * PEM keys in the old encrypted format of OpenSSL, from `openssl ec -aes128` and from releases before 1.0. Headers of
 * the block name the cipher (RFC 1421 §4.6.1.3).
 * @module
 */
import { concatBytes, fromHex, isHex, utf8 } from '@bcos-ts/common/internal'
import { md5 } from '@noble/hashes/legacy.js'
import { portableAesCbc } from '../aes.ts'
import type { CbcEngine } from '../cbc.ts'
import type { PemBlock } from '../der/pem.ts'
import { InvalidPemError, isCryptoError, UnsupportedError, WrongPasswordError } from '../errors.ts'
import { portableSm4Cbc } from '../sm4.ts'
import { desCbc, tripleDesCbc } from './triple-des.ts'

const CIPHERS: ReadonlyMap<string, CbcEngine> = /* @__PURE__ */ new Map([
  ['AES-128-CBC', portableAesCbc(16)],
  ['AES-192-CBC', portableAesCbc(24)],
  ['AES-256-CBC', portableAesCbc(32)],
  ['DES-EDE3-CBC', tripleDesCbc],
  ['DES-CBC', desCbc],
  ['SM4-CBC', portableSm4Cbc],
])
const SALT_BYTES = 8

/** Whether a PEM block has the old encrypted format of OpenSSL. */
export function isLegacyEncrypted({ headers }: PemBlock): boolean {
  return headers.has('DEK-Info')
}

/**
 * Decrypts a block. Throws `CRYPTO_WRONG_PASSWORD`, `CRYPTO_INVALID_PEM` or `CRYPTO_UNSUPPORTED`. The format has no
 * checksum: a wrong password may also return bytes that are not a key.
 */
export function decryptLegacyPem({ headers, der }: PemBlock, password: string): Uint8Array {
  const [name = '', iv = ''] = (headers.get('DEK-Info') ?? '').split(',').map((part) => part.trim())
  const cipher = CIPHERS.get(name.toUpperCase())
  if (cipher === undefined) {
    throw new UnsupportedError(
      'the cipher of the PEM key',
      `${name}; convert it with openssl pkcs8 -topk8 -in FILE -out NEW`,
    )
  }
  if (!isHex(iv, cipher.blockBytes)) throw new InvalidPemError('the DEK-Info line has no valid IV')
  const initial = fromHex(iv)
  const key = keyOf(utf8(password), initial.subarray(0, SALT_BYTES), cipher.keyBytes)
  try {
    return cipher.decrypt(key, initial, der)
  } catch (error) {
    if (isCryptoError(error, 'CRYPTO_CIPHER')) throw new WrongPasswordError('encrypted PEM key')
    throw error
  }
}

/** `EVP_BytesToKey` of OpenSSL with MD5 and one round. */
function keyOf(password: Uint8Array, salt: Uint8Array, length: number): Uint8Array {
  let key: Uint8Array = new Uint8Array(0)
  let digest: Uint8Array = new Uint8Array(0)
  while (key.length < length) {
    digest = md5(concatBytes(digest, password, salt))
    key = concatBytes(key, digest)
  }
  return key.subarray(0, length)
}
