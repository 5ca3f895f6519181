/**
 * Schnorr proofs of linear relations between points (protocol/hidden-settlement §1), and the three kinds that are in use.
 * @module
 */
import { concatBytes, systemRandom } from '@bcos-ts/common'
import {
  BASE,
  type CurvePoint,
  modulo,
  ORDER,
  pointBytes,
  randomScalar,
  SCALAR_BYTES,
  scalarAt,
  scalarBytes,
  times,
  ZERO,
} from '../curve/points.ts'
import { Transcript } from '../curve/transcript.ts'
import { readPoints } from '../hidden/amounts.ts'
import { VALUE } from '../hidden/generators.ts'
import type { TransferClaim } from '../hidden/verify.ts'

/** The number of a secret, and the point that it multiplies. */
type Term = readonly [secret: number, point: CurvePoint]
/** The target is the sum of the terms. */
type Relation = readonly [target: CurvePoint, ...terms: readonly Term[]]
type Statement = Omit<TransferClaim, 'proof'>

interface ProofKind {
  readonly name: string
  /** None for a statement with a wrong number of points. */
  relationsOf(points: readonly CurvePoint[]): readonly Relation[]
}

/** The secrets are the amount, the new blinding factor, and the inverse of each reader's private key. */
export const REENCRYPTION: ProofKind = {
  name: 'bcos-ts reencryption v1',
  relationsOf([total = ZERO, key = ZERO, auditor = ZERO, ...rest]) {
    const [balance = ZERO, handle = ZERO, auditorHandle = ZERO, ...readers] = rest
    if (readers.length === 0 || readers.length % 2 === 1) return []
    const termsOf = (parity: number): readonly Term[] =>
      readers.filter((_, at) => at % 2 === parity).map((point, at) => [2 + at, point])
    return [
      [total, [0, VALUE], ...termsOf(1)],
      [balance, [0, VALUE], [1, BASE]],
      [handle, [1, key]],
      [auditorHandle, [1, auditor]],
      ...termsOf(0).map((term): Relation => [BASE, term]),
    ]
  },
}

/** The secrets are the private keys. */
export const KEYS: ProofKind = {
  name: 'bcos-ts viewing keys v1',
  relationsOf: (keys) => keys.map((key, at) => [key, [at, BASE]]),
}

/** Chaum and Pedersen's proof. The secret is the private key. `blinding` is the commitment without the claimed amount. */
export const DECRYPTION: ProofKind = {
  name: 'bcos-ts decryption v1',
  relationsOf: ([key, blinding, handle]) =>
    key && blinding && handle
      ? [
          [key, [0, BASE]],
          [handle, [0, blinding]],
        ]
      : [],
}

/** The challenge, and a response for each secret. */
export function prove(kind: ProofKind, claim: Statement, secrets: readonly bigint[]): Uint8Array {
  const nonces = secrets.map(() => randomScalar(systemRandom))
  const commitments = kind
    .relationsOf(readPoints(claim.statement) ?? [])
    .map(([, ...terms]) =>
      terms.reduce((sum, [at, point]) => sum.add(times(point, nonces[at]!)), ZERO),
    )
  const c = challengeOf(kind, claim, commitments)
  return concatBytes(
    ...[c, ...secrets.map((one, at) => modulo(nonces[at]! + c * one))].map(scalarBytes),
  )
}

/** Never throws because of its input. */
export function verify(kind: ProofKind, claim: TransferClaim): boolean {
  const relations = kind.relationsOf(readPoints(claim.statement) ?? [])
  const secrets = new Set(relations.flatMap(([, ...terms]) => terms.map(([at]) => at))).size
  if (secrets === 0 || claim.proof.length !== SCALAR_BYTES * (1 + secrets)) return false
  const scalars = Array.from({ length: 1 + secrets }, (_, at) =>
    scalarAt(claim.proof, SCALAR_BYTES * at),
  )
  const [c = 0n, ...responses] = scalars
  if (c === 0n || scalars.some((one) => one >= ORDER)) return false
  const commitments = relations.map(([target, ...terms]) =>
    terms.reduce(
      (sum, [at, point]) => sum.add(point.multiplyUnsafe(responses[at]!)),
      target.multiplyUnsafe(c).negate(),
    ),
  )
  return challengeOf(kind, claim, commitments) === c
}

function challengeOf(
  { name }: ProofKind,
  { context, statement }: Statement,
  commitments: readonly CurvePoint[],
): bigint {
  return new Transcript(name)
    .add('context', context)
    .add('statement', statement)
    .add('W', ...commitments.map(pointBytes))
    .challenge('c')
}
