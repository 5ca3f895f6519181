import { bigIntToBytes, concatBytes, toHex } from '@bcos-ts/common'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nativeEcdsa } from '../src/node/native-ecdsa.ts'
import { nativePoints, x64PointSums } from '../src/node/native-points.ts'
import { loadAddon } from '../src/node/x64-ecdsa.ts'
import { POINT_SLOTS, type PointSums, portablePointSums } from '../src/point-sums.ts'
import { wasmPointSums } from '../src/wasm/point-sums.ts'
import { WITHOUT_ADX } from './processor.ts'
import { describeWide } from './wide-builds.ts'

const { Point } = secp256k1
const ORDER = Point.Fn.ORDER
const word = (value: bigint): Uint8Array => bigIntToBytes(value, 32)
const INFINITY = new Uint8Array(33)
const pointOf = (k: bigint): Uint8Array => (k === 0n ? INFINITY : Point.BASE.multiply(k).toBytes())

function withoutLanes(): PointSums {
  const addon = loadAddon()!
  return x64PointSums(Object.create(addon, { sumPointsWide: { value: undefined } }))!
}

const engines = [portablePointSums(), wasmPointSums()!, ...(WITHOUT_ADX ? [] : [withoutLanes()])]

/** Digits that carry, and numbers beside the ends of the range. */
const EXTREME = [1n, 2n, 3n, 128n, 2n ** 128n, 2n ** 255n, 2n ** 255n - 1n, ORDER / 2n]
  .concat(['7f', '80', '81'].map((byte) => BigInt(`0x${byte.repeat(32)}`)))
  .flatMap((one) => [one, ORDER - one])

it.skipIf(nativeEcdsa() === undefined)(
  'multiplies secrets with libsecp256k1 as with @noble/curves',
  () => {
    const native = nativePoints()!
    const point = Point.BASE.multiply(7n)
    expect(native.decompress(point.toBytes())).toEqual(point.toBytes(false))
    expect(() => native.decompress(concatBytes(Uint8Array.of(2), word(5n)))).toThrow('parsed')
    for (const secret of EXTREME) {
      const expected = point.multiply(secret).toBytes(false)
      expect(native.multiply(point.toBytes(false), word(secret))).toEqual(expected)
    }
  },
)

/** Points that are used often get tables. */
function testTables(open: () => PointSums): void {
  it('stays right for points that are used often, or replaced', async () => {
    const sums = open()
    const scalar = fc.oneof(
      fc.constantFrom(0n, ...EXTREME),
      fc.bigInt({ min: 0n, max: ORDER - 1n }),
    )
    const lists = await fc.sample(fc.array(scalar, { minLength: 40, maxLength: 40 }), {
      numRuns: 60,
      seed: 1,
    })
    const numbers = lists.pop()!
    sums.read(0, concatBytes(...numbers.map(pointOf)))
    for (const [round, factors] of lists.entries()) {
      const expected = factors.reduce((sum, factor, i) => sum + factor * numbers[i]!, 0n) % ORDER
      expect(sums.sum(0, concatBytes(...factors.map(word)))).toEqual(pointOf(expected))
      numbers[round % 40] = factors[0]!
      sums.read(round % 40, pointOf(factors[0]!))
    }
  })

  it('adds many equal and opposite points that are used often', async () => {
    const sums = open()
    const numbers = Array.from(
      { length: POINT_SLOTS },
      (_, i) => [1n, ORDER - 1n, 2n, 256n, 3n][i % 5]!,
    )
    sums.read(0, concatBytes(...numbers.map(pointOf)))
    const factor = fc.constantFrom(0n, ...EXTREME)
    const lists = await fc.sample(fc.array(factor, { minLength: 1, maxLength: 7 }), {
      numRuns: 60,
      seed: 1,
    })
    for (const list of lists) {
      const factors = numbers.map((_, i) => list[i % list.length]!)
      const expected = factors.reduce((sum, one, i) => sum + one * numbers[i]!, 0n) % ORDER
      expect(sums.sum(0, concatBytes(...factors.map(word)))).toEqual(pointOf(expected))
    }
  })
}

describe.each(engines.slice(1))('$engine', (sums) => {
  testTables(() => sums)
})
describeWide('sums in eight lanes', (addon) => testTables(() => x64PointSums(addon())!))

describe.each(engines)('sums of points by $engine', (sums) => {
  it('are those of the multiples, with equal, opposite and infinite points', async () => {
    const some = fc.constantFrom(0n, 1n, 2n, 3n, ORDER - 1n, ORDER - 2n)
    const scalar = fc.oneof(some, fc.bigInt({ min: 0n, max: ORDER - 1n }))
    const terms = fc.array(fc.tuple(scalar, scalar), { minLength: 1, maxLength: 6 })
    const property = fc.property(terms, fc.nat(POINT_SLOTS - 6), (all, slot) => {
      expect(sums.read(slot, concatBytes(...all.map(([k]) => pointOf(k))))).toBe(true)
      const sum = sums.sum(slot, concatBytes(...all.map(([, factor]) => word(factor))))
      const expected = all.reduce((total, [k, factor]) => total + k * factor, 0n) % ORDER
      expect(toHex(sum ?? INFINITY)).toBe(toHex(pointOf(expected)))
    })
    await fc.assert(property, { numRuns: 100, seed: 1 })
  })

  it('use every slot', () => {
    const numbers = Array.from({ length: POINT_SLOTS }, (_, i) => BigInt(i + 1))
    sums.read(0, concatBytes(...numbers.map(pointOf)))
    const factors = numbers.map((n) => ORDER - n * n)
    const expected = numbers.reduce((sum, n) => sum + n * n * n, 0n)
    const sum = sums.sum(0, concatBytes(...factors.map(word)))
    expect(sum).toEqual(pointOf(ORDER - expected))
  })

  it('refuse points outside the curve and factors from the order on', () => {
    const wrong = [concatBytes(Uint8Array.of(2), word(5n)), new Uint8Array(33).fill(255)]
    const unreduced = concatBytes(Uint8Array.of(2), word(Point.Fp.ORDER + 1n))
    const marked = concatBytes(Uint8Array.of(4), pointOf(1n).subarray(1))
    wrong.push(concatBytes(Uint8Array.of(0), word(1n)), concatBytes(Uint8Array.of(2), word(0n)))
    for (const one of [...wrong, unreduced, marked]) expect(sums.read(0, one)).toBe(false)
    sums.read(0, pointOf(1n))
    expect(sums.sum(0, word(ORDER))).toBeUndefined()
    expect(() => sums.read(POINT_SLOTS, pointOf(1n))).toThrow(RangeError)
  })
})
