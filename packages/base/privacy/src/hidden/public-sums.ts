/**
 * The sums of ciphertexts that contracts compute. The results are those of `amounts.ts` for all bytes, from the fast engine
 * of points. That engine is not for secrets, and contracts have none.
 * @module
 */
import { concatBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import { AT, creditFor, pointsOf, recordedAmountsOf } from '@bcos-ts/protocol/internal/hidden'
import { ownPointSums } from '../curve/engine.ts'
import { ORDER, POINT_BYTES } from '../curve/points.ts'
import { BALANCE_BYTES, balanceAfter, CREDIT_BYTES, LIMB } from './amounts.ts'
import { SLOT, sumOf } from './generators.ts'

/** Adds balances, or credits, point by point. `undefined` for anything else. */
export function sumOfEncrypted(first: Uint8Array, second: Uint8Array): Uint8Array | undefined {
  first = bytesArgument(first, 'first')
  second = bytesArgument(second, 'second')
  if (first.length !== second.length || first.length % POINT_BYTES !== 0) return undefined
  return combine([first, second], [1n, 1n])
}

/** The balance with the credit. `undefined` for anything else. */
export function sumWithCredit(balance: Uint8Array, credit: Uint8Array): Uint8Array | undefined {
  balance = bytesArgument(balance, 'balance')
  credit = bytesArgument(credit, 'credit')
  return withCredit(balance, credit, [1n, 1n, LIMB])
}

/** The sender's balance after a transfer. */
export function restOfBalance(statement: Uint8Array): Uint8Array {
  statement = bytesArgument(statement, 'statement')
  const taken = creditFor(recordedAmountsOf(statement), 'sender')
  const rest = withCredit(pointsOf(statement, AT.balance, 2), taken, [1n, ORDER - 1n, ORDER - LIMB])
  // No valid transfer has bytes that are no points, so their result need not be fast.
  return rest ?? balanceAfter(statement)
}

/** The factors belong to the balance, the low half and the high half. */
function withCredit(
  balance: Uint8Array,
  credit: Uint8Array,
  factors: readonly bigint[],
): Uint8Array | undefined {
  if (balance.length !== BALANCE_BYTES || credit.length !== CREDIT_BYTES) return undefined
  return combine([balance, pointsOf(credit, 0, 2), pointsOf(credit, 2, 2)], factors)
}

/** Adds lists of equally many points, each times its factor. `undefined` if some bytes are no point. */
function combine(lists: readonly Uint8Array[], factors: readonly bigint[]): Uint8Array | undefined {
  const sums = ownPointSums()
  const result = new Uint8Array(lists[0]?.length ?? 0)
  for (let i = 0; i < result.length / POINT_BYTES; i++) {
    if (!sums.read(SLOT.free, concatBytes(...lists.map((list) => pointsOf(list, i)))))
      return undefined
    result.set(sumOf(sums, SLOT.free, factors), i * POINT_BYTES)
  }
  return result
}
