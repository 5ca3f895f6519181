/**
 * Elements of pairings as hexadecimal digits (protocol/privacy §3).
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import type { Field } from '../arithmetic/field.ts'
import type { Curve, CurvePoint } from '../pairing/curve.ts'

const HEX = /^[0-9a-fA-F]+$/

/** An element of a field. Text that is too short or not hexadecimal gives `neutral`. */
export function readElement<T>(field: Field<T>, text: ByteText | undefined, neutral: T): T {
  const digits = text?.slice(0, field.digits) ?? ''
  return digits.length === field.digits && HEX.test(digits) ? field.fromHex(digits) : neutral
}

/** A point. Other text and points that are not on the curve give infinity. */
export function readPoint<T>(curve: Curve<T>, text: ByteText = ''): CurvePoint<T> {
  const point = readCoordinates(curve.field, text)
  return point && curve.has(point) ? point : undefined
}

/** x and y, on the curve or not. */
export function readCoordinates<T>(field: Field<T>, text: ByteText = ''): CurvePoint<T> {
  const digits = text.slice(0, 2 * field.digits)
  if (digits.length < 2 * field.digits || !HEX.test(digits)) return undefined
  return {
    x: field.fromHex(digits.slice(0, field.digits)),
    y: field.fromHex(digits.slice(field.digits)),
  }
}

/** Infinity has zeros only. */
export function writePoint<T>({ field }: Curve<T>, point: CurvePoint<T>): string {
  const { x, y } = point ?? { x: field.zero, y: field.zero }
  return field.toHex(x) + field.toHex(y)
}
