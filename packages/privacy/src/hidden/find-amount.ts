import { normalizeZ } from '@noble/curves/abstract/curve.js'
import { secp256k1 } from '@noble/curves/secp256k1.js'
import { type CurvePoint, times, ZERO } from '../curve/points.ts'
import { VALUE } from './generators.ts'

/** Points that share an inversion. */
const CHUNK = 256
/** The high half of most amounts is 0. */
const FIRST_CHUNK = 8
/** Enough of a coordinate to tell the multiples apart. */
const X_MASK = 2n ** 48n - 1n

/** Multiples of the value point by their coordinates, from 1 to `size`. */
interface Multiples {
  readonly size: number
  readonly bySum: ReadonlyMap<number, number>
}

let few: Multiples | undefined
let many: Multiples | undefined

/** Below this number, a small table is enough. */
const USUAL = 2 ** 22

/**
 * The number below `limit` whose multiple of the value point this is, by baby and giant steps. Takes some milliseconds for
 * usual amounts, and up to a second for 2^32 numbers.
 */
export function findAmount(point: CurvePoint, limit: number): number | undefined {
  few ??= multiplesTo(2 ** 11)
  const usual = search(point, few, Math.min(limit, USUAL))
  if (usual !== undefined || limit <= USUAL) return usual
  many ??= multiplesTo(2 ** 16)
  return search(point, many, limit)
}

/** A step covers the numbers on both sides of a multiple of its size. */
function search(point: CurvePoint, { size, bySum }: Multiples, limit: number): number | undefined {
  const step = 2 * size + 1
  const back = times(VALUE, BigInt(step)).negate()
  let next = point
  for (
    let from = 0, count = FIRST_CHUNK;
    from < limit + size;
    from += count * step, count = CHUNK
  ) {
    const chunk: CurvePoint[] = []
    while (chunk.length < count) {
      chunk.push(next)
      next = next.add(back)
    }
    for (const [i, one] of affine(chunk).entries()) {
      const centre = from + i * step
      const distance = one.is0() ? 0 : bySum.get(shortX(one))
      if (distance === undefined) continue
      const found = [centre + distance, centre - distance].find(
        (amount) => amount >= 0 && amount < limit && times(VALUE, BigInt(amount)).equals(point),
      )
      if (found !== undefined) return found
    }
  }
  return undefined
}

function multiplesTo(size: number): Multiples {
  const bySum = new Map<number, number>()
  let last = ZERO
  for (let from = 1; from <= size; from += CHUNK) {
    const chunk: CurvePoint[] = []
    while (chunk.length < CHUNK) {
      last = last.add(VALUE)
      chunk.push(last)
    }
    for (const [i, point] of affine(chunk).entries()) bySum.set(shortX(point), from + i)
  }
  return { size, bySum }
}

function affine(points: CurvePoint[]): readonly CurvePoint[] {
  return normalizeZ(secp256k1.Point, points)
}

function shortX(point: CurvePoint): number {
  return Number(point.x & X_MASK)
}
