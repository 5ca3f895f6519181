/**
 * Verifies a transfer with one sum of 303 points, which is infinite for a valid proof only (protocol/hidden-transfers §5).
 * @module
 */
import { concatBytes, equalBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { PointSums } from '@bcos-ts/crypto/point-sums'
import { AT, pointsOf, STATEMENT_POINTS } from '@bcos-ts/protocol/internal/hidden'
import { INFINITY, invertAll, modulo, ORDER, scalarAt } from '../curve/points.ts'
import { Transcript } from '../curve/transcript.ts'
import { RANGE_BITS, SLOT, sumOf } from './generators.ts'
import { deltaOf, noFactors, powersOf, timesEach } from './range-challenges.ts'
import {
  addStatement,
  partsOf,
  PROOF_BYTES,
  type ProofParts,
  STATEMENT_BYTES,
  TRANSFER_TRANSCRIPT,
} from './statement.ts'

const LIMB = 2n ** 32n
/** The two highest bits of a generator's index select one of the four numbers, and the other five a bit of that number. */
const LIMB_INDEX_BITS = 2
const BIT_VALUES = [65_536n, 256n, 16n, 4n, 2n]

/** Positions of the proof's points behind those of the statement. */
const OF_PROOF = {
  commitments: STATEMENT_POINTS,
  vectors: STATEMENT_POINTS + 11,
  polynomial: STATEMENT_POINTS + 13,
  rounds: STATEMENT_POINTS + 15,
} as const

interface Challenges {
  readonly c: bigint
  readonly y: bigint
  readonly z: bigint
  readonly x: bigint
  readonly w: bigint
  readonly u: readonly bigint[]
  readonly d: bigint
}

/** The number of points in the statement and the proof of a transfer. */
export const PROVEN_POINTS: number = STATEMENT_POINTS + 29

/** A transfer whose lengths, scalars and challenges are in order. Its points have not been read yet. */
export interface Equation {
  /** The {@link PROVEN_POINTS}. */
  readonly points: Uint8Array
  readonly parts: ProofParts
  readonly challenges: Challenges
}

/** `sums` holds the generators. Never throws because of the content of the bytes. */
export function isValidTransfer(sums: PointSums, claim: TransferClaim): boolean {
  const equation = equationOf(claim)
  if (equation === undefined || !sums.read(SLOT.free, equation.points)) return false
  const ofGenerators = noFactors(SLOT.free)
  const ofProof = weigh([{ ...equation, weight: 1n }], ofGenerators)
  return equalBytes(sumOf(sums, 0, [...ofGenerators.map(modulo), ...ofProof]), INFINITY)
}

/** Returns `undefined` for a transfer that is invalid whatever its points are. */
export function equationOf({ context, statement, proof }: TransferClaim): Equation | undefined {
  context = bytesArgument(context, 'context')
  statement = bytesArgument(statement, 'statement')
  proof = bytesArgument(proof, 'proof')
  if (statement.length !== STATEMENT_BYTES || proof.length !== PROOF_BYTES) return undefined
  for (const key of [AT.sender, AT.receiver, AT.auditor]) {
    if (pointsOf(statement, key).every((byte) => byte === 0)) return undefined
  }
  const parts = partsOf(proof)
  const scalars = [...parts.responses, ...parts.scalars, ...parts.end]
  if (scalars.some((bytes) => scalarAt(bytes, 0) >= ORDER)) return undefined
  const challenges = challengesOf(context, statement, parts)
  if (Object.values(challenges).flat().includes(0n)) return undefined
  const { commitments, vectors, polynomial, rounds } = parts
  const points = concatBytes(statement, ...commitments, ...vectors, ...polynomial, ...rounds)
  return { points, parts, challenges }
}

/**
 * Multiplies the sum of each transfer by its weight. It adds the factors of the generators to `ofGenerators`, without
 * reducing them, and returns those of the transfers' own points.
 */
export function weigh(
  equations: readonly (Equation & { readonly weight: bigint })[],
  ofGenerators: bigint[],
): readonly bigint[] {
  const inverses = invertAll(equations.flatMap(({ challenges: { y, u } }) => [y, ...u]))
  const each = inverses.length / equations.length
  return equations.flatMap(({ parts, challenges, weight }, i) => {
    const factors = new Factors(weight, ofGenerators)
    addVectors(factors, parts, challenges, inverses.slice(each * i, each * (i + 1)))
    addPolynomial(factors, parts, challenges)
    addRelations(factors, parts, challenges)
    return factors.ofProof()
  })
}

/** A transfer that someone claims to be valid. */
export interface TransferClaim {
  /** What the proof belongs to, such as the accounts and a counter. It is valid for equal bytes only. */
  readonly context: Uint8Array
  readonly statement: Uint8Array
  readonly proof: Uint8Array
}

function challengesOf(context: Uint8Array, statement: Uint8Array, parts: ProofParts): Challenges {
  const transcript = new Transcript(TRANSFER_TRANSCRIPT)
  addStatement(transcript, context, statement)
  const c = transcript.add('W', ...parts.commitments).challenge('c')
  transcript.add('responses', ...parts.responses)
  const [a, s] = both(parts.vectors)
  const y = transcript.add('A', a).add('S', s).challenge('y')
  const z = transcript.challenge('z')
  const [t1, t2] = both(parts.polynomial)
  const x = transcript.add('T1', t1).add('T2', t2).challenge('x')
  const w = transcript.add('scalars', ...parts.scalars).challenge('w')
  const u: bigint[] = []
  for (let i = 0; i < parts.rounds.length; i += 2) {
    const [left, right] = both(parts.rounds.slice(i, i + 2))
    u.push(transcript.add('L', left).add('R', right).challenge('u'))
  }
  const d = transcript.add('end', ...parts.end).challenge('d')
  return { c, y, z, x, w, u, d }
}

function both([first, second]: readonly Uint8Array[]): readonly [Uint8Array, Uint8Array] {
  if (first === undefined || second === undefined) throw new RangeError('a proof has pairs here')
  return [first, second]
}

/** Factors of all points, times a weight. Those of equal meaning are added up. */
class Factors {
  readonly weight: bigint
  readonly #ofGenerators: bigint[]
  readonly #ofProof = noFactors(PROVEN_POINTS)

  constructor(weight: bigint, ofGenerators: bigint[]) {
    this.weight = weight
    this.#ofGenerators = ofGenerators
  }

  /** A fixed point. */
  add(slot: number, factor: bigint): void {
    this.addWeighted(slot, factor * this.weight)
  }

  /** A fixed point whose factor contains the weight already. */
  addWeighted(slot: number, factor: bigint): void {
    this.#ofGenerators[slot] = at(this.#ofGenerators, slot) + factor
  }

  /** A point of the statement or the proof. */
  addProven(index: number, factor: bigint): void {
    this.#ofProof[index] = at(this.#ofProof, index) + factor
  }

  ofProof(): readonly bigint[] {
    return this.#ofProof.map((factor) => modulo(factor * this.weight))
  }
}

function scalarsOf(bytes: readonly Uint8Array[]): readonly bigint[] {
  return bytes.map((one) => scalarAt(one, 0))
}

/** The vectors and their inner product, whose points are not weighted. */
function addVectors(
  factors: Factors,
  parts: ProofParts,
  { z, x, w, u }: Challenges,
  [yInverse = 0n, ...uInverse]: readonly bigint[],
): void {
  const [product = 0n, , opening = 0n] = scalarsOf(parts.scalars)
  const [a = 0n, b = 0n] = scalarsOf(parts.end)
  // The fold of generator i is the product of u for the set bits of i, highest first, and of 1/u for the others. Its left
  // factor is -z - a·fold, and its right factor z + (bit weight - b / fold) / y^i. Each term is a product over the bits of i.
  const { weight } = factors
  const [up, down] = [squaresOf(u), squaresOf(uInverse)]
  const ofY = doublingPowersOf(yInverse, u.length)
  const ofBit = [...doublingPowersOf(z, LIMB_INDEX_BITS), ...BIT_VALUES]
  const left = productsOverBits([weight, a, ...uInverse], up)
  const right = productsOverBits([weight, b, ...u], timesEach(down, ofY))
  const bitWeights = productsOverBits([weight, z, z], timesEach(ofBit, ofY))
  const shift = (weight * z) % ORDER
  for (let i = 0; i < RANGE_BITS; i++) {
    factors.addWeighted(SLOT.left + i, -shift - at(left, i))
    factors.addWeighted(SLOT.right + i, shift + at(bitWeights, i) - at(right, i))
  }
  factors.addProven(OF_PROOF.vectors, 1n)
  factors.addProven(OF_PROOF.vectors + 1, x)
  for (const [i, square] of up.entries()) {
    factors.addProven(OF_PROOF.rounds + 2 * i, square)
    factors.addProven(OF_PROOF.rounds + 2 * i + 1, at(down, i))
  }
  factors.add(SLOT.product, w * modulo(product - a * b))
  factors.add(SLOT.base, -opening)
}

/** The polynomial, whose constant term shows the range of the four numbers, weighted with d. */
function addPolynomial(factors: Factors, parts: ProofParts, challenges: Challenges): void {
  const { y, z, x, u, d } = challenges
  const [product = 0n, blinding = 0n] = scalarsOf(parts.scalars)
  factors.add(SLOT.base, -d * blinding)
  // 1 + y + … + y^127 is (1 + y)(1 + y²)…(1 + y^64).
  const ofY = productOf(doublingPowersOf(y, u.length).map((power) => power + 1n))
  factors.add(SLOT.value, d * (deltaOf(z, ofY) - product))
  const ofZ = powersOf(z, 6)
  for (const i of [0, 1]) {
    factors.addProven(AT.amount + i, d * at(ofZ, 2 + i))
    factors.addProven(AT.rest + i, d * at(ofZ, 4 + i))
  }
  factors.addProven(OF_PROOF.polynomial, d * x)
  factors.addProven(OF_PROOF.polynomial + 1, d * ((x * x) % ORDER))
}

function at(values: readonly bigint[], index: number): bigint {
  return values[index] ?? 0n
}

function productOf(values: readonly bigint[]): bigint {
  return values.reduce((product, value) => (product * value) % ORDER)
}

function squaresOf(values: readonly bigint[]): readonly bigint[] {
  return timesEach(values, values)
}

/** …, base⁴, base², base: what each bit of an exponent contributes to a power, highest first. */
function doublingPowersOf(base: bigint, count: number): readonly bigint[] {
  const powers = [base]
  while (powers.length < count) powers.unshift(at(powers, 0) ** 2n % ORDER)
  return powers
}

/**
 * For each index the product of all `common` values, and of the values of its set bits, highest first. Reducing costs more
 * than multiplying, so each is the unreduced product of one part for the high bits and one for the low ones.
 */
function productsOverBits(common: readonly bigint[], ofBits: readonly bigint[]): readonly bigint[] {
  const half = ofBits.length >> 1
  const lows = reducedProducts([1n], ofBits.slice(half))
  const products: bigint[] = []
  for (const high of reducedProducts(common, ofBits.slice(0, half))) {
    for (const low of lows) products.push(high * low)
  }
  return products
}

function reducedProducts(common: readonly bigint[], ofBits: readonly bigint[]): readonly bigint[] {
  const products = [productOf(common)]
  for (let bit = ofBits.length - 1; bit >= 0; bit--) {
    const [value, count] = [at(ofBits, bit), products.length]
    for (let i = 0; i < count; i++) products.push((at(products, i) * value) % ORDER)
  }
  return products
}

/** The eleven relations between the secrets and the statement, weighted with d², d³, … */
function addRelations(factors: Factors, parts: ProofParts, { c, d }: Challenges): void {
  const [key = 0n, ...others] = scalarsOf(parts.responses)
  const [blinding0 = 0n, blinding1 = 0n, low = 0n, high = 0n, rest = 0n, restBlinding = 0n] = others
  const weights = powersOf(d, 13).slice(2)
  for (const [i, weight] of weights.entries()) factors.addProven(OF_PROOF.commitments + i, -weight)
  const weight = (relation: number): bigint => weights[relation - 1] ?? 0n

  factors.addProven(AT.sender, weight(1) * key)
  factors.add(SLOT.base, -weight(1) * c)
  for (const [i, [blinding, value]] of [
    [blinding0, low] as const,
    [blinding1, high] as const,
  ].entries()) {
    factors.add(SLOT.base, weight(2 + i) * blinding)
    factors.add(SLOT.value, weight(2 + i) * value)
    factors.addProven(AT.amount + i, -weight(2 + i) * c)
    factors.addProven(AT.sender, weight(4 + i) * blinding)
    factors.addProven(AT.senderHandle + i, -weight(4 + i) * c)
    factors.addProven(AT.receiver, weight(6 + i) * blinding)
    factors.addProven(AT.receiverHandle + i, -weight(6 + i) * c)
    factors.addProven(AT.auditor, weight(8 + i) * blinding)
    factors.addProven(AT.auditorHandle + i, -weight(8 + i) * c)
  }
  factors.add(SLOT.base, weight(10) * restBlinding)
  factors.add(SLOT.value, (weight(10) + weight(11)) * rest)
  const ofKey = (weight(11) * key) % ORDER
  const ofTarget = (weight(11) * c) % ORDER
  factors.addProven(AT.balanceHandle, ofKey)
  factors.addProven(AT.balance, -ofTarget)
  for (const [i, limb] of [1n, LIMB].entries()) {
    factors.addProven(AT.rest + i, -weight(10) * c * limb)
    factors.addProven(AT.senderHandle + i, -ofKey * limb)
    factors.addProven(AT.amount + i, ofTarget * limb)
  }
}
