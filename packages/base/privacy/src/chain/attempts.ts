/**
 * Keeps a wallet from paying twice when its node lies that a link has failed (ADR 0049).
 *
 * A proof is valid only for the true balance and counter. Its random blinding factor stays in all later balances.
 * So two attempts of a payment can both succeed only if the second is proved for a balance that descends from the first.
 * @module
 */
import { type BcosError, toHex } from '@bcos-ts/common'
import { FalseReceiptError } from '../errors.ts'
import type { AccountView } from '../hidden/contract.ts'
import type { Debit } from '../hidden/own-account.ts'

type State = Pick<AccountView, 'balance' | 'counter'>
/** All attempts of a payment have the same object. Only an invoice has a fixed blinding factor. */
type Order = Pick<Debit, 'blinding'>

/** One proof of a payment. */
export interface Attempt {
  readonly order: Order
  readonly before: State
  readonly after: State
  /** What the node has reported. */
  failure?: BcosError
}

/** A proof contains only 64 bits of the counter that the node reports. */
const counterOf = ({ counter }: State): bigint => BigInt.asUintN(64, counter)
const keyOf = (state: State): string => toHex(state.balance) + counterOf(state)

/** The attempts of one wallet, for as long as one of their payments can be repeated. */
export class Attempts {
  readonly #byResult = new Map<string, Attempt>()
  readonly #open = new Map<Order, readonly Attempt[]>()

  add(attempt: Attempt): void {
    const { order, after } = attempt
    if (!this.#byResult.has(keyOf(after))) this.#byResult.set(keyOf(after), attempt)
    this.#open.set(order, [...(this.#open.get(order) ?? []), attempt])
  }

  isRepeated(order: Order): boolean {
    return this.#open.get(order)?.[0]?.failure !== undefined
  }

  end(order: Order): void {
    this.#open.delete(order)
    if (this.#open.size === 0) this.#byResult.clear()
  }

  /**
   * Throws `PRIVACY_FALSE_RECEIPT` if the state contains the payment. Throws the reported failure if the changes of
   * another program could hide it.
   */
  assertUnpaid(order: Order, state: State): void {
    // The contract refuses the second payment of an invoice.
    if (order.blinding !== undefined) return
    let invoices = 0n
    for (let last; (last = this.#byResult.get(keyOf(state))); state = last.before) {
      if (last.order === order) throw new FalseReceiptError(last.failure?.details['hash'])
      // The author of an invoice can invent a balance from which its payment leads to the true one.
      if (last.order.blinding !== undefined) invoices += 1n
    }
    for (const { before, failure } of this.#open.get(order) ?? [])
      if (failure && counterOf(state) + invoices > counterOf(before) + 1n) throw failure
  }
}
