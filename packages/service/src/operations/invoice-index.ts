/**
 * What the member has paid for its invoices, beside their state on the chain. Saving an operation writes it, so a scan restores it.
 * @module
 */
import { foldedName } from '@bcos-ts/sdk/audit'
import type { Terms } from '../api/types.ts'
import { isAddress } from '../business/parties.ts'
import {
  foldedNumber,
  namingTextsOf,
  numbersIn,
  searchTermOf,
  searchTermsIn,
} from '../invoices/numbers.ts'
import { below, type Change, type Journal } from '../store/journal.ts'
import { mayTakeEffect, type OperationRecord } from './record.ts'

type Payment = Pick<OperationRecord, 'id' | 'terms'>

/** The member of an address can become known after a payment, so all addresses share the empty text. */
const receiverKey = (to = ''): string => (isAddress(to) ? '' : foldedName(to.split('/')[0] ?? ''))

const indexedText = ({ terms }: Payment): string => JSON.stringify([terms.to, namingTextsOf(terms)])

export class InvoiceIndex {
  readonly #journal: Journal
  readonly #group: number
  readonly #operationOf: (id: string) => OperationRecord | undefined

  constructor(
    journal: Journal,
    group: number,
    operationOf: (id: string) => OperationRecord | undefined,
  ) {
    this.#journal = journal
    this.#group = group
    this.#operationOf = operationOf
  }

  changesOf(record: OperationRecord, before: OperationRecord | undefined): readonly Change[] {
    const { id, kind, state, terms } = record
    const { keptInvoices = [], amount, invoiceNumber = '', receivable } = terms
    if (kind !== 'repayReceivable' || state !== 'succeeded') {
      const kept = keptInvoices.map((one): Change => [`kept/${this.#group}/${one}/${id}`, id])
      const isIndexed = before !== undefined && indexedText(before) === indexedText(record)
      return kind !== 'pay' || isIndexed ? kept : [...kept, ...this.#mentionsOf(record)]
    }
    const folded = foldedNumber(invoiceNumber)
    const receivables = new Set([...this.#repaid(amount, folded), receivable])
    return [
      [`repaid/${this.#group}/${amount}`, String(Math.max(folded.length, this.#lengthMax(amount)))],
      [`repaid/${this.#group}/${amount}/${folded}`, JSON.stringify([...receivables])],
    ]
  }

  /** The payments that have kept this invoice open, or can still do that. */
  async paymentsKeeping(receivable: number): Promise<readonly OperationRecord[]> {
    const found: OperationRecord[] = []
    for await (const [, id] of this.#journal.entries(below(`kept/${this.#group}/${receivable}/`))) {
      const record = this.#operationOf(id)
      if (record?.terms.keptInvoices?.includes(receivable) && mayTakeEffect(record))
        found.push(record)
    }
    return found
  }

  /** The payments to a member, or to any address, whose reference may name this invoice. They have had an effect, or still can. */
  async *paymentsMentioning(
    creditor: string,
    invoiceNumber: string,
  ): AsyncGenerator<OperationRecord> {
    for (const receiver of new Set([receiverKey(creditor), ''])) {
      const range = below(`mention/${this.#group}/${receiver} ${searchTermOf(invoiceNumber)}/`)
      for await (const [, id] of this.#journal.entries(range)) {
        const record = this.#operationOf(id)
        if (record?.kind === 'pay' && mayTakeEffect(record)) yield record
      }
    }
  }

  /** For a payment that a release without this index has saved. */
  indexReference(payment: Payment): void {
    void this.#journal.write(this.#mentionsOf(payment))
  }

  /** The receivables that the member has repaid with this amount, and whose number is clearly in the reference. */
  repaidWith({ amount, reference = '' }: Pick<Terms, 'amount' | 'reference'>): readonly number[] {
    const lengthMax = this.#lengthMax(amount)
    if (lengthMax === 0) return []
    return [...numbersIn(reference, lengthMax)].flatMap(({ folded, isClear }) =>
      isClear ? this.#repaid(amount, folded) : [],
    )
  }

  /** The time of the last comparison of open invoices with the payments of earlier releases, or 0. */
  comparedUntilMs(): number {
    return Number(this.#journal.get(`formerPayment/${this.#group}`) ?? 0)
  }

  /** Takes the payments by the numbers of their receivables. A payment that was found before stays. */
  saveFormerPayments(
    payments: ReadonlyMap<number, { readonly id: string }>,
    untilMs: number,
  ): Promise<void> {
    const place = `formerPayment/${this.#group}`
    const found = [...payments]
      .filter(([number]) => this.formerPaymentOf(number)?.state !== 'succeeded')
      .map(([number, { id }]): Change => [`${place}/${number}`, id])
    return this.#journal.write([...found, [place, String(untilMs)]])
  }

  formerPaymentOf(receivable: number): OperationRecord | undefined {
    const id = this.#journal.get(`formerPayment/${this.#group}/${receivable}`)
    const record = id === undefined ? undefined : this.#operationOf(id)
    return mayTakeEffect(record) ? record : undefined
  }

  #mentionsOf({ id, terms }: Payment): readonly Change[] {
    const prefix = `mention/${this.#group}/${receiverKey(terms.to)}`
    const found = new Set(namingTextsOf(terms).flatMap((text) => searchTermsIn(text)))
    return Array.from(found, (term) => [`${prefix} ${term}/${id}`, id])
  }

  /** Of the numbers that were repaid with an amount. Most amounts have none, so most payments need only this read. */
  #lengthMax(amount: string | undefined): number {
    return Number(this.#journal.get(`repaid/${this.#group}/${amount}`) ?? 0)
  }

  #repaid(amount: string | undefined, folded: string): readonly number[] {
    return JSON.parse(this.#journal.get(`repaid/${this.#group}/${amount}/${folded}`) ?? '[]')
  }
}
