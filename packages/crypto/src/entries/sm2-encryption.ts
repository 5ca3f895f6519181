/**
 * Encryption with SM2 (GB/T 32918.4-2016), in the formats of OpenSSL, Hutool, Bouncy Castle and sm-crypto.
 * @module
 */
export {
  decryptSm2,
  encryptSm2,
  portableSm2Multiplier,
  precomputedSm2Multiplier,
  type Sm2DecryptionOptions,
  type Sm2EncryptionOptions,
  type Sm2Multiplier,
} from '../sm2-encryption.ts'
export type { HashFunction } from '../hash.ts'
