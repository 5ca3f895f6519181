import { createCipheriv, createDecipheriv, getCiphers } from 'node:crypto'
import { concatBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { WithBytes } from '../bytes.ts'
import {
  blocksArgument,
  type CbcEngine,
  checkedCbc,
  cipherArgument,
  pad,
  type Padding,
  paddingError,
} from '../cbc.ts'
import { checkedCtr, type CtrEngine } from '../ctr.ts'
import { type DiskCipherEngines, portableDiskCipherEngines } from '../disk-encryption.ts'
import { type EcbEngine, refusingIv } from '../ecb.ts'
import { type BlockEncryptor, type BlockEngines, portableBlockEngines } from '../entry-cipher.ts'

/** The two directions of a cipher, without checks. `undefined` if OpenSSL was built without it. */
function opensslCipher(name: string, padding: Padding) {
  if (!getCiphers().includes(name)) return undefined
  return {
    encrypt: (key: Uint8Array, iv: Uint8Array | null, plain: Uint8Array) => {
      // `update` returns all whole blocks, and padding here is cheaper than a call of `final`.
      const blocks = padding === 'none' ? plain : pad(plain, 16)
      return new Uint8Array(createCipheriv(name, key, iv).update(blocks))
    },
    decrypt: (key: Uint8Array, iv: Uint8Array | null, cipherText: Uint8Array) => {
      const decipher = createDecipheriv(name, key, iv).setAutoPadding(padding !== 'none')
      const plain = decipher.update(cipherText)
      try {
        return concatBytes(plain, decipher.final())
      } catch {
        throw paddingError(name.startsWith('sm4'))
      }
    },
  }
}

function opensslCbc(
  name: string,
  keyBytes: number,
  padding: Padding = 'pkcs7',
): WithBytes<CbcEngine> | undefined {
  const cipher = opensslCipher(name, padding)
  return (
    cipher && checkedCbc({ engine: 'node:crypto', keyBytes, blockBytes: 16, ...cipher }, padding)
  )
}

function sm4Ecb(padding: Padding): WithBytes<EcbEngine> | undefined {
  const cipher = opensslCipher('sm4-ecb', padding)
  if (cipher === undefined) return undefined
  return refusingIv({
    encrypt: (key, plain) => {
      const text = padding === 'none' ? blocksArgument(plain, 16) : bytesArgument(plain, 'plain')
      return cipher.encrypt(cipherArgument(key, 'key', 16), null, text)
    },
    decrypt: (key, cipherText) => {
      const text = blocksArgument(cipherText, 16, padding === 'none' ? 0 : 1)
      return cipher.decrypt(cipherArgument(key, 'key', 16), null, text)
    },
  })
}

/** SM4-ECB of Node's OpenSSL, **for exchange only** like `portableSm4Ecb`; `undefined` if it was built without. */
export function opensslSm4Ecb(): WithBytes<EcbEngine> | undefined {
  return sm4Ecb('pkcs7')
}

/** {@link opensslSm4Ecb} without padding, for texts of whole blocks of 16 bytes. */
export function opensslSm4EcbNoPadding(): WithBytes<EcbEngine> | undefined {
  return sm4Ecb('none')
}

/** {@link opensslSm4Cbc} without padding, for texts of whole blocks of 16 bytes. */
export function opensslSm4CbcNoPadding(): WithBytes<CbcEngine> | undefined {
  return opensslCbc('sm4-cbc', 16, 'none')
}

/** SM4-CBC of Node's OpenSSL; `undefined` if it was built without. */
export function opensslSm4Cbc(): WithBytes<CbcEngine> | undefined {
  return opensslCbc('sm4-cbc', 16)
}

/** SM4-CTR of Node's OpenSSL; `undefined` if it was built without. */
export function opensslSm4Ctr(): CtrEngine | undefined {
  if (!getCiphers().includes('sm4-ctr')) return undefined
  return checkedCtr(
    'node:crypto',
    (key, iv, input) => new Uint8Array(createCipheriv('sm4-ctr', key, iv).update(input)),
  )
}

/** AES-256-CBC of Node's OpenSSL. */
export function opensslAes256Cbc(): WithBytes<CbcEngine> | undefined {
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
