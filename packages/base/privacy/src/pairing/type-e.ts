/**
 * Type e: y² = x³ + ax + b over the integers modulo q = h·r² + 1. Both groups are on this curve, and values are integers
 * modulo q.
 * @module
 */
import type { PrimeField } from '../arithmetic/field.ts'
import { powerProduct } from '../arithmetic/power.ts'
import { Residues } from '../arithmetic/residues.ts'
import { squareRoot } from '../arithmetic/square-root.ts'
import { Curve, type CurvePoint, type Point } from './curve.ts'
import { followMiller } from './miller.ts'
import { hasSparseOrder, isFieldPrime, type Pairing } from './pairing.ts'
import type { PairingParameters } from './parameters.ts'

/** `undefined` when the numbers do not describe such a pairing. */
export function pairingOfTypeE(parameters: PairingParameters): TypeE<bigint> | undefined {
  const { number } = parameters
  const [q, order, cofactor] = [number('q'), number('r'), number('h')]
  if (!hasSparseOrder(parameters) || cofactor < 1n) return undefined
  if (q !== cofactor * order * order + 1n || !isFieldPrime(q)) return undefined
  return new TypeE(new Residues(q), { order, cofactor, a: number('a'), b: number('b') })
}

interface TypeEInit {
  readonly order: bigint
  readonly cofactor: bigint
  readonly a: bigint
  readonly b: bigint
}

/** Attempts to find a point where no factor is 0. One is enough, except in tiny fields. */
const ATTEMPTS = 64n

class TypeE<T> implements Pairing<T, T, T> {
  readonly order: bigint
  readonly cofactor: bigint
  readonly numbers: PrimeField<T>
  readonly first: Curve<T>
  readonly second: Curve<T>
  readonly target: PrimeField<T>
  readonly #init: TypeEInit

  constructor(numbers: PrimeField<T>, init: TypeEInit) {
    const { order, cofactor, a, b } = init
    this.#init = init
    this.order = order
    this.cofactor = cofactor
    this.numbers = numbers
    this.first = new Curve(numbers, numbers.of(a), numbers.of(b))
    this.second = this.first
    this.target = this.numbers
  }

  over<TOther>(numbers: PrimeField<TOther>): TypeE<TOther> {
    return new TypeE(numbers, this.#init)
  }

  /** The result does not depend on the point `at`, with which the divisor of the second point is moved. */
  pair(p: CurvePoint<T>, q: CurvePoint<T>): T {
    const { numbers, first, order } = this
    if (p === undefined || q === undefined) return numbers.one
    for (let attempt = 1n; attempt <= ATTEMPTS; attempt++) {
      const x = numbers.of(attempt)
      const y = squareRoot(numbers, first.rightSide(x))
      const at = y === undefined ? undefined : { x, y }
      const moved = at && first.sum([q, 1n], [at, 1n])
      if (at === undefined || moved === undefined) continue
      const value = this.#quotient(p, moved, at)
      if (!numbers.isZero(value))
        return powerProduct(numbers, [[value, (numbers.modulus - 1n) / order]])
    }
    return numbers.one
  }

  /** The Miller function of `p` at `above`, divided by that at `below`; 0 where one of them is not defined. */
  #quotient(p: Point<T>, above: Point<T>, below: Point<T>): T {
    const { numbers, first, order } = this
    let [numerator, denominator] = [numbers.one, numbers.one]
    followMiller(first, p, order, {
      square: () => {
        numerator = numbers.square(numerator)
        denominator = numbers.square(denominator)
      },
      line: (constant, x, y) => {
        const at = (point: Point<T>) =>
          numbers.add(constant, numbers.sumOfProducts(x, point.x, y, point.y))
        numerator = numbers.multiply(numerator, at(above))
        denominator = numbers.multiply(denominator, at(below))
      },
      vertical: (constant, x) => {
        const at = (point: Point<T>) => numbers.add(constant, numbers.multiply(x, point.x))
        numerator = numbers.multiply(numerator, at(below))
        denominator = numbers.multiply(denominator, at(above))
      },
    })
    return numbers.multiply(numerator, numbers.invert(denominator))
  }
}
