/**
 * The aggregated range proof of Bulletproofs (Bünz and others, S&P 2018, §4.2) for four numbers of 32 bits.
 * @module
 */
import type { RandomSource } from '@bcos-ts/common'
import type { PointSums } from '@bcos-ts/crypto/point-sums'
import { invert, modulo, ORDER, randomScalar, randomScalars, scalarBytes } from '../curve/points.ts'
import type { Transcript } from '../curve/transcript.ts'
import { RANGE_BITS, SLOT, sumOf } from './generators.ts'
import { bitWeights, noFactors, powersOf, timesEach } from './range-challenges.ts'
import type { ProofParts } from './statement.ts'

type Vector = readonly bigint[]

export interface RangeSecrets {
  readonly transcript: Transcript
  readonly random: RandomSource
  /** Four numbers below 2^32, and the blinding factors of their commitments. */
  readonly values: Vector
  readonly blindings: Vector
}

type RangeParts = Omit<ProofParts, 'commitments' | 'responses'>

export function proveRange(
  sums: PointSums,
  { transcript, random, values, blindings }: RangeSecrets,
): RangeParts {
  const bits = values.flatMap((value) =>
    Array.from({ length: RANGE_BITS / values.length }, (_, bit) => (value >> BigInt(bit)) & 1n),
  )
  const [leftNoise, rightNoise] = [
    randomScalars(random, RANGE_BITS),
    randomScalars(random, RANGE_BITS),
  ]
  const [ofBits, ofNoise] = [randomScalar(random), randomScalar(random)]
  const [tau1, tau2] = [randomScalar(random), randomScalar(random)]
  const commit = (left: Vector, right: Vector, blinding: bigint): Uint8Array =>
    sumOf(sums, SLOT.left, [...left, ...right, 0n, 0n, blinding])
  const opposites = bits.map((bit) => modulo(bit - 1n))
  const A = commit(bits, opposites, ofBits)
  const S = commit(leftNoise, rightNoise, ofNoise)
  const y = transcript.add('A', A).add('S', S).challenge('y')
  const z = transcript.challenge('z')

  const powersOfY = powersOf(y, RANGE_BITS)
  const weights = bitWeights(z)
  const left0 = bits.map((bit) => modulo(bit - z))
  const right0 = bits.map((bit, i) =>
    modulo((powersOfY[i] ?? 0n) * (bit - 1n + z) + (weights[i] ?? 0n)),
  )
  const right1 = timesEach(rightNoise, powersOfY)
  const t1 = modulo(product(left0, right1) + product(leftNoise, right0))
  const t2 = product(leftNoise, right1)
  const T1 = sumOf(sums, SLOT.value, [t1, 0n, tau1])
  const T2 = sumOf(sums, SLOT.value, [t2, 0n, tau2])
  const x = transcript.add('T1', T1).add('T2', T2).challenge('x')

  const left = left0.map((value, i) => (value + (leftNoise[i] ?? 0n) * x) % ORDER)
  const right = right0.map((value, i) => (value + (right1[i] ?? 0n) * x) % ORDER)
  const ofValues = product(blindings, powersOf(z, 6).slice(2))
  const scalars = [
    product(left, right),
    modulo(tau2 * x * x + tau1 * x + ofValues),
    modulo(ofBits + ofNoise * x),
  ].map(scalarBytes)
  const w = transcript.add('scalars', ...scalars).challenge('w')
  const halved = halve(sums, transcript, { left, right, w, inverse: invert(y) })
  return { vectors: [A, S], polynomial: [T1, T2], scalars, ...halved }
}

function product(a: Vector, b: Vector): bigint {
  return a.reduce((sum, value, i) => sum + value * (b[i] ?? 0n), 0n) % ORDER
}

/** The factors of all generators: in each block, its factor times the values in one half, and zeros in the other. */
function inBlocks(blocks: Vector, values: Vector, isHighHalf: boolean): Vector {
  const factors = noFactors(RANGE_BITS)
  for (const [block, factor] of blocks.entries()) {
    const first = values.length * (2 * block + Number(isHighHalf))
    for (const [i, value] of values.entries()) factors[first + i] = (factor * value) % ORDER
  }
  return factors
}

const splitBlocks = (blocks: Vector, ofLow: bigint, ofHigh: bigint): Vector =>
  blocks.flatMap((factor) => [(factor * ofLow) % ORDER, (factor * ofHigh) % ORDER])

interface Vectors {
  readonly left: Vector
  readonly right: Vector
  readonly w: bigint
  /** 1 / y */
  readonly inverse: bigint
}

/**
 * Shows the inner product of two vectors by halving them. The generators stay, and their factors change. They form blocks of the
 * current length, whose generators share a factor. A right generator also has the power of 1 / y for its place in its block.
 */
function halve(
  sums: PointSums,
  transcript: Transcript,
  { w, inverse, ...vectors }: Vectors,
): Pick<ProofParts, 'rounds' | 'end'> {
  let { left, right } = vectors
  let [ofLeft, ofRight]: readonly [Vector, Vector] = [[1n], [1n]]
  const powers = powersOf(inverse, RANGE_BITS)
  const rounds: Uint8Array[] = []
  while (left.length > 1) {
    const half = left.length / 2
    const [leftLow, leftHigh] = [left.slice(0, half), left.slice(half)]
    const [rightLow, rightHigh] = [right.slice(0, half), right.slice(half)]
    const cross = (a: Vector, b: Vector, isOfHigh: boolean): Uint8Array =>
      sumOf(sums, SLOT.left, [
        ...inBlocks(ofLeft, a, isOfHigh),
        ...inBlocks(ofRight, timesEach(b, powers.slice(isOfHigh ? 0 : half)), !isOfHigh),
        0n,
        (product(a, b) * w) % ORDER,
      ])
    const L = cross(leftLow, rightHigh, true)
    const R = cross(leftHigh, rightLow, false)
    const u = transcript.add('L', L).add('R', R).challenge('u')
    const v = invert(u)
    left = leftLow.map((value, i) => (u * value + v * (leftHigh[i] ?? 0n)) % ORDER)
    right = rightLow.map((value, i) => (v * value + u * (rightHigh[i] ?? 0n)) % ORDER)
    ofLeft = splitBlocks(ofLeft, v, u)
    ofRight = splitBlocks(ofRight, u, (v * (powers[half] ?? 0n)) % ORDER)
    rounds.push(L, R)
  }
  return { rounds, end: [...left, ...right].map(scalarBytes) }
}
