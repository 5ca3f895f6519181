/**
 * AES (FIPS 197) with keys of 16, 24 and 32 bytes, by @noble/ciphers.
 * @module
 */
import { copyOfArgument } from '@bcos-ts/common/internal'
import { cbc, ecb } from '@noble/ciphers/aes.js'
import { assertChoice } from './arguments.ts'
import type { WithBytes } from './bytes.ts'
import { type BlockCipher, blockCipherOf, type CbcEngine, checkedCbc } from './cbc.ts'
import { CipherError } from './errors.ts'

const BLOCK_BYTES = 16
const KEY_LENGTHS = [16, 24, 32]

/**
 * AES with a key of 16, 24 or 32 bytes, block by block.
 * @deprecated It expands the key for each block. Use a mode of `@noble/ciphers`.
 */
export function aes(key: Uint8Array): BlockCipher {
  const kept = copyOfArgument(key, 'key')
  assertChoice(kept.length, 'the length of the key', KEY_LENGTHS)
  const cipher = () => ecb(kept, { disablePadding: true })
  return blockCipherOf(
    BLOCK_BYTES,
    (input, at, output) => output.set(cipher().encrypt(input.subarray(at, at + BLOCK_BYTES))),
    (input, at, output) => output.set(cipher().decrypt(input.subarray(at, at + BLOCK_BYTES))),
  )
}

/** AES-CBC with PKCS#7 padding in portable code. */
export function portableAesCbc(keyBytes: 16 | 24 | 32): WithBytes<CbcEngine> {
  assertChoice(keyBytes, 'keyBytes', KEY_LENGTHS)
  return checkedCbc({
    engine: '@noble/ciphers',
    keyBytes,
    blockBytes: BLOCK_BYTES,
    encrypt: (key, iv, plain) => cbc(key, iv).encrypt(plain),
    decrypt(key, iv, cipherText) {
      try {
        return cbc(key, iv).decrypt(cipherText)
      } catch {
        throw new CipherError('the padding is wrong: another key, or damaged data')
      }
    },
  })
}

/** AES-256-CBC with PKCS#7 padding in portable code. */
export const portableAes256Cbc: WithBytes<CbcEngine> = /* @__PURE__ */ portableAesCbc(32)
