/**
 * The hashes of a group signature (protocol/privacy §3).
 * @module
 */
import { type ByteText, bytesToBigInt, textToBytes } from '@bcos-ts/common'
import { keccak256 } from '@bcos-ts/crypto/keccak256'
import { negative } from '../arithmetic/field.ts'
import { bitLength } from '../arithmetic/integer.ts'
import { squareRoot } from '../arithmetic/square-root.ts'
import type { CurvePoint } from '../pairing/curve.ts'
import type { Pairing } from '../pairing/pairing.ts'
import { writePoint } from './elements.ts'

/** Half of all numbers are squares, so that more attempts are needed in tiny fields only. */
const POINT_ATTEMPTS = 128

/** Hashes the digits of T1, T2, T3, R1, R2, R3, R4 and R5, and the message. */
export function challengeOf<T>(
  pairing: Pairing<T, unknown, unknown>,
  elements: readonly string[],
  message: ByteText,
): bigint | undefined {
  const { first, order } = pairing
  const point = pointOf(pairing, textToBytes(message))
  if (point === undefined) return undefined
  return fill(keccak256(textToBytes(elements.join('') + writePoint(first, point))), order) % order
}

/**
 * A point from a hash-like sequence of numbers. `undefined` when no attempt succeeds, or when the sequence repeats
 * itself, with which the original runs for ever.
 */
export function pointOf<T>(
  { first, numbers, cofactor }: Pairing<T, unknown, unknown>,
  bytes: Uint8Array,
): CurvePoint<T> {
  const { modulus } = numbers
  const tried = new Set<bigint>()
  let next = fill(bytes, modulus) % modulus
  while (tried.size < POINT_ATTEMPTS && !tried.has(next)) {
    tried.add(next)
    const x = numbers.of(next)
    const root = squareRoot(numbers, first.rightSide(x))
    if (root !== undefined) {
      const y = numbers.normal(root) % 2n === 0n ? negative(numbers, root) : root
      return first.sum([{ x, y }, cofactor])
    }
    next = (next * next + 1n) % modulus
  }
  return undefined
}

/** A number of the size of `limit`: the bytes, repeated with a counter between them, shifted until they fit. */
function fill(data: Uint8Array, limit: bigint): bigint {
  const bytes = new Uint8Array(Math.ceil(bitLength(limit) / 8))
  let counter = 0
  for (let at = 0; at < bytes.length; at++) {
    const piece = data.subarray(0, bytes.length - at)
    bytes.set(piece, at)
    at += piece.length
    if (at < bytes.length) bytes[at] = counter++
  }
  let value = bytesToBigInt(bytes)
  while (value > limit) value >>= 1n
  return value
}
