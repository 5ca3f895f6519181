/**
 * The layout of a hidden payment, for the wallets that make one, the contract that stores it, and the audit that reads it
 * (protocol/hidden-transfers). This module only cuts bytes, and does no arithmetic.
 *
 * - An amount is split into a low and a high *half* of 32 bits. Each half is hidden in a commitment, which is a curve point.
 * - A *handle* is a further point, with which the holder of one viewing key can open one commitment.
 * - The *statement* is what the proof of a payment is about: three keys and the sender's balance, which the contract takes
 *   from its state, followed by the points of `amounts`.
 * - The argument `amounts` of the contract is not a number, but the ten points that the sender supplies: both halves, their handles for three readers, and the rest of the balance.
 * - A *credit* is a payment as one reader needs it: the low half, its handle, the high half, its handle.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'

/** The size of a compressed point of secp256k1. */
export const POINT_BYTES = 33

/** The position of each part of a statement, counted in points. The parts from `amount` on have two points, for the two halves. */
export const AT = {
  sender: 0,
  receiver: 1,
  auditor: 2,
  balance: 3,
  balanceHandle: 4,
  amount: 5,
  senderHandle: 7,
  receiverHandle: 9,
  auditorHandle: 11,
  rest: 13,
} as const

/** The number of points of a statement. */
export const STATEMENT_POINTS = 15

/** The size of the amounts that a sender supplies. */
export const AMOUNTS_BYTES: number = /* @__PURE__ */ bytesFrom(AT.amount, STATEMENT_POINTS)

/** A party that can read the amount of a payment. */
type PaymentReader = 'sender' | 'receiver' | 'auditor'

function bytesFrom(start: number, end: number): number {
  return POINT_BYTES * (end - start)
}

/** Returns `count` points, beginning with the one at `index`. */
export function pointsOf(points: Uint8Array, index: number, count = 1): Uint8Array {
  return points.subarray(POINT_BYTES * index, POINT_BYTES * (index + count))
}

/** The amounts of a statement as records and events keep them: without the rest of the sender's balance. */
export function recordedAmountsOf(statement: Uint8Array): Uint8Array {
  return pointsOf(statement, AT.amount, AT.rest - AT.amount)
}

/** The credit of one reader. `amounts` are those that a sender has supplied, or the recorded ones. */
export function creditFor(amounts: Uint8Array, reader: PaymentReader): Uint8Array {
  const handle = AT[`${reader}Handle`] - AT.amount
  return concatBytes(
    pointsOf(amounts, 0),
    pointsOf(amounts, handle),
    pointsOf(amounts, 1),
    pointsOf(amounts, handle + 1),
  )
}
