/**
 * Divides the transactions of a block on which sealers disagree (protocol/defective-transactions §3).
 * Every sealer divides a block in the same way, so each leader continues the search of the last.
 * @module
 */
import { groupBy, toHex } from '@bcos-ts/common/internal'
import type { Address, Transaction } from '@bcos-ts/protocol'

const SELECTOR_BYTES = 4

export const selectorOf = ({ data }: Transaction): string => toHex(data.subarray(0, SELECTOR_BYTES))

/** The contract and the function that a transaction calls. */
export const functionOf = (one: Transaction): string => `${one.to ?? ''}.${selectorOf(one)}`

/**
 * Divides two or more transactions into two lists. It separates functions first, because a defect
 * belongs to a function more often than to an argument. The transactions of a sender stay together
 * as long as there are other senders, and always keep their order.
 */
export function halvesOf(
  transactions: readonly Transaction[],
  senderOf: (one: Transaction) => Address,
): readonly (readonly Transaction[])[] {
  const ofSenders = [...groupBy(transactions, senderOf).values()]
  if (ofSenders.length === 1) return inTwo(transactions)
  const ofFunctions = [...groupBy(ofSenders, ([first]) => functionOf(first)).values()]
  if (ofFunctions.length === 1) return inTwo(ofSenders).map((half) => half.flat())
  return inTwo(ofFunctions).map((half) => half.flat(2))
}

function inTwo<T>(items: readonly T[]): readonly (readonly T[])[] {
  const middle = Math.ceil(items.length / 2)
  return [items.slice(0, middle), items.slice(middle)]
}
