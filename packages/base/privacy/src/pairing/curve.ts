import { type Field, negative, twice } from '../arithmetic/field.ts'
import { type Additive, sumOfMultiples } from './multiples.ts'

export interface Point<T> {
  readonly x: T
  readonly y: T
}

/** The neutral element, the point at infinity, is `undefined`. */
export type CurvePoint<T> = Point<T> | undefined

/** The point `(x/z², y/z³)`; infinity if z is 0. */
export interface Jacobian<T> extends Point<T> {
  readonly z: T
}

/** The differences of two points in x and y, and the z of their sum. */
interface Chord<T> {
  readonly width: T
  readonly height: T
  readonly z: T
}

/** The curve y² = x³ + ax + b. */
export class Curve<T> implements Additive<Jacobian<T>> {
  readonly field: Field<T>
  readonly a: T
  readonly b: T
  readonly infinity: Jacobian<T>
  readonly #hasA: boolean
  readonly #isAOne: boolean

  constructor(field: Field<T>, a: T, b: T) {
    this.field = field
    this.a = a
    this.b = b
    this.infinity = { x: field.one, y: field.one, z: field.zero }
    this.#hasA = !field.isZero(a)
    this.#isAOne = field.isZero(field.subtract(a, field.one))
  }

  /** x³ + ax + b. */
  rightSide(x: T): T {
    const { field, a, b } = this
    return field.add(field.multiply(field.add(field.square(x), a), x), b)
  }

  has({ x, y }: Point<T>): boolean {
    return this.field.isZero(this.field.subtract(this.field.square(y), this.rightSide(x)))
  }

  /** The sum of multiples, whose factors may be negative. */
  sum(...terms: readonly (readonly [point: CurvePoint<T>, factor: bigint])[]): CurvePoint<T> {
    const { field } = this
    const multiples: [Jacobian<T>, bigint][] = []
    for (const [point, factor] of terms) {
      if (point === undefined || factor === 0n) continue
      const y = factor < 0n ? negative(field, point.y) : point.y
      multiples.push([{ x: point.x, y, z: field.one }, factor < 0n ? -factor : factor])
    }
    return this.allAffine([sumOfMultiples(this, multiples)])[0]
  }

  /** The points as x and y, with one inversion for all. */
  allAffine(points: readonly Jacobian<T>[]): readonly CurvePoint<T>[] {
    const { field } = this
    const products = [field.one]
    for (const { z } of points) {
      const last = products.at(-1) ?? field.one
      products.push(field.isZero(z) ? last : field.multiply(last, z))
    }
    let inverse = field.invert(products.pop() ?? field.one)
    return points
      .toReversed()
      .map(({ x, y, z }) => {
        const product = products.pop() ?? field.one
        if (field.isZero(z)) return undefined
        const ofZ = field.multiply(inverse, product)
        inverse = field.multiply(inverse, z)
        const square = field.square(ofZ)
        return { x: field.multiply(x, square), y: field.multiply(field.multiply(y, square), ofZ) }
      })
      .toReversed()
  }

  negate({ x, y, z }: Jacobian<T>): Jacobian<T> {
    return { x, y: negative(this.field, y), z }
  }

  double(point: Jacobian<T>): Jacobian<T> {
    const { field } = this
    const slope = this.slopeAt(point.x, this.#hasA ? field.square(point.z) : field.zero)
    return this.alongTangent(point, slope, twice(field, field.square(point.y)))
  }

  /** The slope of the tangent times 2yz, from x and z². */
  slopeAt(x: T, zz: T): T {
    const { field } = this
    const x3 = field.add(twice(field, x), x)
    return this.#hasA ? field.sumOfProducts(x3, x, this.#timesA(zz), zz) : field.multiply(x3, x)
  }

  /** Twice the point, from the result of {@link slopeAt} and 2y². */
  alongTangent({ x, y, z }: Jacobian<T>, slope: T, yy2: T): Jacobian<T> {
    const { field } = this
    const yy4 = twice(field, yy2)
    const s = field.multiply(x, yy4)
    const newX = field.subtract(field.square(slope), twice(field, s))
    return {
      x: newX,
      y: field.sumOfProducts(slope, field.subtract(s, newX), negative(field, yy4), yy2),
      z: field.multiply(twice(field, y), z),
    }
  }

  add(p: Jacobian<T>, q: Jacobian<T>): Jacobian<T> {
    const { field } = this
    if (field.isZero(p.z)) return q
    if (field.isZero(q.z)) return p
    const pz = field.square(p.z)
    const qz = field.square(q.z)
    const x = field.multiply(p.x, qz)
    const y = field.multiply(p.y, field.multiply(qz, q.z))
    const width = field.subtract(field.multiply(q.x, pz), x)
    const height = field.subtract(field.multiply(q.y, field.multiply(pz, p.z)), y)
    if (field.isZero(width)) return field.isZero(height) ? this.double(p) : this.infinity
    const z = field.multiply(field.multiply(p.z, q.z), width)
    return this.alongChord({ x, y }, { width, height, z })
  }

  /** Adds a point, or its negative. Takes a third less than {@link add}. */
  addAffine(p: Jacobian<T>, point: Point<T>, isNegative: boolean): Jacobian<T> {
    const { field } = this
    const q = isNegative ? { x: point.x, y: negative(field, point.y) } : point
    if (field.isZero(p.z)) return { x: q.x, y: q.y, z: field.one }
    const chord = this.chord(p, q)
    if (!field.isZero(chord.width)) return this.alongChord(p, chord)
    return field.isZero(chord.height) ? this.double(p) : this.infinity
  }

  chord(p: Jacobian<T>, q: Point<T>): Chord<T> {
    const { field } = this
    const zz = field.square(p.z)
    const width = field.subtract(field.multiply(q.x, zz), p.x)
    const height = field.subtract(field.multiply(q.y, field.multiply(zz, p.z)), p.y)
    return { width, height, z: field.multiply(p.z, width) }
  }

  /** The sum of two points, where the first one has the coordinates x and y. */
  alongChord({ x, y }: Point<T>, { width, height, z }: Chord<T>): Jacobian<T> {
    const { field } = this
    const ww = field.square(width)
    const www = field.multiply(ww, width)
    const xww = field.multiply(x, ww)
    const newX = field.subtract(field.subtract(field.square(height), www), twice(field, xww))
    const minusY = negative(field, y)
    return {
      x: newX,
      y: field.sumOfProducts(height, field.subtract(xww, newX), minusY, www),
      z,
    }
  }

  /** The coefficient is 1 in most pairings. */
  #timesA(value: T): T {
    return this.#isAOne ? value : this.field.multiply(this.a, value)
  }
}
