import { modulo, ORDER } from '../curve/points.ts'
import { RANGE_BITS } from './generators.ts'

const LIMB_BITS = 32

export function noFactors(count: number): bigint[] {
  // oxlint-disable-next-line unicorn/no-new-array -- `Array.from` is many times slower
  return new Array<bigint>(count).fill(0n)
}

/** As many products as `first` has values. */
export function timesEach(first: readonly bigint[], second: readonly bigint[]): readonly bigint[] {
  return first.map((value, i) => (value * (second[i] ?? 0n)) % ORDER)
}

/** 1, base, base², … */
export function powersOf(base: bigint, count: number): readonly bigint[] {
  const powers = [1n]
  for (let i = 1; i < count; i++) powers.push(((powers[i - 1] ?? 0n) * base) % ORDER)
  return powers
}

/** z² 2^e for the bits e of the first number, z³ 2^e for those of the second, and so on. */
export function bitWeights(z: bigint): readonly bigint[] {
  const weights: bigint[] = []
  let power = (z * z) % ORDER
  for (let i = 0; i < RANGE_BITS; i++) {
    if (i > 0 && i % LIMB_BITS === 0) power = (power * z) % ORDER
    weights.push((power << BigInt(i % LIMB_BITS)) % ORDER)
  }
  return weights
}

/** The constant term that a valid range gives. `ofY` is the sum of the first 128 powers of y. */
export function deltaOf(z: bigint, ofY: bigint): bigint {
  const [, , z2 = 0n, z3 = 0n, z4 = 0n, z5 = 0n, z6 = 0n] = powersOf(z, 7)
  return modulo((z - z2) * ofY - (z3 + z4 + z5 + z6) * (2n ** BigInt(LIMB_BITS) - 1n))
}
