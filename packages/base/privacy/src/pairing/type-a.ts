/**
 * Types a and a1: y² = x³ + x over the integers modulo q, where q + 1 is a multiple of 4. Both groups are on this curve,
 * and values are in the field with i² = -1.
 * @module
 */
import type { PrimeField } from '../arithmetic/field.ts'
import { powerProduct } from '../arithmetic/power.ts'
import { type Quadratic, QuadraticField } from '../arithmetic/quadratic-field.ts'
import { Residues } from '../arithmetic/residues.ts'
import { Curve, type CurvePoint } from './curve.ts'
import { followMiller } from './miller.ts'
import { hasSparseOrder, isFieldPrime, type Pairing } from './pairing.ts'
import type { PairingParameters } from './parameters.ts'

/** `undefined` when the numbers do not describe such a pairing. */
export function pairingOfTypeA(parameters: PairingParameters): TypeA<bigint> | undefined {
  const { type, number } = parameters
  if (type === 'a' && (!hasSparseOrder(parameters) || number('h') % 12n !== 0n)) return undefined
  const [q, order, cofactor] = (type === 'a' ? ['q', 'r', 'h'] : ['p', 'n', 'l']).map(number)
  if (q === undefined || order === undefined || cofactor === undefined) return undefined
  if (q % 4n !== 3n || order < 2n || order * cofactor !== q + 1n || !isFieldPrime(q))
    return undefined
  const lastDigit = type === 'a' ? number('sign0') : order % 2n
  return new TypeA(new Residues(q), { order, cofactor, lastDigit })
}

interface TypeAInit {
  readonly order: bigint
  readonly cofactor: bigint
  /** Of the order. The original leaves its line out, which changes the result only for points outside of the group. */
  readonly lastDigit: bigint
}

export class TypeA<T> implements Pairing<T, T, Quadratic<T>> {
  readonly order: bigint
  readonly cofactor: bigint
  readonly numbers: PrimeField<T>
  readonly first: Curve<T>
  readonly second: Curve<T>
  readonly target: QuadraticField<T>
  readonly lastDigit: bigint

  constructor(numbers: PrimeField<T>, { order, cofactor, lastDigit }: TypeAInit) {
    this.lastDigit = lastDigit
    this.order = order
    this.cofactor = cofactor
    this.numbers = numbers
    this.first = new Curve(numbers, numbers.one, numbers.zero)
    this.second = this.first
    this.target = new QuadraticField(this.numbers, -1n)
  }

  over<TOther>(numbers: PrimeField<TOther>): TypeA<TOther> {
    return new TypeA(numbers, this)
  }

  pair(p: CurvePoint<T>, q: CurvePoint<T>): Quadratic<T> {
    const { numbers, target, first, order, cofactor } = this
    if (p === undefined || q === undefined) return target.one
    let value = target.one
    // The second point is taken at (-x, i·y), so that the pairing of a point with itself is not 1.
    followMiller(first, p, order - this.lastDigit, {
      square: () => {
        value = target.square(value)
      },
      line: (constant, x, y) => {
        value = target.multiply(value, {
          re: numbers.subtract(constant, numbers.multiply(x, q.x)),
          im: numbers.multiply(y, q.y),
        })
      },
    })
    const unit = target.multiply(target.conjugate(value), target.invert(value))
    return powerProduct(target, [[unit, cofactor]])
  }
}
