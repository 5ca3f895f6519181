/**
 * Type f, the curves of Barreto and Naehrig (SAC 2005): y² = x³ + b over the integers modulo q. The second group is on a
 * curve over the field of a square root, and values are in an extension of degree 12.
 * @module
 */
import type { PrimeField } from '../arithmetic/field.ts'
import { powerProduct } from '../arithmetic/power.ts'
import { type Quadratic, QuadraticField } from '../arithmetic/quadratic-field.ts'
import { Residues } from '../arithmetic/residues.ts'
import { type Sextic, SexticField } from '../arithmetic/sextic-field.ts'
import { Curve, type CurvePoint } from './curve.ts'
import { followMiller } from './miller.ts'
import { isFieldPrime, type Pairing } from './pairing.ts'
import type { PairingParameters } from './parameters.ts'

/** One value has twelve numbers of this size. Clients use 160 bits. */
const FIELD_MAX = 2n ** 640n

/** `undefined` when the numbers do not describe such a pairing. */
export function pairingOfTypeF({ number }: PairingParameters): TypeF<bigint> | undefined {
  const [q, order] = [number('q'), number('r')]
  if (q >= FIELD_MAX || q % 6n !== 1n || order < 2n || order > q) return undefined
  // Otherwise the order does not divide q¹² - 1 as it must.
  if ((q ** 4n - q ** 2n + 1n) % order !== 0n || !isFieldPrime(q)) return undefined
  const numbers = new Residues(q)
  const root = number('beta') % q
  const hasRoot = powerProduct(numbers, [[numbers.normal(root), (q - 1n) / 2n]]) !== q - 1n
  if (hasRoot) return undefined
  return new TypeF(numbers, {
    root,
    order,
    b: number('b') % q,
    alpha: [number('alpha0') % q, number('alpha1') % q],
  })
}

interface TypeFInit {
  readonly order: bigint
  readonly b: bigint
  readonly root: bigint
  readonly alpha: readonly [bigint, bigint]
}

class TypeF<T> implements Pairing<T, Quadratic<T>, Sextic<T>> {
  readonly order: bigint
  readonly cofactor = 1n
  readonly numbers: PrimeField<T>
  readonly first: Curve<T>
  readonly second: Curve<Quadratic<T>>
  readonly target: SexticField<T>
  /** -1/alpha. */
  readonly #twist: Quadratic<T>
  readonly #quadratic: QuadraticField<T>
  readonly #init: TypeFInit

  constructor(numbers: PrimeField<T>, init: TypeFInit) {
    const { order, root, alpha } = init
    const quadratic = new QuadraticField(numbers, root)
    const b = numbers.of(init.b)
    const minusAlpha = quadratic.subtract(quadratic.zero, quadratic.of(...alpha))
    this.#init = init
    this.order = order
    this.numbers = numbers
    this.first = new Curve(numbers, numbers.zero, b)
    this.second = new Curve(quadratic, quadratic.zero, quadratic.scale(minusAlpha, b))
    this.target = new SexticField(quadratic, minusAlpha)
    this.#twist = quadratic.invert(minusAlpha)
    this.#quadratic = quadratic
  }

  over<TOther>(numbers: PrimeField<TOther>): TypeF<TOther> {
    return new TypeF(numbers, this.#init)
  }

  pair(p: CurvePoint<T>, q: CurvePoint<Quadratic<T>>): Sextic<T> {
    const { target, first, order } = this
    if (p === undefined || q === undefined) return target.one
    const quadratic = this.#quadratic
    // The second point is at (x·X⁴, y·X³) of the extension.
    const x = quadratic.multiply(q.x, this.#twist)
    const y = quadratic.multiply(q.y, this.#twist)
    const none = quadratic.zero
    let value = target.one
    followMiller(first, p, order, {
      square: () => {
        value = target.square(value)
      },
      line: (constant, byX, byY) => {
        const atY = quadratic.scale(y, byY)
        const atX = quadratic.scale(x, byX)
        const atOne = { re: constant, im: this.numbers.zero }
        value = target.multiply(value, [atOne, none, none, atY, atX, none])
      },
    })
    return this.#finalPower(value)
  }

  /** The power (q¹² - 1) / order = (q⁶ - 1) · (q² + 1) · (q⁴ - q² + 1) / order. */
  #finalPower(value: Sextic<T>): Sextic<T> {
    const { target, order } = this
    const { modulus } = this.numbers
    const first = target.multiply(target.frobenius(value, 6), target.invert(value))
    const second = target.multiply(target.frobenius(first, 2), first)
    const powers: [Sextic<T>, bigint][] = []
    let rest = (modulus ** 4n - modulus ** 2n + 1n) / order
    for (let times = 0; rest > 0n; times++) {
      powers.push([target.frobenius(second, times), rest % modulus])
      rest /= modulus
    }
    return powerProduct(target, powers)
  }
}
