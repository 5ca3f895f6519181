/**
 * What the member has paid for its invoices, beside their state on the chain. Saving an operation writes it, so a scan restores it.
 * @module
 */
import type { Terms } from '../api/types.ts'
import { foldedNumber, numbersIn } from '../invoices/numbers.ts'
import { below, type Change, type Journal } from '../store/journal.ts'
import { mayTakeEffect, type OperationRecord } from './record.ts'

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

  changesOf({ id, kind, state, terms }: OperationRecord): readonly Change[] {
    const { keptInvoices = [], amount, invoiceNumber = '', receivable } = terms
    if (kind !== 'repayReceivable' || state !== 'succeeded')
      return keptInvoices.map((one) => [`kept/${this.#group}/${one}/${id}`, id])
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

  /** Of the numbers that were repaid with an amount. Most amounts have none, so most payments need only this read. */
  #lengthMax(amount: string | undefined): number {
    return Number(this.#journal.get(`repaid/${this.#group}/${amount}`) ?? 0)
  }

  #repaid(amount: string | undefined, folded: string): readonly number[] {
    return JSON.parse(this.#journal.get(`repaid/${this.#group}/${amount}/${folded}`) ?? '[]')
  }
}
