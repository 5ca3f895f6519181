/**
 * An index in the journal from invoices to the operations that concern them (ADR 0059). Saving an operation updates it, so a scan
 * of the chain restores it.
 * @module
 */
import { SerialQueue } from '@bcos-ts/common/internal'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Terms } from '../api/types.ts'
import {
  foldedNumber,
  joinedDigits,
  longDigitsIn,
  namedNumberOf,
  namingTextsOf,
  searchTermOf,
  searchTermsIn,
} from '../chain/invoice-numbers.ts'
import { addNumber, keysOf, type NumberEntry, type NumberStore } from '../chain/number-index.ts'
import { isAddress } from '../chain/parties.ts'
import type { Actor } from '../host.ts'
import { below, type Change, type Journal } from '../store/journal.ts'
import { isUnbatchedRow } from '../store/list-rows.ts'
import { mayTakeEffect, type OperationRecord } from './record.ts'

type Indexed = Pick<OperationRecord, 'id' | 'terms'> & { readonly kind: string }
/** Finds, by receivable number, those of the rows that may have paid an open invoice. */
type Comparison = (
  rows: AsyncIterable<OperationRecord>,
) => Promise<ReadonlyMap<number, { readonly id: string }>>

/** The kinds of operation which show that this member is the debtor of their invoice. */
const OF_DEBTOR = new Set(['confirmReceivable', 'rejectReceivable', 'repayReceivable'])
/**
 * A marker in the index key of a payment whose texts mention no number but that of its own invoice. The letter sorts
 * after all hexadecimal digits of an operation id, so a search for other invoices can end its key range before those
 * payments.
 */
const ONLY_OWN_NUMBER = 'z'

const creditorKey = (to = ''): string =>
  isAddress(to) ? to.toLowerCase() : foldedName(to.split('/')[0] ?? '')

/**
 * Returns the receiver's part of an index key. All receivers that are given as addresses share the empty text, because
 * the member of an address may become known only after the payment.
 */
const receiverKey = (to = ''): string => (isAddress(to) ? '' : creditorKey(to))

/**
 * Whether the operation is a payment on this member's own behalf. Delivering or refunding a transfer between groups is
 * not, because this member does that as the issuer, for another member.
 */
const isOwnPayment = ({ kind, terms }: Omit<Indexed, 'id'>): boolean =>
  kind === 'transfer' || (kind === 'pay' && terms.transfer === undefined)

const namedKey = (terms: Terms): string =>
  `named/${creditorKey(terms.creditor ?? terms.to)} ${foldedNumber(namedNumberOf(terms) ?? '')}`

/** Fewer digits are too common to identify an invoice. */
const DIGITS_MIN = 4

function digitsKey(creditor: string, terms: Terms): string | undefined {
  const digits = joinedDigits(namedNumberOf(terms) ?? '')
  return digits.length < DIGITS_MIN ? undefined : `digits/${creditor} ${digits} ${terms.amount}`
}

const indexedText = ({ terms }: Indexed): string =>
  JSON.stringify([terms.to, terms.receivable, terms.keptInvoices, namingTextsOf(terms)])

export class InvoiceIndex implements NumberStore {
  readonly #journal: Journal
  readonly #group: number
  readonly #prefix: string
  readonly #operationOf: (id: string) => OperationRecord | undefined
  readonly #comparisons = new SerialQueue()
  #lengthMax: number
  #mayHaveQueued = true

  constructor(
    journal: Journal,
    group: number,
    operationOf: (id: string) => OperationRecord | undefined,
  ) {
    this.#journal = journal
    this.#group = group
    this.#prefix = `invoice/${group}/`
    this.#operationOf = operationOf
    this.#lengthMax = Number(journal.get(`${this.#prefix}lengthMax`) ?? 0)
  }

  get lengthMax(): number {
    return this.#lengthMax
  }

  set lengthMax(length: number) {
    this.#lengthMax = length
    this.#write([[`${this.#prefix}lengthMax`, String(length)]])
  }

  entriesAt(key: string): readonly NumberEntry[] {
    return this.#listAt(`number/${key}`)
  }

