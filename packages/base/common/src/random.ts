import { integerArgument } from './arguments.ts'

/** Source of unpredictable bytes. A simulator passes a seeded one. */
export interface RandomSource {
  bytes(length: number): Uint8Array
}

/** An integer from 0 up to, not including, `limit` (at most 2^32). */
export function randomBelow(source: RandomSource, limit: number): number {
  const [a = 0, b = 0, c = 0, d = 0] = source.bytes(4)
  return Math.floor(((((a << 24) | (b << 16) | (c << 8) | d) >>> 0) / 2 ** 32) * limit)
}

declare const crypto: { getRandomValues(bytes: Uint8Array): Uint8Array }

const POOL_BYTES = 1024
/** Only requests that are too short to be a secret key use the pool. */
const POOLED_MAX = 16

const pool = new Uint8Array(POOL_BYTES)
let taken = POOL_BYTES

/** A call of the platform costs the same for 4 bytes as for a thousand. Bytes are used once and overwritten. */
function pooledBytes(length: number): Uint8Array {
  if (taken + length > POOL_BYTES) {
    crypto.getRandomValues(pool)
    taken = 0
  }
  const bytes = pool.slice(taken, taken + length)
  pool.fill(0, taken, taken + length)
  taken += length
  return bytes
}

/** The platform's cryptographic random source (Node and browsers). */
export const systemRandom: RandomSource = {
  bytes: (wanted) => {
    // A wrong length would move the position in the pool, so that later callers would get zeros.
    const length = integerArgument(wanted, 'length')
    return length <= POOLED_MAX
      ? pooledBytes(length)
      : crypto.getRandomValues(new Uint8Array(length))
  },
}
