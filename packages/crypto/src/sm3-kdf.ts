import { type Sm3Kdf, sm3KdfOf } from './key-derivation.ts'
/**
 * The functions of SM3 that take a secret: HMAC, HKDF, and the key derivation of SM2.
 * @module
 */
import { hmacSm3, sm3 } from './sm3.ts'

export type { Sm3Kdf }

/** HMAC, HKDF and the key derivation of SM2 in portable code. On servers, use `nodeSm3Kdf` of `./node`. */
export const portableSm3Kdf: Sm3Kdf = /* @__PURE__ */ sm3KdfOf('@bcos-ts/crypto', sm3, hmacSm3)
