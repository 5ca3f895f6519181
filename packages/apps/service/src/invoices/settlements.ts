/**
 * Recognises whether a payment is the sale or the repayment of an invoice, and finds that invoice.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import { readOffer } from '@bcos-ts/privacy/internal'
import type { IndexedTransfer } from '@bcos-ts/protocol/internal/ports'
import { everyItem } from '@bcos-ts/sdk'
import type { PaidInvoice } from '../api/types.ts'
import { Cache } from '../cache.ts'
import type { Group } from '../chain/group.ts'
import { findShared, inputOf } from '../chain/shipped.ts'
import { unlessOutage } from '../errors.ts'
import { type Claim, findClaim } from './claims.ts'
import { subjectOf } from './deliveries.ts'
import { knownTerms } from './sealed-terms.ts'

/**
 * The sale or the repayment that a payment belongs to. `invoice` is missing if the payment has bought something other
 * than an invoice.
 */
interface Settlement {
  readonly kind: 'sale' | 'repayment'
  readonly invoice: PaidInvoice | undefined
}

export class Settlements {
  readonly #group: Group
  /** The hashes of the transactions that call `InvoiceBook`, by block number. */
  readonly #calls: Cache<ReadonlySet<string>>

  constructor(group: Group) {
    this.#group = group
    this.#calls = new Cache(group.clock, Infinity)
  }

  /**
   * Tells whether a payment is a sale or an invoice's repayment, or returns `undefined` for an ordinary payment. A
   * payment through the contract `InvoiceBook` is always a repayment. For a hidden payment, `offer` is the id of the
   * offer that it has settled, if any.
   */
  async of(transfer: IndexedTransfer, offer: string | undefined): Promise<Settlement | undefined> {
    const group = this.#group
    if (transfer.standard === 'hidden' && offer === undefined) return undefined
    const book = await findShared(group, 'InvoiceBook', transfer.blockNumber)
    if (offer !== undefined) {
      const stored = await readOffer(group.hidden, offer)
      const invoice = await this.#shown((await subjectOf(group, stored))?.claim)
      return { kind: stored.offer.contract === book ? 'repayment' : 'sale', invoice }
    }
    if (book === undefined || !(await this.#isCallOf(book, transfer))) return undefined
    // The receivable's number is the first argument of `repayInToken`.
    const number = Number(bytesToBigInt((await inputOf(group, transfer)).subarray(4, 36)))
    const claim = await findClaim(group, number).catch(unlessOutage)
    // Link the payment to the invoice only if it went to the invoice's owner. A third-party token contract can make
    // unrelated payments during the same call.
    const isPaid = claim?.ending === 'repaid' && claim.owner === transfer.to
    return { kind: 'repayment', invoice: await this.#shown(isPaid ? claim : undefined) }
  }

  async #isCallOf(contract: string, transfer: IndexedTransfer): Promise<boolean> {
    const { blockNumber: block, transactionHash } = transfer
    const calls = await this.#calls.get(String(block), async () => {
      const filter = { contract, fromBlock: block, toBlock: block }
      const all = everyItem(this.#group.client.index.transactions, filter)
      return new Set(await Array.fromAsync(all, (one) => one.transactionHash))
    })
    return calls.has(transactionHash)
  }

  async #shown(claim: Claim | undefined): Promise<PaidInvoice | undefined> {
    if (claim === undefined) return undefined
    const terms = await knownTerms(this.#group, claim).catch(unlessOutage)
    const creditor = await this.#group.parties.ofAddress(claim.creditor)
    return { receivable: claim.number, creditor, invoiceNumber: terms?.invoiceNumber }
  }
}
