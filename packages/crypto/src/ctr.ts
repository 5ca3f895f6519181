/**
 * Counter mode (NIST SP 800-38A §6.5, GB/T 17964) for SM4.
 * @module
 */
import { bytesArgument } from '@bcos-ts/common/internal'
import type { Bytes } from './bytes.ts'
import { cipherArgument } from './cbc.ts'

/**
 * A cipher in counter mode: `SM4/CTR/NoPadding` of Java. The IV is the first value of a counter of 128 bits. No value of the
 * counter may be used twice with a key, so take 16 random bytes for each message. Changes are not detected.
 */
export interface CtrEngine {
  /** Name of the implementation, for the start-up log. */
  readonly engine: string
  /** Encrypts a plain text. Throws `CRYPTO_CIPHER` unless key and IV have 16 bytes each. */
  encrypt(key: Uint8Array, iv: Uint8Array, plain: Uint8Array): Bytes
  /** Decrypts a cipher text, and throws as `encrypt` does. A wrong key gives wrong bytes, and no error. */
  decrypt(key: Uint8Array, iv: Uint8Array, cipherText: Uint8Array): Bytes
}

/** Makes an engine that checks its arguments from the one function that both encrypts and decrypts. */
export function checkedCtr(engine: string, crypt: CtrEngine['encrypt']): CtrEngine {
  const checked: CtrEngine['encrypt'] = (key, iv, input) =>
    crypt(
      cipherArgument(key, 'key', 16),
      cipherArgument(iv, 'IV', 16),
      bytesArgument(input, 'the input of the cipher'),
    )
  return { engine, encrypt: checked, decrypt: checked }
}
