import { assertOptions } from '../arguments.ts'
import {
  decryptSm2,
  encryptSm2,
  portableSm2Multiplier,
  type Sm2DecryptionOptions,
  type Sm2EncryptionOptions,
} from '../sm2-encryption.ts'
import type { Sm2Engine } from '../sm2.ts'
import { guomiEngines } from './node-suites.ts'
import { opensslSm2Multiplier } from './openssl-sm2-multiplier.ts'

/** Signatures over messages of any length, and encryption. */
export interface NodeSm2 extends Sm2Engine {
  /** The same as `encryptSm2`. */
  encrypt(
    message: Uint8Array,
    publicKey: Uint8Array,
    options?: Partial<Sm2EncryptionOptions>,
  ): Uint8Array
  /** The same as `decryptSm2`. */
  decrypt(cipherText: Uint8Array, secretKey: Uint8Array, options?: Sm2DecryptionOptions): Uint8Array
}

/** SM2 with the fastest engines that work here. Keep the result: it has tested its engines, and learns frequent signers. */
export function nodeSm2(): NodeSm2 {
  const { sm2, verifier } = guomiEngines()
  const multiplier = opensslSm2Multiplier() ?? portableSm2Multiplier
  function withEngine(options: Partial<Sm2EncryptionOptions> = {}): Partial<Sm2EncryptionOptions> {
    assertOptions(options)
    return { multiplier, ...options }
  }
  return {
    ...sm2,
    engine: `${sm2.engine}, ${verifier.engine} to verify`,
    verify: verifier.verify.bind(verifier),
    encrypt: (message, publicKey, options) => encryptSm2(message, publicKey, withEngine(options)),
    decrypt: (cipherText, secretKey, options) =>
      decryptSm2(cipherText, secretKey, withEngine(options)),
  }
}
