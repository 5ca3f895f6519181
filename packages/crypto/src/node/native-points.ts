/**
 * The native engines for points of secp256k1, which hidden payments use in Node.js.
 * @module
 */
import { concatBytes, equalBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import {
  assertRoom,
  FACTOR_BYTES,
  POINT_BYTES,
  POINT_SLOTS,
  type PointSums,
} from '../point-sums.ts'
import { KNOWN } from './known-answers.ts'
import { loadBindings } from './native-ecdsa.ts'
import { tested } from './self-test.ts'
import { type Addon, loadAddon } from './x64-ecdsa.ts'

const { Point } = secp256k1
const KNOWN_POINT = concatBytes(Uint8Array.of(4), KNOWN.ecdsa.publicKey)

/** Sums in the x64 engine; `undefined` where it does not run. Each result has slots of its own. */
export function x64PointSums(addon: Addon | undefined = loadAddon()): PointSums | undefined {
  if (addon === undefined) return undefined
  const sumPoints = addon.sumPointsWide ?? addon.sumPoints
  const words = addon.slotBytes / 8
  const memory = new BigUint64Array(words * POINT_SLOTS)
  const result = new Uint8Array(POINT_BYTES)
  const slotsFrom = (slot: number, count: number): BigUint64Array => {
    assertRoom(slot, count)
    return memory.subarray(words * slot, words * (slot + count))
  }
  const sums: PointSums = {
    engine: 'x64 (native)',
    read(slot, points) {
      points = bytesArgument(points, 'points')
      return addon.readPoints(slotsFrom(slot, points.length / POINT_BYTES), points)
    },
    sum(slot, factors) {
      factors = bytesArgument(factors, 'factors')
      const slots = slotsFrom(slot, factors.length / FACTOR_BYTES)
      return sumPoints(slots, factors, result) ? result.slice() : undefined
    },
  }
  return tested(sums, () => {
    sums.read(0, Point.BASE.toBytes())
    const sum = sums.sum(0, KNOWN.secretKey)
    sums.read(0, new Uint8Array(POINT_BYTES))
    return sum !== undefined && equalBytes(sum, Point.fromBytes(KNOWN_POINT).toBytes())
  })
}

/** Operations on points of secp256k1 in native code. Both functions return a point of 65 bytes, and throw for invalid input. */
export interface NativePoints {
  decompress(point: Uint8Array): Uint8Array
  /** Multiplies a point by a secret in constant time. The secret has 32 bytes and is not zero. */
  multiply(point: Uint8Array, secret: Uint8Array): Uint8Array
}

/**
 * The hash function for `ecdh`, which returns the whole point instead of a hash. `ecdh` is used to multiply, because it is the only
 * function of libsecp256k1 that does so in constant time.
 */
const hashfn = (x: Uint8Array, y: Uint8Array): Uint8Array => concatBytes(Uint8Array.of(4), x, y)

/** The point operations of libsecp256k1; `undefined` on platforms without its binary. */
export function nativePoints(): NativePoints | undefined {
  const native = loadBindings()
  if (native === undefined) return undefined
  const points: NativePoints = {
    decompress: (point) => native.publicKeyConvert(point, false),
    multiply: (point, secret) => native.ecdh(point, secret, { hashfn }, new Uint8Array(65)),
  }
  return tested(points, () => {
    const base = points.decompress(Point.BASE.toBytes())
    return equalBytes(points.multiply(base, KNOWN.secretKey), KNOWN_POINT)
  })
}
