/**
 * Hashes that a chain needs in addition to its suite: SHA-256 and RIPEMD-160, for contracts and certificates.
 * @module
 */
import { ripemd160 as nobleRipemd160 } from '@noble/hashes/legacy.js'
import { sha256 as nobleSha256 } from '@noble/hashes/sha2.js'
import type { CHash } from '@noble/hashes/utils.js'
import { checkedHash } from './checked-hash.ts'

/** Hash of a complete message. */
export type HashFunction = (message: Uint8Array) => Uint8Array

/** A hash function and the name of its implementation, for the start-up log. */
export interface HashEngine {
  readonly engine: string
  readonly hash: HashFunction
  /** Hashes packed messages in one call, for engines where that is faster. */
  readonly hashMany?: (messages: Uint8Array, lengths: Uint32Array) => Uint8Array
}

/** SHA-256 (FIPS 180-4); `sha256.create()` for streaming. */
export const sha256: CHash = /* @__PURE__ */ checkedHash(nobleSha256)
/** RIPEMD-160 (ISO/IEC 10118-3). Contracts call it at address 3. */
export const ripemd160: CHash = /* @__PURE__ */ checkedHash(nobleRipemd160)
