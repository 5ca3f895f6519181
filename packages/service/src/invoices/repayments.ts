/**
 * Tells the repayment of an invoice from other payments.
 * @module
 */
import { readOffer } from '@bcos-ts/privacy/internal'
import type { IndexedTransfer } from '@bcos-ts/protocol/ports'
import { everyItem } from '@bcos-ts/sdk'
import type { Group } from '../business/group.ts'
import { findShared } from '../business/shipped.ts'
import { Cache } from '../cache.ts'

export class Repayments {
  readonly #group: Group
  /** The hashes of the transactions that call the book, by their blocks. */
  readonly #calls: Cache<ReadonlySet<string>>

  constructor(group: Group) {
    this.#group = group
    this.#calls = new Cache(group.clock, Infinity)
  }

  /** The book moves money only for a repayment. `offer` is the one that a hidden payment has settled. */
  async includes(transfer: IndexedTransfer, offer: string | undefined): Promise<boolean> {
    const [group, { standard, blockNumber: block, transactionHash }] = [this.#group, transfer]
    if (standard === 'hidden' && offer === undefined) return false
    const contract = await findShared(group, 'InvoiceBook', block)
    if (contract === undefined) return false
    if (offer !== undefined)
      return (await readOffer(group.hidden, offer)).offer.contract === contract
    const calls = await this.#calls.get(String(block), async () => {
      const hashes = new Set<string>()
      const filter = { contract, fromBlock: block, toBlock: block }
      for await (const one of everyItem(group.client.index.transactions, filter))
        hashes.add(one.transactionHash)
      return hashes
    })
    return calls.has(transactionHash)
  }
}
