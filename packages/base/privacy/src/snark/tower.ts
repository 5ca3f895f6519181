import { twice } from '../arithmetic/field.ts'
import { type Multiplicative, powerProduct } from '../arithmetic/power.ts'
import type { Quadratic, QuadraticField } from '../arithmetic/quadratic-field.ts'
import { type Cubic, CubicField } from './cubic.ts'

/** `even + odd·w`, with w² = v. */
export interface TowerElement<T> {
  readonly even: Cubic<T>
  readonly odd: Cubic<T>
}

/** The field of degree 12 over the integers modulo p, with w⁶ = ξ. */
export class Tower<T> implements Multiplicative<TowerElement<T>> {
  readonly one: TowerElement<T>
  readonly #base: QuadraticField<T>
  readonly #cubic: CubicField<T>
  /** w^(k·(p - 1)) for k from 0 to 5. */
  readonly #frobeniusFactors: readonly Quadratic<T>[]

  constructor(base: QuadraticField<T>, xi: Quadratic<T>) {
    this.#base = base
    this.#cubic = new CubicField(base, xi)
    this.one = { even: { c0: base.one, c1: base.zero, c2: base.zero }, odd: this.#cubic.zero }
    const factor = powerProduct(base, [[xi, (base.base.modulus - 1n) / 6n]])
    this.#frobeniusFactors = [0n, 1n, 2n, 3n, 4n, 5n].map((k) => powerProduct(base, [[factor, k]]))
  }

  multiply(a: TowerElement<T>, b: TowerElement<T>): TowerElement<T> {
    const cubic = this.#cubic
    return this.#fromProducts(
      cubic.multiply(a.even, b.even),
      cubic.multiply(a.odd, b.odd),
      cubic.multiply(cubic.add(a.even, a.odd), cubic.add(b.even, b.odd)),
    )
  }

  /** The product with `b0 + b1·w + b3·w³`. */
  timesLine(
    { even, odd }: TowerElement<T>,
    b0: Quadratic<T>,
    b1: Quadratic<T>,
    b3: Quadratic<T>,
  ): TowerElement<T> {
    const cubic = this.#cubic
    return this.#fromProducts(
      cubic.scale(even, b0),
      cubic.timesLinear(odd, b1, b3),
      cubic.timesLinear(cubic.add(even, odd), this.#base.add(b0, b1), b3),
    )
  }

  square({ even, odd }: TowerElement<T>): TowerElement<T> {
    const cubic = this.#cubic
    const mixed = cubic.multiply(even, odd)
    const all = cubic.multiply(cubic.add(even, odd), cubic.add(even, cubic.timesV(odd)))
    return {
      even: cubic.subtract(all, cubic.add(mixed, cubic.timesV(mixed))),
      odd: cubic.add(mixed, mixed),
    }
  }

  /** The square of an element whose order divides p⁴ - p² + 1 (Granger, Scott, PKC 2010). */
  cyclotomicSquare({ even, odd }: TowerElement<T>): TowerElement<T> {
    const base = this.#base
    const a = this.#quarticSquare(even.c0, odd.c1)
    const b = this.#quarticSquare(odd.c0, even.c2)
    const c = this.#quarticSquare(even.c1, odd.c2)
    // 3x - 2y and 3x + 2y.
    const less = (x: Quadratic<T>, y: Quadratic<T>) => base.add(x, twice(base, base.subtract(x, y)))
    const more = (x: Quadratic<T>, y: Quadratic<T>) => base.add(x, twice(base, base.add(x, y)))
    return {
      even: { c0: less(a.re, even.c0), c1: less(b.re, even.c1), c2: less(c.re, even.c2) },
      odd: {
        c0: more(this.#cubic.timesXi(c.im), odd.c0),
        c1: more(a.im, odd.c1),
        c2: more(b.im, odd.c2),
      },
    }
  }

  /** The power p⁶. */
  conjugate({ even, odd }: TowerElement<T>): TowerElement<T> {
    return { even, odd: this.#cubic.subtract(this.#cubic.zero, odd) }
  }

  invert(a: TowerElement<T>): TowerElement<T> {
    const conjugate = this.conjugate(a)
    const even = this.#cubic.invert(this.multiply(a, conjugate).even)
    return this.multiply(conjugate, { even, odd: this.#cubic.zero })
  }

  /** The power p. */
  frobenius({ even, odd }: TowerElement<T>): TowerElement<T> {
    const moved = ({ c0, c1, c2 }: Cubic<T>, k: number): Cubic<T> => ({
      c0: this.frobeniusAt(c0, k),
      c1: this.frobeniusAt(c1, k + 2),
      c2: this.frobeniusAt(c2, k + 4),
    })
    return { even: moved(even, 0), odd: moved(odd, 1) }
  }

  /** What the power p makes of the coefficient of w^k. */
  frobeniusAt(coefficient: Quadratic<T>, k: number): Quadratic<T> {
    const base = this.#base
    return base.multiply(base.conjugate(coefficient), this.#frobeniusFactors[k] ?? base.one)
  }

  toHex({ even, odd }: TowerElement<T>): string {
    return [even.c0, odd.c0, even.c1, odd.c1, even.c2, odd.c2]
      .map((one) => this.#base.toHex(one))
      .join('')
  }

  fromHex(text: string): TowerElement<T> {
    const { digits } = this.#base
    const at = (k: number) => this.#base.fromHex(text.slice(k * digits, (k + 1) * digits))
    return { even: { c0: at(0), c1: at(2), c2: at(4) }, odd: { c0: at(1), c1: at(3), c2: at(5) } }
  }

  /** A product from those of the even parts, of the odd parts and of their sums (Karatsuba). */
  #fromProducts(ofEven: Cubic<T>, ofOdd: Cubic<T>, ofSums: Cubic<T>): TowerElement<T> {
    const cubic = this.#cubic
    return {
      even: cubic.add(ofEven, cubic.timesV(ofOdd)),
      odd: cubic.subtract(ofSums, cubic.add(ofEven, ofOdd)),
    }
  }

  /** The square of `re + im·w³`. */
  #quarticSquare(re: Quadratic<T>, im: Quadratic<T>): Quadratic<Quadratic<T>> {
    const base = this.#base
    return {
      re: base.add(base.square(re), this.#cubic.timesXi(base.square(im))),
      im: base.multiply(twice(base, re), im),
    }
  }
}
