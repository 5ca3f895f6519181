import {
  bigIntToMinimalBytes,
  bytesToBigInt,
  concatBytes,
  type RandomSource,
} from '@bcos-ts/common/internal'
import { keccak256 } from '@bcos-ts/crypto/keccak256'
import { powerProduct } from './power.ts'
import { Residues } from './residues.ts'

/** Number of bits of a non-negative integer; 0 has none. */
export function bitLength(value: bigint): number {
  if (value === 0n) return 0
  const digits = value.toString(16)
  return 4 * digits.length + 28 - Math.clz32(Number.parseInt(digits.charAt(0), 16))
}

export function absolute(value: bigint): bigint {
  return value < 0n ? -value : value
}

/** Uniform from 0 to `limit - 1`, except for a difference of 2^-64: it takes 64 bits more than needed. */
export function randomInteger(random: RandomSource, limit: bigint): bigint {
  return bytesToBigInt(random.bytes(Math.ceil(bitLength(limit) / 8) + 8)) % limit
}

const SMALL_PRIMES = [2, 3, 5, 7, 11, 13, 17, 19, 23, 29, 31, 37, 41, 43, 47, 53, 59, 61, 67, 71]
  .concat([73, 79, 83, 89, 97, 101, 103, 107, 109, 113, 127, 131, 137, 139, 149, 151, 157, 163])
  .map(BigInt)
/** A composite number passes one round with a probability of at most 1/4. */
const ROUNDS = 20

/**
 * Miller-Rabin test. The bases depend on the number only, so that all nodes get the same answer, and its author cannot
 * choose a composite number for fixed bases.
 */
export function isPrime(value: bigint): boolean {
  if (value < 2n) return false
  for (const prime of SMALL_PRIMES) if (value % prime === 0n) return value === prime
  const residues = new Residues(value)
  let odd = value - 1n
  let halvings = 0
  while (odd % 2n === 0n) {
    odd /= 2n
    halvings += 1
  }
  const bytes = bigIntToMinimalBytes(value)
  for (let round = 0; round < ROUNDS; round++) {
    const seed = bytesToBigInt(keccak256(concatBytes(bytes, Uint8Array.of(round))))
    let power = powerProduct(residues, [[2n + (seed % (value - 3n)), odd]])
    if (power === 1n) continue
    for (let left = halvings; power !== value - 1n; left--) {
      if (left <= 1) return false
      power = residues.square(power)
    }
  }
  return true
}
