import { bitLength } from '../arithmetic/integer.ts'
import type { Curve, CurvePoint, Jacobian } from './curve.ts'
import { signedDigits } from './multiples.ts'

/** Parts of a factor. Their sums share the doublings, of which a quarter is left. */
const PARTS = 4

/** A point whose multiples are needed several times. */
export interface PreparedPoint<T> {
  /** Bits of a part. */
  readonly bits: number
  readonly width: number
  /** For each part its power of 2 times 1, 3, 5 … times the point. */
  readonly odd: readonly (readonly CurvePoint<T>[])[]
}

/** For factors below `order`. Digits of `width` bits need 2^(width - 2) multiples. */
export function preparePoint<T>(
  curve: Curve<T>,
  point: CurvePoint<T>,
  { order, width }: { readonly order: bigint; readonly width: number },
): PreparedPoint<T> | undefined {
  if (point === undefined) return undefined
  const bits = Math.ceil(bitLength(order) / PARTS)
  const count = 2 ** (width - 2)
  const multiples: Jacobian<T>[] = []
  let base: Jacobian<T> = { ...point, z: curve.field.one }
  for (let part = 0; part < PARTS; part++) {
    if (part > 0) base = doubled(curve, base, bits)
    const twice = curve.double(base)
    let last = base
    multiples.push(last)
    for (let i = 1; i < count; i++) {
      last = curve.add(last, twice)
      multiples.push(last)
    }
  }
  const affine = curve.allAffine(multiples)
  const odd = Array.from({ length: PARTS }, (_, i) => affine.slice(count * i, count * (i + 1)))
  return { bits, width, odd }
}

function doubled<T>(curve: Curve<T>, point: Jacobian<T>, times: number): Jacobian<T> {
  let last = point
  for (let i = 0; i < times; i++) last = curve.double(last)
  return last
}

/** The sum of multiples, with factors from 0 to the order. */
export function sumOfPrepared<T>(
  curve: Curve<T>,
  ...terms: readonly (readonly [point: PreparedPoint<T> | undefined, factor: bigint])[]
): CurvePoint<T> {
  const parts = terms.flatMap(([prepared, factor]) => {
    if (prepared === undefined) return []
    const { bits, width, odd } = prepared
    return odd.map((multiples, part) => {
      const digits = signedDigits(BigInt.asUintN(bits, factor >> BigInt(bits * part)), width)
      return { multiples, digits }
    })
  })
  let sum = curve.infinity
  for (let at = Math.max(0, ...parts.map(({ digits }) => digits.length)) - 1; at >= 0; at--) {
    sum = curve.double(sum)
    for (const { multiples, digits } of parts) {
      const digit = digits[at] ?? 0
      const point = digit === 0 ? undefined : multiples[Math.abs(digit) >> 1]
      if (point !== undefined) sum = curve.addAffine(sum, point, digit < 0)
    }
  }
  return curve.allAffine([sum])[0]
}
