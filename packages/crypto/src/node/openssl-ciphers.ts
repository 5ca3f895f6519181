import { createCipheriv, createDecipheriv, getCiphers } from 'node:crypto'
import { concatBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { blocksArgument, type CbcEngine, checkedCbc, cipherArgument } from '../cbc.ts'
import { type DiskCipherEngines, portableDiskCipherEngines } from '../disk-encryption.ts'
import { type EcbEngine, refusingIv } from '../ecb.ts'
import { type BlockEncryptor, type BlockEngines, portableBlockEngines } from '../entry-cipher.ts'
import { CipherError } from '../errors.ts'

function encrypt(name: string, key: Uint8Array, iv: Uint8Array | null, plain: Uint8Array) {
  const cipher = createCipheriv(name, key, iv)
  return concatBytes(cipher.update(plain), cipher.final())
}

function decrypt(name: string, key: Uint8Array, iv: Uint8Array | null, cipherText: Uint8Array) {
  const decipher = createDecipheriv(name, key, iv)
  const plain = decipher.update(cipherText)
  try {
    return concatBytes(plain, decipher.final())
  } catch {
    throw new CipherError('the padding is wrong: another key, or damaged data')
  }
}

function opensslCbc(name: string, keyBytes: number): CbcEngine | undefined {
  if (!getCiphers().includes(name)) return undefined
  return checkedCbc({
    engine: 'node:crypto',
    keyBytes,
    blockBytes: 16,
    encrypt: (key, iv, plain) => encrypt(name, key, iv, plain),
    decrypt: (key, iv, cipherText) => decrypt(name, key, iv, cipherText),
  })
}

/** SM4-ECB of Node's OpenSSL, **for exchange only** like `portableSm4Ecb`; `undefined` if it was built without. */
export function opensslSm4Ecb(): EcbEngine | undefined {
  if (!getCiphers().includes('sm4-ecb')) return undefined
  return refusingIv({
    encrypt: (key, plain) =>
      encrypt('sm4-ecb', cipherArgument(key, 'key', 16), null, bytesArgument(plain, 'plain')),
    decrypt: (key, cipherText) =>
      decrypt('sm4-ecb', cipherArgument(key, 'key', 16), null, blocksArgument(cipherText, 16, 1)),
  })
}

/** SM4-CBC of Node's OpenSSL; `undefined` if it was built without. */
export function opensslSm4Cbc(): CbcEngine | undefined {
  return opensslCbc('sm4-cbc', 16)
}

/** AES-256-CBC of Node's OpenSSL. */
export function opensslAes256Cbc(): CbcEngine | undefined {
  return opensslCbc('aes-256-cbc', 32)
}

/** Keeps one cipher for all blocks, because creating one costs more than encrypting a block. */
function opensslBlocks(name: string, key: Uint8Array): BlockEncryptor {
  const cipher = createCipheriv(name, key, null).setAutoPadding(false)
  return (blocks) => cipher.update(blocksArgument(blocks, 16))
}

/** Engines for `createEntryCipher`: OpenSSL, or portable code for a missing cipher. */
export function nodeBlockEngines(): BlockEngines {
  const names = getCiphers()
  return {
    aes256: names.includes('aes-256-ecb')
      ? (key) => opensslBlocks('aes-256-ecb', cipherArgument(key, 'key', 32))
      : portableBlockEngines.aes256,
    sm4: names.includes('sm4-ecb')
      ? (key) => opensslBlocks('sm4-ecb', cipherArgument(key, 'key', 16))
      : portableBlockEngines.sm4,
  }
}

/** Engines for `createDiskCipher`: OpenSSL, or portable code for a missing cipher. */
export function nodeDiskCipherEngines(): DiskCipherEngines {
  return {
    aes256Cbc: opensslAes256Cbc() ?? portableDiskCipherEngines.aes256Cbc,
    sm4Cbc: opensslSm4Cbc() ?? portableDiskCipherEngines.sm4Cbc,
  }
}
