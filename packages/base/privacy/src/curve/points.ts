/**
 * Points and scalars of secp256k1 in the encodings of proofs (protocol/privacy §5).
 * @module
 */
import { bigIntToBytes, bytesToBigInt, equalBytes, type RandomSource } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { invertCt } from '@noble/curves/abstract/modular.js'
import type { WeierstrassPoint } from '@noble/curves/abstract/weierstrass.js'
import { secp256k1, secp256k1_hasher } from '@noble/curves/secp256k1.js'
import { nativePoints } from '#native-points'
import { randomInteger } from '../arithmetic/integer.ts'

const { Point } = secp256k1
export type CurvePoint = WeierstrassPoint<bigint>

export const ORDER: bigint = Point.Fn.ORDER
export const BASE: CurvePoint = Point.BASE
export const ZERO: CurvePoint = Point.ZERO

export const SCALAR_BYTES = 32
/** A compressed point. Infinity is 33 zeros. */
export const POINT_BYTES = 33
export const INFINITY: Uint8Array = new Uint8Array(POINT_BYTES)

let loaded: { readonly points: ReturnType<typeof nativePoints> } | undefined

/** libsecp256k1 where the platform has it. Elsewhere @noble/curves computes the same. */
function native(): ReturnType<typeof nativePoints> {
  loaded ??= { points: nativePoints() }
  return loaded.points
}

export function pointBytes(point: CurvePoint): Uint8Array {
  return point.is0() ? new Uint8Array(POINT_BYTES) : point.toBytes()
}

/** `undefined` for bytes that are no point. Infinity is a point. */
export function readPoint(bytes: Uint8Array): CurvePoint | undefined {
  bytes = bytesArgument(bytes, 'bytes')
  if (bytes.length !== POINT_BYTES) return undefined
  if (equalBytes(bytes, INFINITY)) return ZERO
  try {
    return Point.fromBytes(native()?.decompress(bytes) ?? bytes)
  } catch {
    return undefined
  }
}

/** For secrets: takes the same steps for all factors except 0. */
export function times(point: CurvePoint, factor: bigint): CurvePoint {
  const reduced = modulo(factor)
  if (reduced === 0n || point.is0()) return ZERO
  const product = native()?.multiply(point.toBytes(false), scalarBytes(reduced))
  return product === undefined ? point.multiply(reduced) : Point.fromBytes(product)
}

export function hashToPoint(text: Uint8Array, domain: string): CurvePoint {
  return Point.fromAffine(secp256k1_hasher.hashToCurve(text, { DST: domain }).toAffine())
}

export function modulo(value: bigint): bigint {
  const rest = value % ORDER
  return rest < 0n ? rest + ORDER : rest
}

/** Not for zero, and not for secrets: the steps depend on the value. */
export function invert(value: bigint): bigint {
  return Point.Fn.inv(modulo(value))
}

/** Not for zero. Takes the same steps for all values. */
export function invertSecret(value: bigint): bigint {
  return invertCt(value, ORDER)
}

export function invertAll(values: readonly bigint[]): readonly bigint[] {
  return Point.Fn.invertBatch([...values])
}

/** For a scalar below the order. */
export function scalarBytes(value: bigint): Uint8Array {
  return bigIntToBytes(value, SCALAR_BYTES)
}

export function scalarAt(bytes: Uint8Array, at: number): bigint {
  return bytesToBigInt(bytes, at, at + SCALAR_BYTES)
}

/** Never zero. */
export function randomScalar(random: RandomSource): bigint {
  return randomInteger(random, ORDER - 1n) + 1n
}

/** Never zero, and uniform except for a difference of 2^-64. They take one draw, because a draw can be a system call. */
export function randomScalars(random: RandomSource, count: number): readonly bigint[] {
  const size = SCALAR_BYTES + 8
  const bytes = random.bytes(size * count)
  return Array.from(
    { length: count },
    (_, i) => 1n + (bytesToBigInt(bytes, size * i, size * (i + 1)) % (ORDER - 1n)),
  )
}
