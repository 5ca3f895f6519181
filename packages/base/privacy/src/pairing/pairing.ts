/**
 * The pairings of the PBC library: type a, which clients of 2.x use by default, and a1, e and f (protocol/privacy §3).
 * @module
 */
import type { Field, PrimeField } from '../arithmetic/field.ts'
import { bitLength, isPrime } from '../arithmetic/integer.ts'
import type { Curve, CurvePoint } from './curve.ts'
import type { PairingParameters } from './parameters.ts'

/** A bilinear map of two groups of points to a field. */
export interface Pairing<T, TSecond, TTarget> {
  /** Of the three groups. */
  readonly order: bigint
  /** The first curve has `cofactor` times as many points as its group. */
  readonly cofactor: bigint
  readonly numbers: PrimeField<T>
  readonly first: Curve<T>
  readonly second: Curve<TSecond>
  readonly target: Field<TTarget>
  pair(p: CurvePoint<T>, q: CurvePoint<TSecond>): TTarget
  /** The same pairing with another implementation of its numbers. */
  over<TOther>(numbers: PrimeField<TOther>): Pairing<TOther, unknown, unknown>
}

/** Larger fields take seconds and are not in use. */
const FIELD_BITS_MAX = 2200
/** A square root takes time for each factor 2 of `q - 1`. Random primes have a few. */
const TWOS_MAX = 64n

/** Whether a number can be the modulus of a field of points. */
export function isFieldPrime(q: bigint): boolean {
  if (q < 5n || bitLength(q) > FIELD_BITS_MAX) return false
  return q % 2n === 1n && (q - 1n) % 2n ** TWOS_MAX !== 0n && isPrime(q)
}

/** Whether `r` is 2^exp2 ± 2^exp1 ± 1, as the parameters of types a and e say. */
export function hasSparseOrder({ number }: PairingParameters): boolean {
  const [exp2, exp1] = [number('exp2'), number('exp1')]
  const [sign1, sign0] = [number('sign1'), number('sign0')]
  if (exp1 <= 0n || exp2 <= exp1 || exp2 > BigInt(FIELD_BITS_MAX)) return false
  if (sign1 * sign1 !== 1n || sign0 * sign0 !== 1n) return false
  return number('r') === 2n ** exp2 + sign1 * 2n ** exp1 + sign0
}