  addEntry(key: string, entry: NumberEntry): void {
    const known = this.entriesAt(key)
    if (known.some(([receivable, amount]) => receivable === entry[0] && amount === entry[1])) return
    this.#write([[`${this.#prefix}number/${key}`, JSON.stringify([...known, entry])]])
  }

  /** Updates the index for a saved operation. Call this in the same turn of the event loop, so that both go into one write. */
  add(record: OperationRecord, before: OperationRecord | undefined): void {
    if (isUnbatchedRow(record) && before?.key !== record.key) this.queueComparison(record)
    if (before === undefined || indexedText(before) !== indexedText(record)) this.index(record)
  }

  /** Writes the index entries of an operation. Repeating that changes nothing. */
  index(operation: Indexed): void {
    const { id, kind, terms } = operation
    const { receivable, keptInvoices = [] } = terms
    const isRest = kind === 'makeOffer' && terms.isRepayment === true
    const isPart = kind === 'pay' && terms.owedAmount !== undefined
    if (isRest || isPart || OF_DEBTOR.has(kind)) this.#indexDebt(operation)
    if (!isRest && kind !== 'repayReceivable' && !isOwnPayment(operation)) return
    const receivables = [...keptInvoices, receivable ?? []].flat()
    this.#write(receivables.map((one) => [`kept/${this.#group}/${one}/${id}`, id]))
    if (isOwnPayment(operation)) this.#indexPayment(operation)
  }

  /**
   * Returns the payments to this creditor whose invoice field has this normalised number. Like the queries below, it returns only
   * operations that have succeeded or may still succeed.
   */
  paymentsNaming(creditor: string, folded: string): readonly OperationRecord[] {
    return this.#operationsAt(`named/${creditorKey(creditor)} ${folded}`)
  }

  /** Returns the payments to this creditor that have the amount of this payment, and the digits of its invoice number. */
  paymentsWithDigits(creditor: string, payment: Terms): readonly OperationRecord[] {
    const key = digitsKey(creditorKey(creditor), payment)
    return key === undefined ? [] : this.#operationsAt(key)
  }

  /** Yields the payments of this amount to this creditor that have an invoice number, and have not ended an invoice. */
  async *paymentsWithAmount(creditor: string, amount: string): AsyncGenerator<OperationRecord> {
    await this.#completeNumbered()
    yield* this.#operationsIn(below(`mention/${this.#group}/${creditorKey(creditor)} =${amount}/`))
  }

  /** Yields the payments after this id that have an invoice number, until {@link forgetNumbered} removes them. */
  async *numberedPayments(after: string): AsyncGenerator<OperationRecord> {
    await this.#completeNumbered()
    const { gt, lt } = below(`numbered/${this.#group}/`)
    yield* this.#operationsIn({ gt: gt + after, lt })
  }

  forgetNumbered(id: string): void {
    this.#write([[`numbered/${this.#group}/${id}`, undefined]])
  }

  isCleared(id: string): boolean {
    return this.#journal.get(`${this.#prefix}cleared/${id}`) !== undefined
  }

