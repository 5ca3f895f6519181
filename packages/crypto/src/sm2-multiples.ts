/**
 * Multiples of one point of SM2, from a table of @noble/curves, which blinds the secret number.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import { Sm2Point } from './sm2-curve.ts'

/** The window width of the table of multiples. With wider windows, reading each entry of a window costs as much as the saved additions. */
const WINDOW_BITS = 10

/** Takes X || Y of a valid point, and returns a function that gives X || Y of its product with a valid secret number. */
export function multiplesOf(publicKey: Uint8Array): (secretKey: Uint8Array) => Uint8Array {
  const point = Sm2Point.fromBytes(Uint8Array.of(4, ...publicKey)).precompute(WINDOW_BITS, false)
  return (secretKey) => point.multiply(bytesToBigInt(secretKey)).toBytes(false).slice(1)
}
