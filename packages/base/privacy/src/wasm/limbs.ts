import { bitLength } from '../arithmetic/integer.ts'

/** A number is `count` limbs of `bits` bits, lowest first. R is 2^(bits · count). */
export interface LimbLayout {
  readonly bits: number
  readonly count: number
}

/**
 * WebAssembly has no carry flag. Limbs are therefore so short that the 3 · `count` products of a column, and a carry, fit in 64
 * bits. R is at least twice the modulus.
 */
export function layoutFor(modulus: bigint): LimbLayout {
  for (let bits = 29; ; bits--) {
    const count = Math.ceil((bitLength(modulus) + 1) / bits)
    if (3 * count < 2 ** (64 - 2 * bits)) return { bits, count }
  }
}

export function limbsOf(value: bigint, { bits, count }: LimbLayout): readonly number[] {
  const limbs: number[] = []
  for (let rest = value; limbs.length < count; rest >>= BigInt(bits)) {
    limbs.push(Number(BigInt.asUintN(bits, rest)))
  }
  return limbs
}

export function valueOfLimbs(limbs: Int32Array, { bits }: LimbLayout): bigint {
  return limbs.reduceRight((value, limb) => (value << BigInt(bits)) | BigInt(limb), 0n)
}
