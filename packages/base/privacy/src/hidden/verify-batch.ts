/**
 * Verifies many transfers with one sum (protocol/hidden-transfers §5). The sum of each is multiplied by a random weight, so
 * the 259 generators are multiplied once for all. The group has prime order, so a batch with an invalid transfer passes
 * for at most one of the 2^128 weights of that transfer.
 * @module
 */
import {
  type ByteText,
  bytesToBigInt,
  bytesToText,
  concatBytes,
  equalBytes,
  systemRandom,
  textToBytes,
} from '@bcos-ts/common'
import { POINT_SLOTS, type PointSums } from '@bcos-ts/crypto/internal/point-sums'
import { INFINITY, modulo, POINT_BYTES } from '../curve/points.ts'
import { SLOT, sumOf } from './generators.ts'
import { noFactors } from './range-challenges.ts'
import { equationOf, PROVEN_POINTS, type TransferClaim, weigh } from './verify.ts'

const WEIGHT_BYTES = 16

/** The engines of a batch. */
export interface BatchSums {
  /** It holds the generators. */
  readonly generators: PointSums
  /** All its slots are free. */
  readonly proofs: PointSums
}

/** Whether all transfers are valid. It does not tell which are not. */
export function areValidTransfers(
  { generators, proofs }: BatchSums,
  claims: readonly TransferClaim[],
): boolean {
  const ofGenerators = noFactors(SLOT.free)
  // The points of a few proofs fill an engine. Its first slot carries the sum of all earlier ones.
  const together = Math.floor((POINT_SLOTS - 1) / PROVEN_POINTS)
  let sum = INFINITY
  for (let first = 0; first < claims.length; first += together) {
    const equations = claims.slice(first, first + together).map(equationOf)
    if (!equations.every((one) => one !== undefined)) return false
    const weighted = equations.map((one) => ({ ...one, weight: randomWeight() }))
    const { points, factors } = withoutRepeats(
      concatBytes(sum, ...equations.map((one) => one.points)),
      [1n, ...weigh(weighted, ofGenerators)],
    )
    if (!proofs.read(0, points)) return false
    sum = sumOf(proofs, 0, factors)
  }
  if (!generators.read(SLOT.free, sum)) return false
  return equalBytes(sumOf(generators, 0, [...ofGenerators.map(modulo), 1n]), INFINITY)
}

/** Adds up the factors of equal points, such as the key of an auditor. An engine that meets equal points starts again. */
function withoutRepeats(
  points: Uint8Array,
  factors: readonly bigint[],
): { readonly points: Uint8Array; readonly factors: readonly bigint[] } {
  const text = bytesToText(points)
  const sums = new Map<ByteText, bigint>()
  for (const [i, factor] of factors.entries()) {
    const point = text.slice(POINT_BYTES * i, POINT_BYTES * (i + 1))
    const earlier = sums.get(point)
    sums.set(point, earlier === undefined ? factor : modulo(earlier + factor))
  }
  return { points: textToBytes([...sums.keys()].join('')), factors: [...sums.values()] }
}

/** A weight is drawn after its proof is fixed, is used once, and is never zero. */
function randomWeight(): bigint {
  return bytesToBigInt(systemRandom.bytes(WEIGHT_BYTES)) + 1n
}