  /** Notes that `actor` clears a prepayment. Resolves with whether those who have done so are enough. */
  async clear(
    id: string,
    actor: Actor,
    areEnough: (all: readonly Actor[]) => boolean,
  ): Promise<boolean> {
    const others = this.#listAt<Actor>(`clearing/${id}`).filter(({ name }) => name !== actor.name)
    const all = [...others, actor]
    const isCleared = areEnough(all)
    const names = all.map(({ name }) => name).join(', ')
    await this.#journal.write([
      [`${this.#prefix}clearing/${id}`, isCleared ? undefined : JSON.stringify(all)],
      [`${this.#prefix}cleared/${id}`, isCleared ? names : undefined],
    ])
    return isCleared
  }

  /** Returns the confirmation of a receivable that has succeeded, or that needs no further approval. */
  confirmationOf(receivable: number): OperationRecord | undefined {
    const all = this.#operationsAt(`confirmation/${receivable}`)
    return all.find(({ state }) => state !== 'awaitingApproval')
  }

  /** Returns the receivables of this creditor for which parts were paid, until their money is accounted for. */
  paidInParts(creditor: string): readonly number[] {
    return this.#listAt(`parts/${creditorKey(creditor)}`)
  }

  setPaidInParts(creditor: string, receivable: number, isListed: boolean): void {
    const known = this.paidInParts(creditor)
    if (known.includes(receivable) === isListed) return
    const next = isListed ? [...known, receivable] : known.filter((one) => one !== receivable)
    this.#write([[`${this.#prefix}parts/${creditorKey(creditor)}`, JSON.stringify(next)]])
  }

  /** Yields the operations that pay for a receivable, and the payments that mention it but were sent with `keepsInvoiceOpen`. */
  paymentsFor(receivable: number): AsyncGenerator<OperationRecord> {
    return this.#operationsIn(below(`kept/${this.#group}/${receivable}/`))
  }

  /**
   * Yields the payments to these receivers whose texts may mention this invoice number. If a receiver is an address,
   * payments to any address are included. While the invoice is not on the chain (`hasArrived` is false), payments that
   * mention only their own invoice are skipped, because a payment list can have thousands of them.
   */
  async *paymentsMentioning(
    receivers: readonly string[],
    invoiceNumber: string,
    hasArrived: boolean,
  ): AsyncGenerator<OperationRecord> {
    const joined = hasArrived ? longDigitsIn(joinedDigits(invoiceNumber)) : []
    const terms = [searchTermOf(invoiceNumber), ...joined]
    const places = receivers.flatMap((one) => terms.map((term) => `${receiverKey(one)} ${term}`))
    for (const place of new Set(places)) {
      const { gt, lt } = below(`mention/${this.#group}/${place}/`)
      for await (const one of this.#operationsIn({
        gt,
        lt: hasArrived ? lt : gt + ONLY_OWN_NUMBER,
      }))
        if (isOwnPayment(one)) yield one
    }
  }

  /** Notes a row that was stored without a batch, and that `unbatched-rows.ts` must compare with the open invoices. */
  queueComparison({ id }: Pick<OperationRecord, 'id'>): void {
    this.#mayHaveQueued = true
    this.#write([[`uncompared/${this.#group}/${id}`, id]])
  }

  /** Passes the queued rows to `compare`, and stores its result. A call also waits for a comparison that is under way. */
  compareQueued(compare: Comparison): Promise<void> {
    return this.#comparisons.run(async () => {
      if (!this.#mayHaveQueued) return
      this.#mayHaveQueued = false
      await this.#compare(compare).catch((error: unknown) => {
        this.#mayHaveQueued = true
        throw error
      })
    })
  }

  /** Returns the row without a batch that the comparison has found for this receivable. */
  unbatchedRowFor(receivable: number): OperationRecord | undefined {
    const id = this.#journal.get(`formerPayment/${this.#group}/${receivable}`)
    const record = id === undefined ? undefined : this.#operationOf(id)
    return mayTakeEffect(record) && record !== undefined && isOwnPayment(record)
      ? record
      : undefined
  }

  /** Indexes an operation which shows that this member owes its invoice. */
  #indexDebt(operation: Indexed): void {
    const { id, kind, terms } = operation
    const { receivable, invoiceNumber, creditor } = terms
    if (receivable === undefined || invoiceNumber === undefined) return
    addNumber(this, keysOf(invoiceNumber), [receivable, terms.owedAmount ?? terms.amount ?? ''])
    if (kind === 'confirmReceivable') this.#addTo(`confirmation/${receivable}`, id)
    if (creditor === undefined) return
    this.#addTo(namedKey(terms), id)
    this.setPaidInParts(creditor, receivable, true)
  }

  #indexPayment({ id, terms }: Indexed): void {
    const folded = foldedNumber(namedNumberOf(terms) ?? '')
    // Do not index a text without digits as an invoice number. A payment list's template may put a word such as "none" into
    // every row, which would make one huge index entry.
    const isNamed = /\d/.test(folded) || terms.receivable !== undefined
    if (isNamed) {
      this.#addTo(namedKey(terms), id)
      this.#indexNumbered({ id, terms })
      if (folded.length > this.lengthMax) this.lengthMax = folded.length
    }
    const texts = namingTextsOf(terms)
    const mark = isNamed && isOneNumber(texts, folded) ? ONLY_OWN_NUMBER : ''
    const prefix = `mention/${this.#group}/${receiverKey(terms.to)}`
    const found = new Set(texts.flatMap((text) => searchTermsIn(text)))
    this.#write(Array.from(found, (term) => [`${prefix} ${term}/${mark}${id}`, id]))
  }

  #indexNumbered({ id, terms }: Omit<Indexed, 'kind'>): void {
    if (terms.endsInvoice === true) return
    const creditor = creditorKey(terms.creditor ?? terms.to)
    const digits = digitsKey(creditor, terms)
    if (digits !== undefined) this.#addTo(digits, id)
    this.#write([
      [`numbered/${this.#group}/${id}`, id],
      [`mention/${this.#group}/${creditor} =${terms.amount}/${id}`, id],
    ])
  }

  /** Adds the payments of a journal that was written without the index of numbered payments, once. */
  #completeNumbered(): Promise<void> {
    const done = `numbered/${this.#group}`
    return this.#comparisons.run(async () => {
      if (this.#journal.get(done) !== undefined) return
      for await (const [key, ids] of this.#journal.entries(below(this.#prefix))) {
        if (!key.startsWith(`${this.#prefix}named/`)) continue
        for (const id of JSON.parse(ids)) {
          const record = this.#operationOf(id)
          if (record === undefined || !isOwnPayment(record)) continue
          const { creditor, receivable, endsInvoice } = record.terms
          this.#indexNumbered(record)
          if (creditor !== undefined && receivable !== undefined && endsInvoice !== true)
            this.setPaidInParts(creditor, receivable, true)
        }
      }
      await this.#journal.write([[done, '1']])
    })
  }

  #addTo(key: string, id: string): void {
    const ids = [...new Set([...this.#listAt<string>(key), id])]
    this.#write([[this.#prefix + key, JSON.stringify(ids)]])
  }

  #operationsAt(key: string): readonly OperationRecord[] {
    const ids = this.#listAt<string>(key)
    return ids.flatMap((id) => this.#operationOf(id) ?? []).filter(mayTakeEffect)
  }

  /** The rows leave the queue in the write that stores the result. A successful row that was found earlier is kept. */
  async #compare(compare: Comparison): Promise<void> {
    const range = below(`uncompared/${this.#group}/`)
    const done: Change[] = []
    for await (const keys of this.#journal.keys(range))
      for (const key of keys) done.push([key, undefined])
    if (done.length === 0) return
    const found = [...(await compare(this.#operationsIn(range)))]
      .filter(([number]) => this.unbatchedRowFor(number)?.state !== 'succeeded')
      .map(([number, { id }]): Change => [`formerPayment/${this.#group}/${number}`, id])
    await this.#journal.write([...found, ...done])
  }

  async *#operationsIn(range: { gt: string; lt: string }): AsyncGenerator<OperationRecord> {
    for await (const [, id] of this.#journal.entries(range)) {
      const record = this.#operationOf(id)
      if (record !== undefined && mayTakeEffect(record)) yield record
    }
  }

  #listAt<T>(key: string): readonly T[] {
    const text = this.#journal.get(this.#prefix + key)
    return text === undefined ? [] : JSON.parse(text)
  }

  /**
   * Writes index entries without waiting. They go into the same write as their operation, so whoever saves the
   * operation learns of a failure.
   */
  #write(changes: readonly Change[]): void {
    if (changes.length > 0) void this.#journal.write(changes)
  }
}

/**
 * Whether the texts mention no number other than the invoice number `folded`: each is either that number, or has no
 * digits, such as "Steel".
 */
const isOneNumber = (texts: readonly string[], folded: string): boolean =>
  texts.every((text) => !/\d/.test(text) || foldedNumber(text) === folded)
