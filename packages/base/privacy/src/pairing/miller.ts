import { negative, twice } from '../arithmetic/field.ts'
import type { Curve, Jacobian, Point } from './curve.ts'
import { signedDigits } from './multiples.ts'

/**
 * Receives the factors of a Miller function at the points where it is needed. Factors are correct except for constants
 * of the field of the curve.
 */
export interface MillerFactors<T> {
  square(): void
  /** Multiplies with `constant + x·X + y·Y`, the line through two points. */
  line(constant: T, x: T, y: T): void
  /** Divides by `constant + x·X`, a vertical line. Only pairings with values in the prime field need it. */
  vertical?(constant: T, x: T): void
}

/**
 * The function with the divisor `n·(P) - (nP) - (n - 1)·(O)` (Miller, J. Cryptology 2004). Returns nP, which can be moved further.
 */
export function followMiller<T>(
  curve: Curve<T>,
  point: Point<T>,
  n: bigint,
  factors: MillerFactors<T>,
): MillerSteps<T> {
  const { field } = curve
  const steps = new MillerSteps(curve, point, factors)
  const opposite = { x: point.x, y: negative(field, point.y) }
  const digits = signedDigits(n, 2)
  // The highest digit is the point itself.
  for (const digit of digits.slice(0, digits.lastIndexOf(1)).toReversed()) {
    factors.square()
    steps.double()
    // A negative multiple of the point brings its own vertical line.
    if (digit < 0) factors.vertical?.(negative(field, point.x), field.one)
    if (digit !== 0) steps.add(digit < 0 ? opposite : point)
  }
  return steps
}

/** A point that is moved by doublings and additions, and reports their lines. */
export class MillerSteps<T> {
  readonly #curve: Curve<T>
  readonly #factors: MillerFactors<T>
  #at: Jacobian<T>

  constructor(curve: Curve<T>, { x, y }: Point<T>, factors: MillerFactors<T>) {
    this.#curve = curve
    this.#factors = factors
    this.#at = { x, y, z: curve.field.one }
  }

  get at(): Jacobian<T> {
    return this.#at
  }

  double(): void {
    const curve = this.#curve
    const { field } = curve
    const { x, y, z } = this.#at
    if (field.isZero(z)) return
    const zz = field.square(z)
    const yy2 = twice(field, field.square(y))
    const slope = curve.slopeAt(x, zz)
    const next = curve.alongTangent(this.#at, slope, yy2)
    const constant = field.subtract(field.multiply(slope, x), yy2)
    this.#factors.line(
      constant,
      negative(field, field.multiply(slope, zz)),
      field.multiply(next.z, zz),
    )
    this.#moveTo(next)
  }

  add(point: Point<T>): void {
    const { field } = this.#curve
    if (field.isZero(this.#at.z)) {
      this.#at = { x: point.x, y: point.y, z: field.one }
      return
    }
    const chord = this.#curve.chord(this.#at, point)
    const { width, height, z } = chord
    if (field.isZero(width) && field.isZero(height)) {
      this.double()
      return
    }
    const constant = field.sumOfProducts(height, point.x, negative(field, z), point.y)
    this.#factors.line(constant, negative(field, height), z)
    this.#moveTo(this.#curve.alongChord(this.#at, chord))
  }

  #moveTo(next: Jacobian<T>): void {
    const { field } = this.#curve
    this.#at = next
    if (!field.isZero(next.z))
      this.#factors.vertical?.(negative(field, next.x), field.square(next.z))
  }
}
