import type { PrimeField } from './field.ts'
import { inverseOf } from './inverse.ts'

/**
 * Integers modulo a number, and a field if that is a prime. Results are between `-modulus` and `modulus`, and sums are
 * not reduced, which saves half of the divisions. `normal` gives the value from 0 to `modulus - 1`.
 */
export class Residues implements PrimeField<bigint> {
  readonly modulus: bigint
  readonly zero = 0n
  readonly one: bigint
  readonly digits: number

  constructor(modulus: bigint) {
    this.modulus = modulus
    this.one = 1n % modulus
    this.digits = 2 * Math.ceil(modulus.toString(16).length / 2)
  }

  mark(): number {
    return 0
  }

  release(): void {
    // The garbage collector frees these elements.
  }

  of(value: bigint): bigint {
    return value % this.modulus
  }

  normal(value: bigint): bigint {
    const rest = value % this.modulus
    return rest < 0n ? rest + this.modulus : rest
  }

  fingerprint(value: bigint): number {
    return Number(BigInt.asUintN(52, this.normal(value)))
  }

  add(a: bigint, b: bigint): bigint {
    return a + b
  }

  subtract(a: bigint, b: bigint): bigint {
    return a - b
  }

  multiply(a: bigint, b: bigint): bigint {
    return (a * b) % this.modulus
  }

  square(a: bigint): bigint {
    return (a * a) % this.modulus
  }

  sumOfProducts(a: bigint, b: bigint, c: bigint, d: bigint): bigint {
    return (a * b + c * d) % this.modulus
  }

  isZero(a: bigint): boolean {
    return a % this.modulus === 0n
  }

  /** 0 for a number that has a factor in common with the modulus. */
  invert(value: bigint): bigint {
    return this.normal(inverseOf(this.normal(value), this.modulus))
  }

  toHex(value: bigint): string {
    return this.normal(value).toString(16).padStart(this.digits, '0')
  }

  fromHex(text: string): bigint {
    return BigInt(`0x${text}`) % this.modulus
  }
}
