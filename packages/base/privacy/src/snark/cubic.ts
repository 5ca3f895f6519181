import type { Quadratic, QuadraticField } from '../arithmetic/quadratic-field.ts'

/** `c0 + c1·v + c2·v²` */
export interface Cubic<T> {
  readonly c0: Quadratic<T>
  readonly c1: Quadratic<T>
  readonly c2: Quadratic<T>
}

/** Polynomials in v over a quadratic field, with v³ = ξ (Devegili, Ó hÉigeartaigh, Scott, Dahab, eprint 2006/471). */
export class CubicField<T> {
  readonly zero: Cubic<T>
  readonly #base: QuadraticField<T>
  readonly #xi: Quadratic<T>

  constructor(base: QuadraticField<T>, xi: Quadratic<T>) {
    this.zero = { c0: base.zero, c1: base.zero, c2: base.zero }
    this.#base = base
    this.#xi = xi
  }

  add(a: Cubic<T>, b: Cubic<T>): Cubic<T> {
    const base = this.#base
    return { c0: base.add(a.c0, b.c0), c1: base.add(a.c1, b.c1), c2: base.add(a.c2, b.c2) }
  }

  subtract(a: Cubic<T>, b: Cubic<T>): Cubic<T> {
    const base = this.#base
    return {
      c0: base.subtract(a.c0, b.c0),
      c1: base.subtract(a.c1, b.c1),
      c2: base.subtract(a.c2, b.c2),
    }
  }

  multiply(a: Cubic<T>, b: Cubic<T>): Cubic<T> {
    const base = this.#base
    const p0 = base.multiply(a.c0, b.c0)
    const p1 = base.multiply(a.c1, b.c1)
    const p2 = base.multiply(a.c2, b.c2)
    const p01 = base.multiply(base.add(a.c0, a.c1), base.add(b.c0, b.c1))
    const p02 = base.multiply(base.add(a.c0, a.c2), base.add(b.c0, b.c2))
    const p12 = base.multiply(base.add(a.c1, a.c2), base.add(b.c1, b.c2))
    return {
      c0: base.add(p0, this.timesXi(base.subtract(p12, base.add(p1, p2)))),
      c1: base.add(base.subtract(p01, base.add(p0, p1)), this.timesXi(p2)),
      c2: base.add(base.subtract(p02, base.add(p0, p2)), p1),
    }
  }

  /** The product with `b0 + b1·v`. */
  timesLinear({ c0, c1, c2 }: Cubic<T>, b0: Quadratic<T>, b1: Quadratic<T>): Cubic<T> {
    const base = this.#base
    return {
      c0: base.sumOfProducts(c0, b0, this.timesXi(c2), b1),
      c1: base.sumOfProducts(c1, b0, c0, b1),
      c2: base.sumOfProducts(c2, b0, c1, b1),
    }
  }

  scale({ c0, c1, c2 }: Cubic<T>, factor: Quadratic<T>): Cubic<T> {
    const base = this.#base
    return {
      c0: base.multiply(c0, factor),
      c1: base.multiply(c1, factor),
      c2: base.multiply(c2, factor),
    }
  }

  timesV({ c0, c1, c2 }: Cubic<T>): Cubic<T> {
    return { c0: this.timesXi(c2), c1: c0, c2: c1 }
  }

  timesXi(a: Quadratic<T>): Quadratic<T> {
    return this.#base.multiply(a, this.#xi)
  }

  invert(a: Cubic<T>): Cubic<T> {
    const base = this.#base
    const { c0, c1, c2 } = a
    // Its product with `a` is in the quadratic field.
    const adjugate = {
      c0: base.subtract(base.square(c0), this.timesXi(base.multiply(c1, c2))),
      c1: base.subtract(this.timesXi(base.square(c2)), base.multiply(c0, c1)),
      c2: base.subtract(base.square(c1), base.multiply(c0, c2)),
    }
    return this.scale(adjugate, base.invert(this.multiply(a, adjugate).c0))
  }
}
