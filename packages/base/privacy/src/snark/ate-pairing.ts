/**
 * The optimal ate pairing of the curve bn254 (Vercauteren, IEEE Trans. Inf. Theory 2010).
 * @module
 */
import { negative, type PrimeField } from '../arithmetic/field.ts'
import { type Quadratic, QuadraticField } from '../arithmetic/quadratic-field.ts'
import { Curve, type Point } from '../pairing/curve.ts'
import { followMiller } from '../pairing/miller.ts'
import { sumOfMultiples } from '../pairing/multiples.ts'
import { Tower, type TowerElement } from './tower.ts'

/** The number u of which the curve is made, and its prime p. */
export const SEED = 4_965_661_367_192_848_881n
export const MODULUS: bigint =
  36n * SEED ** 4n + 36n * SEED ** 3n + 24n * SEED ** 2n + 6n * SEED + 1n

/** `constant + x·X + y·Y` */
interface Line<T> extends Point<Quadratic<T>> {
  readonly constant: Quadratic<T>
}

/** The lines of a point of the second group, for each round of the Miller loop. */
export type Lines<T> = readonly (readonly Line<T>[])[]

export interface Pair<T> {
  readonly point: Point<T>
  readonly lines: Lines<T>
}

export class AtePairing<T> {
  readonly first: Curve<T>
  /** Its point (x, y) is (x·w², y·w³) of the first curve over the target. */
  readonly second: Curve<Quadratic<T>>
  readonly target: Tower<T>
  readonly #quadratic: QuadraticField<T>

  constructor(numbers: PrimeField<T>) {
    const quadratic = new QuadraticField(numbers, -1n)
    const [b, xi] = [numbers.of(3n), quadratic.of(9n, 1n)]
    this.first = new Curve(numbers, numbers.zero, b)
    this.second = new Curve(quadratic, quadratic.zero, quadratic.scale(quadratic.invert(xi), b))
    this.target = new Tower(quadratic, xi)
    this.#quadratic = quadratic
  }

  /**
   * `undefined` for a point Q of the second curve that is outside of the group. The lines lead to (6u + 2)·Q + ψQ - ψ²Q, where
   * ψ is the power p. That is -ψ³Q in the group and nowhere else: the degree of the whole sum, as a map of points, has no factor
   * in common with the cofactor.
   */
  linesOf(point: Point<Quadratic<T>>): Lines<T> | undefined {
    const rounds: Line<T>[][] = []
    const steps = followMiller(this.second, point, 6n * SEED + 2n, {
      square: () => void rounds.push([]),
      line: (constant, x, y) => void rounds.at(-1)?.push({ constant, x, y }),
    })
    const once = this.#frobenius(point)
    const twice = this.#frobenius(once)
    steps.add(once)
    steps.add({ x: twice.x, y: negative(this.#quadratic, twice.y) })
    const rest = this.second.addAffine(steps.at, this.#frobenius(twice), false)
    return this.#quadratic.isZero(rest.z) ? rounds : undefined
  }

  /** The product of the pairings before the final power. All pairs share the squarings. */
  millerProduct(pairs: readonly Pair<T>[]): TowerElement<T> {
    const { target } = this
    const quadratic = this.#quadratic
    let value = target.one
    for (const round of pairs[0]?.lines.keys() ?? []) {
      value = target.square(value)
      for (const { point, lines } of pairs) {
        for (const { constant, x, y } of lines[round] ?? []) {
          value = target.timesLine(
            value,
            quadratic.scale(y, point.y),
            quadratic.scale(x, point.x),
            constant,
          )
        }
      }
    }
    return value
  }

  /** The power (p⁶ - 1) · (p² + 1) · (p⁴ - p² + 1) / order (Scott and others, Pairing 2009). */
  finalPower(value: TowerElement<T>): TowerElement<T> {
    const { target } = this
    const product = (...factors: TowerElement<T>[]) =>
      factors.reduce((a, b) => target.multiply(a, b))
    const toP = (a: TowerElement<T>) => target.frobenius(a)
    const unit = product(target.conjugate(value), target.invert(value))
    const f = product(toP(toP(unit)), unit)
    const fu = this.#toSeed(f)
    const fuu = this.#toSeed(fu)
    const fuuu = this.#toSeed(fuu)
    // The result is y0 · y1² · y2⁶ · y3¹² · y4¹⁸ · y5³⁰ · y6³⁶. From here on, conjugates are inverses.
    const y0 = toP(product(f, toP(product(f, toP(f)))))
    const y1 = target.conjugate(f)
    const y2 = toP(toP(fuu))
    const y3 = target.conjugate(toP(fu))
    const y4 = target.conjugate(product(fu, toP(fuu)))
    const y5 = target.conjugate(fuu)
    const y6 = target.conjugate(product(fuuu, toP(fuuu)))
    const square = (a: TowerElement<T>) => target.cyclotomicSquare(a)
    const high = product(square(y6), y4, y5)
    const third = square(product(square(product(y3, y5, high)), high, y2))
    return product(square(product(third, y1)), third, y0)
  }

  /** Inverses cost nothing here, so that the power is computed like the multiple of a point. */
  #toSeed(value: TowerElement<T>): TowerElement<T> {
    const { target } = this
    return sumOfMultiples<TowerElement<T>>(
      {
        infinity: target.one,
        double: (a) => target.cyclotomicSquare(a),
        add: (a, b) => target.multiply(a, b),
        negate: (a) => target.conjugate(a),
      },
      [[value, SEED]],
    )
  }

  #frobenius({ x, y }: Point<Quadratic<T>>): Point<Quadratic<T>> {
    return { x: this.target.frobeniusAt(x, 2), y: this.target.frobeniusAt(y, 3) }
  }
}
