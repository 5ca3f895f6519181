import { Field, FpSqrt } from '@noble/curves/abstract/modular.js'
import type { PrimeField } from './field.ts'
import { powerProduct } from './power.ts'

/** A square root modulo a prime, or `undefined`. The other root is its negative. */
export function squareRoot<T>(field: PrimeField<T>, square: T): T | undefined {
  const { modulus } = field
  if (modulus % 4n === 3n) {
    const root = powerProduct(field, [[square, (modulus + 1n) / 4n]])
    return field.isZero(field.subtract(field.square(root), square)) ? root : undefined
  }
  try {
    return field.of(FpSqrt(modulus)(Field(modulus), field.normal(square)))
  } catch {
    return undefined
  }
}
