/**
 * Multiples of one point of SM2, from a table of @noble/curves, which blinds the secret number.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import { Field, type IField } from '@noble/curves/abstract/modular.js'
import { weierstrass } from '@noble/curves/abstract/weierstrass.js'
import { CURVE } from './sm2-curve.ts'

/** With wider windows, reading each entry of a window costs as much as the saved additions. */
const WINDOW_BITS = 10

/** The coordinates of points are always reduced, so sums and products with a = -3 need no division. */
function fieldOfPoints(): IField<bigint> {
  const { p, a } = CURVE
  const add = (x: bigint, y: bigint) => {
    const sum = x + y
    return sum >= p ? sum - p : sum
  }
  const sub = (x: bigint, y: bigint) => (x >= y ? x - y : x - y + p)
  const mul = (x: bigint, y: bigint) => (x === a ? sub(0n, add(add(y, y), y)) : (x * y) % p)
  return Object.create(Field(p), Object.getOwnPropertyDescriptors({ add, sub, mul }))
}

/** Takes X || Y of a valid point, and returns a function that gives X || Y of its product with a valid secret number. */
export function multiplesOf(publicKey: Uint8Array): (secretKey: Uint8Array) => Uint8Array {
  const point = weierstrass(CURVE, { Fp: fieldOfPoints() })
    .fromBytes(Uint8Array.of(4, ...publicKey))
    .precompute(WINDOW_BITS, false)
  return (secretKey) => point.multiply(bytesToBigInt(secretKey)).toBytes(false).slice(1)
}
