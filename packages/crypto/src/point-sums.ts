/**
 * Sums of multiples of many points of secp256k1, which zero-knowledge proofs consist of. The time depends on the factors:
 * never pass secrets that are used more than once.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { sizeError } from './arguments.ts'

/** Number of points that an engine can hold at once. */
export const POINT_SLOTS = 320
/** Size of a compressed point. Infinity is 33 zeros. */
export const POINT_BYTES = 33
/** Length of each scalar in a list of factors, big-endian. */
export const FACTOR_BYTES = 32

/** Holds points in slots, so that they are read once for many sums. */
export interface PointSums {
  readonly engine: string
  /** Reads points of 33 bytes into the slots from `slot` on. `false` if one is not on the curve. */
  read(slot: number, points: Uint8Array): boolean
  /**
   * The sum of the points from `slot` on, each times its factor of 32 bytes. `undefined` if a factor is not below the
   * order of the group.
   */
  sum(slot: number, factors: Uint8Array): Uint8Array | undefined
}

const { Point } = secp256k1
type CurvePoint = InstanceType<typeof Point>

/** Sums of points in portable code, without WebAssembly. */
export function portablePointSums(): PointSums {
  const slots: CurvePoint[] = Array.from({ length: POINT_SLOTS }, () => Point.ZERO)
  return {
    engine: '@noble/curves',
    read(slot, points) {
      points = bytesArgument(points, 'points')
      assertRoom(slot, points.length / POINT_BYTES)
      for (let i = 0; i < points.length / POINT_BYTES; i++) {
        const point = pointOf(points.subarray(POINT_BYTES * i, POINT_BYTES * (i + 1)))
        if (point === undefined) return false
        slots[slot + i] = point
      }
      return true
    },
    sum(slot, factors) {
      factors = bytesArgument(factors, 'factors')
      const count = factors.length / FACTOR_BYTES
      assertRoom(slot, count)
      let sum = Point.ZERO
      for (let i = 0; i < count; i++) {
        const factor = bytesToBigInt(factors, FACTOR_BYTES * i, FACTOR_BYTES * (i + 1))
        if (factor >= Point.Fn.ORDER) return undefined
        const point = slots[slot + i]
        if (factor !== 0n && point !== undefined) sum = sum.add(point.multiplyUnsafe(factor))
      }
      return sum.is0() ? new Uint8Array(POINT_BYTES) : sum.toBytes()
    },
  }
}

function pointOf(bytes: Uint8Array): CurvePoint | undefined {
  if (bytes.every((byte) => byte === 0)) return Point.ZERO
  try {
    return Point.fromBytes(bytes)
  } catch {
    return undefined
  }
}

/** Throws `RangeError` unless `count` points fit into the slots from `slot` on. That is a mistake of the calling program. */
export function assertRoom(slot: number, count: number): void {
  if (Number.isInteger(count) && Number.isInteger(slot) && slot >= 0 && slot + count <= POINT_SLOTS)
    return
  throw sizeError(`${count} points`, `from slot ${slot} on do not fit ${POINT_SLOTS} slots`)
}
