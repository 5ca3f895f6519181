/**
 * Verifies a transfer with one sum of 303 points, which is infinite for a valid proof only (protocol/hidden-transfers §5).
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { PointSums } from '@bcos-ts/crypto/point-sums'
import { AT, pointsOf, STATEMENT_POINTS } from '@bcos-ts/protocol/internal/hidden'
import { invertAll, modulo, ORDER, scalarAt, scalarBytes } from '../curve/points.ts'
import { Transcript } from '../curve/transcript.ts'
import { RANGE_BITS, SLOT } from './generators.ts'
import { bitWeights, deltaOf, powersOf } from './range-challenges.ts'
import {
  addStatement,
  partsOf,
  PROOF_BYTES,
  type ProofParts,
  STATEMENT_BYTES,
  TRANSFER_TRANSCRIPT,
} from './statement.ts'

const LIMB = 2n ** 32n

/** Positions of the proof's points behind those of the statement. */
const OF_PROOF = {
  commitments: STATEMENT_POINTS,
  vectors: STATEMENT_POINTS + 11,
  polynomial: STATEMENT_POINTS + 13,
  rounds: STATEMENT_POINTS + 15,
} as const
const PROVEN_POINTS = STATEMENT_POINTS + 29

interface Challenges {
  readonly c: bigint
  readonly y: bigint
  readonly z: bigint
  readonly x: bigint
  readonly w: bigint
  readonly u: readonly bigint[]
  readonly d: bigint
}

/** `sums` holds the generators. Never throws because of the content of the bytes. */
export function isValidTransfer(
  sums: PointSums,
  { context, statement, proof }: TransferClaim,
): boolean {
  context = bytesArgument(context, 'context')
  statement = bytesArgument(statement, 'statement')
  proof = bytesArgument(proof, 'proof')
  if (statement.length !== STATEMENT_BYTES || proof.length !== PROOF_BYTES) return false
  for (const key of [AT.sender, AT.receiver, AT.auditor]) {
    if (pointsOf(statement, key).every((byte) => byte === 0)) return false
  }
  const parts = partsOf(proof)
  const scalars = [...parts.responses, ...parts.scalars, ...parts.end]
  if (scalars.some((bytes) => scalarAt(bytes, 0) >= ORDER)) return false
  const { commitments, vectors, polynomial, rounds } = parts
  const points = [statement, ...commitments, ...vectors, ...polynomial, ...rounds]
  if (!sums.read(SLOT.free, concatBytes(...points))) return false
  const challenges = challengesOf(context, statement, parts)
  if (Object.values(challenges).flat().includes(0n)) return false
  const factors = new Factors()
  addVectors(factors, parts, challenges)
  addPolynomial(factors, parts, challenges)
  addRelations(factors, parts, challenges)
  return sums.sum(0, factors.toBytes())?.every((byte) => byte === 0) === true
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

/** Factors of all points. Those of equal meaning are added up. */
class Factors {
  readonly #factors: bigint[] = Array.from({ length: SLOT.free + PROVEN_POINTS }, () => 0n)

  /** A fixed point. */
  add(slot: number, factor: bigint): void {
    this.#factors[slot] = (this.#factors[slot] ?? 0n) + factor
  }

  /** A point of the statement or the proof. */
  addProven(index: number, factor: bigint): void {
    this.add(SLOT.free + index, factor)
  }

  toBytes(): Uint8Array {
    return concatBytes(...this.#factors.map((factor) => scalarBytes(modulo(factor))))
  }
}

function scalarsOf(bytes: readonly Uint8Array[]): readonly bigint[] {
  return bytes.map((one) => scalarAt(one, 0))
}

/** The vectors and their inner product, whose points are not weighted. */
function addVectors(factors: Factors, parts: ProofParts, challenges: Challenges): void {
  const { y, z, x, w, u } = challenges
  const [yInverse = 0n, ...uInverse] = invertAll([y, ...u])
  const [product = 0n, , opening = 0n] = scalarsOf(parts.scalars)
  const [a = 0n, b = 0n] = scalarsOf(parts.end)
  const powersOfInverse = powersOf(yInverse, RANGE_BITS)
  const folds = foldsOf(u, uInverse)
  for (const [i, weight] of bitWeights(z).entries()) {
    factors.add(SLOT.left + i, -z - a * at(folds, i))
    // The inverse of a product belongs to the opposite bits.
    const ofBit = (weight - b * at(folds, RANGE_BITS - 1 - i)) % ORDER
    factors.add(SLOT.right + i, z + at(powersOfInverse, i) * ofBit)
  }
  factors.addProven(OF_PROOF.vectors, 1n)
  factors.addProven(OF_PROOF.vectors + 1, x)
  for (const [i, one] of u.entries()) {
    factors.addProven(OF_PROOF.rounds + 2 * i, one * one)
    factors.addProven(OF_PROOF.rounds + 2 * i + 1, at(uInverse, i) ** 2n)
  }
  factors.add(SLOT.product, w * modulo(product - a * b))
  factors.add(SLOT.base, -opening)
}

/** The polynomial, whose constant term shows the range of the four numbers, weighted with d. */
function addPolynomial(factors: Factors, parts: ProofParts, challenges: Challenges): void {
  const { y, z, x, d } = challenges
  const [product = 0n, blinding = 0n] = scalarsOf(parts.scalars)
  factors.add(SLOT.base, -d * blinding)
  factors.add(SLOT.value, d * (deltaOf(z, powersOf(y, RANGE_BITS)) - product))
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

/** For each generator the product of u for the set bits of its index, highest first, and of 1/u for the others. */
function foldsOf(u: readonly bigint[], inverses: readonly bigint[]): readonly bigint[] {
  let folds = [1n]
  for (const [i, one] of u.entries()) {
    const inverse = inverses[i] ?? 0n
    folds = folds.flatMap((fold) => [(fold * inverse) % ORDER, (fold * one) % ORDER])
  }
  return folds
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
