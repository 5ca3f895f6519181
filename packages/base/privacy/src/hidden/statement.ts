/**
 * The layout of the proof of a payment, and how its statement enters the transcript (protocol/hidden-transfers).
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { AT, pointsOf, STATEMENT_POINTS } from '@bcos-ts/protocol/internal/hidden'
import { POINT_BYTES, SCALAR_BYTES } from '../curve/points.ts'
import type { Transcript } from '../curve/transcript.ts'

export const STATEMENT_BYTES: number = STATEMENT_POINTS * POINT_BYTES
const RELATIONS = 11
const RESPONSES = 7
/** Halvings of the vectors of the range proof. */
const ROUNDS = 7

const LAYOUT = {
  commitments: 0,
  responses: RELATIONS * POINT_BYTES,
  vectors: RELATIONS * POINT_BYTES + RESPONSES * SCALAR_BYTES,
  polynomial: (RELATIONS + 2) * POINT_BYTES + RESPONSES * SCALAR_BYTES,
  scalars: (RELATIONS + 4) * POINT_BYTES + RESPONSES * SCALAR_BYTES,
  rounds: (RELATIONS + 4) * POINT_BYTES + (RESPONSES + 3) * SCALAR_BYTES,
  end: (RELATIONS + 4 + 2 * ROUNDS) * POINT_BYTES + (RESPONSES + 3) * SCALAR_BYTES,
} as const

export const PROOF_BYTES: number = LAYOUT.end + 2 * SCALAR_BYTES

/** The parts of a proof, in the order of the transcript. Each is a list of points or scalars. */
export interface ProofParts {
  readonly commitments: readonly Uint8Array[]
  readonly responses: readonly Uint8Array[]
  readonly vectors: readonly Uint8Array[]
  readonly polynomial: readonly Uint8Array[]
  readonly scalars: readonly Uint8Array[]
  /** L and R of each round. */
  readonly rounds: readonly Uint8Array[]
  readonly end: readonly Uint8Array[]
}

/** Reads a proof of {@link PROOF_BYTES}. */
export function partsOf(proof: Uint8Array): ProofParts {
  const list = (at: number, size: number, count: number): readonly Uint8Array[] =>
    Array.from({ length: count }, (_, i) => proof.subarray(at + size * i, at + size * (i + 1)))
  return {
    commitments: list(LAYOUT.commitments, POINT_BYTES, RELATIONS),
    responses: list(LAYOUT.responses, SCALAR_BYTES, RESPONSES),
    vectors: list(LAYOUT.vectors, POINT_BYTES, 2),
    polynomial: list(LAYOUT.polynomial, POINT_BYTES, 2),
    scalars: list(LAYOUT.scalars, SCALAR_BYTES, 3),
    rounds: list(LAYOUT.rounds, POINT_BYTES, 2 * ROUNDS),
    end: list(LAYOUT.end, SCALAR_BYTES, 2),
  }
}

export function proofOf(parts: ProofParts): Uint8Array {
  const { commitments, responses, vectors, polynomial, scalars, rounds, end } = parts
  return concatBytes(
    ...commitments,
    ...responses,
    ...vectors,
    ...polynomial,
    ...scalars,
    ...rounds,
    ...end,
  )
}

/** Everything that the statement says goes into the transcript before the first challenge. */
export function addStatement(
  transcript: Transcript,
  context: Uint8Array,
  statement: Uint8Array,
): void {
  const points = (from: number, to: number): readonly Uint8Array[] =>
    Array.from({ length: to - from }, (_, i) => pointsOf(statement, from + i))
  transcript
    .add('context', context)
    .add('keys', ...points(AT.sender, AT.balance))
    .add('balance', ...points(AT.balance, AT.amount))
    .add('C', ...points(AT.amount, AT.senderHandle))
    .add('Ds', ...points(AT.senderHandle, AT.receiverHandle))
    .add('Dr', ...points(AT.receiverHandle, AT.auditorHandle))
    .add('Da', ...points(AT.auditorHandle, AT.rest))
    .add('K', ...points(AT.rest, STATEMENT_POINTS))
}

export const TRANSFER_TRANSCRIPT = 'bcos-ts confidential transfer v1'
