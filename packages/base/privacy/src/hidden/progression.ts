import { normalizeZ } from '@noble/curves/abstract/curve.js'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { type PrimeField, withScratch } from '../arithmetic/field.ts'
import { type CurvePoint, ZERO } from '../curve/points.ts'

/** The fingerprint of a point without coordinates. */
export const AT_INFINITY = -1

/**
 * Computes the x coordinates of centre + k · step, for all k from `-reach` to `reach`. They share one inversion, and k
 * shares its denominator with -k, so a point costs less than four multiplications in the field.
 */
export class Progression<T> {
  readonly reach: number
  readonly #field: PrimeField<T>
  /** step, 2 · step, and so on. */
  readonly #offsets: readonly { readonly x: T; readonly y: T }[]

  constructor(field: PrimeField<T>, step: CurvePoint, reach: number) {
    this.reach = reach
    this.#field = field
    let last = ZERO
    const points = Array.from({ length: reach }, () => (last = last.add(step)))
    this.#offsets = normalizeZ(secp256k1.Point, points).map(({ X, Y }) => ({
      x: field.of(X),
      y: field.of(Y),
    }))
  }

  /** The fingerprints of the coordinates, at k + `reach`. Where k gives infinity, the entry of -k says so too. */
  around(centre: CurvePoint, reach: number = this.reach): Float64Array {
    const found = new Float64Array(2 * reach + 1).fill(AT_INFINITY)
    if (centre.is0()) {
      for (const [i, { x }] of this.#offsets.slice(0, reach).entries()) {
        found[reach + i + 1] = found[reach - i - 1] = this.#field.fingerprint(x)
      }
    } else {
      withScratch(this.#field, () => this.#addAll(centre, reach, found))
    }
    return found
  }

  #addAll(centre: CurvePoint, reach: number, found: Float64Array): void {
    const field = this.#field
    const affine = centre.toAffine()
    const [x, y] = [field.of(affine.x), field.of(affine.y)]
    found[reach] = field.fingerprint(x)
    let product = field.one
    const terms = this.#offsets.slice(0, reach).map((offset) => {
      const term = { offset, width: field.subtract(offset.x, x), before: product }
      if (!field.isZero(term.width)) product = field.multiply(product, term.width)
      return term
    })
    let inverse = field.invert(product)
    for (let k = reach; k > 0; k--) {
      const term = terms[k - 1]
      if (term === undefined || field.isZero(term.width)) continue
      const { offset, width, before } = term
      const factor = field.multiply(inverse, before)
      inverse = field.multiply(inverse, width)
      const sum = field.add(x, offset.x)
      const forward = field.multiply(field.subtract(offset.y, y), factor)
      const backward = field.multiply(field.add(offset.y, y), factor)
      found[reach + k] = field.fingerprint(field.subtract(field.square(forward), sum))
      found[reach - k] = field.fingerprint(field.subtract(field.square(backward), sum))
    }
  }
}
