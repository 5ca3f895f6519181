import type { Field } from './field.ts'
import { powerProduct } from './power.ts'
import type { Quadratic, QuadraticField } from './quadratic-field.ts'

/** Coefficients of X⁰ to X⁵. */
export type Sextic<T> = readonly Quadratic<T>[]

const DEGREE = 6

/** Polynomials in X over a quadratic field, with X⁶ = `power`. */
export class SexticField<T> implements Field<Sextic<T>> {
  readonly base: QuadraticField<T>
  readonly zero: Sextic<T>
  readonly one: Sextic<T>
  readonly digits: number
  readonly #power: Quadratic<T>
  /** `frobenius(X) = X · factor`. */
  readonly #factor: Quadratic<T>

  constructor(base: QuadraticField<T>, power: Quadratic<T>) {
    this.base = base
    this.zero = Array.from({ length: DEGREE }, () => base.zero)
    this.one = [base.one, ...this.zero.slice(1)]
    this.digits = DEGREE * base.digits
    this.#power = power
    this.#factor = powerProduct(base, [[power, (base.base.modulus - 1n) / BigInt(DEGREE)]])
  }

  add(a: Sextic<T>, b: Sextic<T>): Sextic<T> {
    return a.map((one, i) => this.base.add(one, b[i] ?? this.base.zero))
  }

  subtract(a: Sextic<T>, b: Sextic<T>): Sextic<T> {
    return a.map((one, i) => this.base.subtract(one, b[i] ?? this.base.zero))
  }

  multiply(a: Sextic<T>, b: Sextic<T>): Sextic<T> {
    const { base } = this
    const low = [...this.zero]
    const high = [...this.zero]
    for (const [i, one] of a.entries()) {
      if (one === base.zero) continue
      for (const [j, other] of b.entries()) {
        // Lines of a pairing have three coefficients only.
        if (other === base.zero) continue
        const half = i + j < DEGREE ? low : high
        const at = (i + j) % DEGREE
        half[at] = base.add(half[at] ?? base.zero, base.multiply(one, other))
      }
    }
    return low.map((one, i) => base.add(one, base.multiply(high[i] ?? base.zero, this.#power)))
  }

  square(a: Sextic<T>): Sextic<T> {
    return this.multiply(a, a)
  }

  sumOfProducts(a: Sextic<T>, b: Sextic<T>, c: Sextic<T>, d: Sextic<T>): Sextic<T> {
    return this.add(this.multiply(a, b), this.multiply(c, d))
  }

  /** The power with the modulus of the prime field as exponent, `times` times. */
  frobenius(a: Sextic<T>, times = 1): Sextic<T> {
    const { base } = this
    let result = a
    for (let i = 0; i < times; i++) {
      let factor = base.one
      result = result.map((one) => {
        const moved = base.multiply(base.conjugate(one), factor)
        factor = base.multiply(factor, this.#factor)
        return moved
      })
    }
    return result
  }

  /** The product of all conjugates over the quadratic field is in that field. */
  invert(a: Sextic<T>): Sextic<T> {
    let others = this.one
    for (let i = 1; i < DEGREE; i++) others = this.multiply(others, this.frobenius(a, 2 * i))
    const [norm = this.base.zero] = this.multiply(a, others)
    const inverse = this.base.invert(norm)
    return others.map((one) => this.base.multiply(one, inverse))
  }

  isZero(a: Sextic<T>): boolean {
    return a.every((one) => this.base.isZero(one))
  }

  toHex(a: Sextic<T>): string {
    return a.map((one) => this.base.toHex(one)).join('')
  }

  fromHex(text: string): Sextic<T> {
    const { digits } = this.base
    return this.zero.map((_, i) => this.base.fromHex(text.slice(i * digits, (i + 1) * digits)))
  }
}
