import { type Field, negative, type PrimeField, twice } from './field.ts'

/** `re + im·i`, where i² is the `root` of the field. */
export interface Quadratic<T> {
  readonly re: T
  readonly im: T
}

/** The field of a square root that the numbers modulo a prime do not have. */
export class QuadraticField<T> implements Field<Quadratic<T>> {
  readonly base: PrimeField<T>
  readonly zero: Quadratic<T>
  readonly one: Quadratic<T>
  readonly digits: number
  /** `undefined` for -1, which needs no multiplication. */
  readonly #root: T | undefined

  constructor(base: PrimeField<T>, root: bigint) {
    this.base = base
    this.zero = { re: base.zero, im: base.zero }
    this.one = { re: base.one, im: base.zero }
    this.digits = 2 * base.digits
    this.#root = root === -1n ? undefined : base.of(root)
  }

  of(re: bigint, im: bigint): Quadratic<T> {
    return { re: this.base.of(re), im: this.base.of(im) }
  }

  add(a: Quadratic<T>, b: Quadratic<T>): Quadratic<T> {
    return { re: this.base.add(a.re, b.re), im: this.base.add(a.im, b.im) }
  }

  subtract(a: Quadratic<T>, b: Quadratic<T>): Quadratic<T> {
    return { re: this.base.subtract(a.re, b.re), im: this.base.subtract(a.im, b.im) }
  }

  multiply(a: Quadratic<T>, b: Quadratic<T>): Quadratic<T> {
    return {
      re: this.base.sumOfProducts(a.re, b.re, this.#timesRoot(a.im), b.im),
      im: this.base.sumOfProducts(a.re, b.im, a.im, b.re),
    }
  }

  scale({ re, im }: Quadratic<T>, factor: T): Quadratic<T> {
    return { re: this.base.multiply(re, factor), im: this.base.multiply(im, factor) }
  }

  square({ re, im }: Quadratic<T>): Quadratic<T> {
    const { base } = this
    return {
      re:
        this.#root === undefined
          ? base.multiply(base.add(re, im), base.subtract(re, im))
          : base.sumOfProducts(re, re, this.#timesRoot(im), im),
      im: base.multiply(twice(base, re), im),
    }
  }

  sumOfProducts(a: Quadratic<T>, b: Quadratic<T>, c: Quadratic<T>, d: Quadratic<T>): Quadratic<T> {
    return this.add(this.multiply(a, b), this.multiply(c, d))
  }

  conjugate({ re, im }: Quadratic<T>): Quadratic<T> {
    return { re, im: negative(this.base, im) }
  }

  invert(a: Quadratic<T>): Quadratic<T> {
    const conjugate = this.conjugate(a)
    return this.scale(conjugate, this.base.invert(this.multiply(a, conjugate).re))
  }

  isZero({ re, im }: Quadratic<T>): boolean {
    return this.base.isZero(re) && this.base.isZero(im)
  }

  toHex({ re, im }: Quadratic<T>): string {
    return this.base.toHex(re) + this.base.toHex(im)
  }

  fromHex(text: string): Quadratic<T> {
    const { base } = this
    return {
      re: base.fromHex(text.slice(0, base.digits)),
      im: base.fromHex(text.slice(base.digits)),
    }
  }

  #timesRoot(value: T): T {
    return this.#root === undefined
      ? negative(this.base, value)
      : this.base.multiply(this.#root, value)
  }
}
