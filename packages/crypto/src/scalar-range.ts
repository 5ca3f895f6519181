/**
 * The ranges of r and s in the transactions of both suites.
 * @module
 */
import { bigIntToBytes } from '@bcos-ts/common'

/** Order of the group of secp256k1. */
export const N: bigint = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n
export const ORDER: Uint8Array = /* @__PURE__ */ bigIntToBytes(N, 32)
export const ABOVE_HALF_ORDER: Uint8Array = /* @__PURE__ */ bigIntToBytes((N >> 1n) + 1n, 32)

/** Whether the bytes from `start` to `end` are all zero. */
export function isZeroAt(bytes: Uint8Array, start: number, end: number): boolean {
  for (let i = start; i < end; i++) if (bytes[i] !== 0) return false
  return true
}

/** Whether the 32 bytes at `at` are above zero and below `limit`. Runs for every transaction, so it creates no bigint. */
export function isScalarAt(bytes: Uint8Array, at: number, limit: Uint8Array): boolean {
  for (let i = 0; i < limit.length; i++) {
    const difference = (bytes[at + i] ?? 0) - (limit[i] ?? 0)
    if (difference !== 0) return difference < 0 && !isZeroAt(bytes, at, at + limit.length)
  }
  return false
}
