/**
 * AES (FIPS 197) with keys of 16, 24 and 32 bytes, by @noble/ciphers.
 * @module
 */
import { cbc } from '@noble/ciphers/aes.js'
import { assertChoice } from './arguments.ts'
import type { WithBytes } from './bytes.ts'
import { type CbcEngine, checkedCbc } from './cbc.ts'
import { CipherError } from './errors.ts'

const BLOCK_BYTES = 16
const KEY_LENGTHS = [16, 24, 32]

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
