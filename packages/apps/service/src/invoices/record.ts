/**
 * Gathers all that a debtor knows about one invoice, identified by creditor and invoice number (ADR 0059). The record
 * joins the receivable on the chain with the payments in the journal, so it also exists before the invoice arrives and
 * after it has ended.
 * @module
 */
import { offerStateAt, readOffer } from '@bcos-ts/privacy/internal'
import type { InvoiceSums, Terms } from '../api/types.ts'
import type { ActionScope, InvoicePayment, StoredPayment } from '../chain/action.ts'
import { amountText } from '../chain/amounts.ts'
import type { Debt } from '../chain/group-memory.ts'
import { foldedNumber, namedNumberOf, namingTextsOf } from '../chain/invoice-numbers.ts'
import { linkAccountsOf } from '../chain/links.ts'
import { haveSameDigits, matcherOf } from '../chain/number-index.ts'
import { debtsWithNumber, type MemberOf, membersOf } from './debts.ts'
import { prepaymentsFor, standingOf } from './prepayments.ts'
import { largestFor, sumFor } from './sums.ts'
import { unbatchedRowFor } from './unbatched-rows.ts'

export interface InvoiceRecord {
  /** The creditor: the name of a member, or an address without a member. */
  readonly creditor: string
  readonly invoiceNumber: string
  /** The invoice as the chain has it. `undefined` until the creditor has put it there. */
  readonly invoice: Debt | undefined
  /**
   * A second open invoice that fits the same receiver and invoice number equally well, so that a payment for that
   * number is ambiguous.
   */
  readonly rival?: Debt | undefined
  /** The payments that name the invoice in their field `invoiceNumber` but leave it open, such as instalments and prepayments. */
  readonly payments: readonly InvoicePayment[]
  /**
   * The full repayments of the invoice, and the offers to pay its remainder. Each would close the invoice, so at most
   * one of them can take effect.
   */
  readonly endings: readonly InvoicePayment[]
  /** The payments that may have been meant for the invoice: they mention it in free text, or are prepayments that resemble it. */
  readonly mentions: readonly InvoicePayment[]
  /** Whether this member has confirmed the invoice, or is signing its confirmation. */
  readonly isConfirmed: boolean
}

/**
 * Collects the invoice with this number and all payments for it. `receiver` is the creditor, or the owner of a
 * confirmed invoice.
 */
export async function findRecord(
  scope: ActionScope,
  receiver: string,
  invoiceNumber: string,
): Promise<InvoiceRecord> {
  const debts = await debtsWithNumber(scope, receiver, invoiceNumber)
  const memberOf = await membersOf(scope)
  // Several invoices can have this number, so rank them. Confirmed ones come first, because this member confirms each number
  // of a creditor only once. Next come open ones. Last, invoices that the receiver has issued rank before those that it got
  // from another creditor.
  const rankOf = ({ isConfirmed, ending, creditor }: Debt): number =>
    4 * Number(!isConfirmed) +
    2 * Number(ending !== undefined) +
    Number(memberOf(creditor.address) !== memberOf(receiver))
  const [invoice, next] = debts.toSorted((a, b) => rankOf(a) - rankOf(b) || b.number - a.number)
  if (invoice === undefined) return collect(scope, receiver, invoiceNumber, undefined)
  const isRival =
    next !== undefined && next.ending === undefined && rankOf(next) === rankOf(invoice)
  return { ...(await recordOf(scope, invoice)), rival: isRival ? next : undefined }
}

export const recordOf = (scope: ActionScope, invoice: Debt): Promise<InvoiceRecord> =>
  collect(scope, invoice.creditor.address, invoice.invoiceNumber, invoice)

type Role = 'payments' | 'endings' | 'mentions'

async function collect(
  scope: ActionScope,
  party: string,
  invoiceNumber: string,
  invoice: Debt | undefined,
): Promise<InvoiceRecord> {
  const memberOf = await membersOf(scope)
  const subject = { creditor: memberOf(party), invoiceNumber, invoice }
  const found = { payments: [], endings: [], mentions: [] } as Record<Role, InvoicePayment[]>
  const { isConfirmed, sinceMs } = confirmationOf(scope, invoice)
  const seen = new Set([scope.operation?.key])
  for await (const [role, payment] of paymentsOf(scope, subject, party)) {
    if (role === undefined || payment === undefined || seen.has(payment.key)) continue
    seen.add(payment.key)
    const isOverruled = payment.state === 'succeeded' && payment.timeMs < sinceMs
    if (!isOverruled && isAhead(payment, scope)) found[role].push(payment)
  }
  return { ...subject, ...found, isConfirmed }
}

/**
 * Whether an invoice is confirmed or about to be, and from which time its payments count. A confirmation in full
 * declares that the earlier payments were for something else.
 */
function confirmationOf(scope: ActionScope, invoice: Debt | undefined) {
  const confirmation = invoice && scope.store.invoices.confirmationOf(invoice.number)
  const isOnChain = invoice?.isConfirmed === true
  return {
    isConfirmed: isOnChain || confirmation !== undefined,
    sinceMs: isOnChain && confirmation?.terms.paysInFull ? confirmation.timeMs : 0,
  }
}

/** Yields each payment that may concern an invoice, with its role. The first role of a payment counts. */
async function* paymentsOf(
  scope: ActionScope,
  subject: Subject,
  party: string,
): AsyncGenerator<readonly [Role | undefined, InvoicePayment | undefined]> {
  const { creditor, invoiceNumber, invoice } = subject
  const memberOf = await membersOf(scope)
  const [roleOf, resembles] = [rolesIn(subject, memberOf), likenessIn(subject, memberOf)]
  for await (const payment of candidatesOf(scope, subject, party)) {
    // A cleared prepayment was refunded or deducted elsewhere, so it pays no later invoice with its number.
    if (invoice?.ending === undefined && scope.store.invoices.isCleared(payment.id)) continue
    const role = roleOf(payment)
    if (role !== undefined) yield [role, await presentStateOf(scope, payment, invoice)]
    else if (resembles(payment) && (await standingOf(scope, payment, invoice)) === 'waits')
      yield ['mentions', payment]
  }
  if (invoice !== undefined) {
    yield ['mentions', await unbatchedRowFor(scope, invoice)]
    for await (const one of prepaymentsFor(scope, creditor, invoice)) yield ['mentions', one]
  }
  for await (const order of ordersInto(scope, subject, party)) yield [roleOf(order), order]
  if (scope.operation === undefined)
    for (const row of scope.waitingRows(foldedNumber(invoiceNumber))) yield [roleOf(row), row]
}

/**
 * Whether another payment for an invoice counts as earlier than the operation that is being checked: it is already
 * sent, or was requested no later. So of two unsigned payments that together overpay the invoice, only the later one is
 * refused.
 */
export const isAhead = ({ state, timeMs }: InvoicePayment, { operation }: ActionScope): boolean =>
  state === 'sent' || state === 'succeeded' || timeMs <= (operation?.timeMs ?? Infinity)

type Subject = Pick<InvoiceRecord, 'creditor' | 'invoiceNumber' | 'invoice'>

/**
 * Returns the members to whom a payment for this invoice can have gone: its creditor and, once we have confirmed the
 * invoice, its owner. The owner of an unconfirmed one is ignored, because any member can make up an invoice and give it
 * away.
 */
const receiversOf = ({ creditor, invoice }: Subject, memberOf: MemberOf): readonly string[] =>
  invoice?.isConfirmed === true ? [creditor, memberOf(invoice.owner.address)] : [creditor]

async function* candidatesOf(
  scope: ActionScope,
  subject: Subject,
  party: string,
): AsyncGenerator<StoredPayment> {
  const { invoices } = scope.store
  const { creditor, invoiceNumber, invoice } = subject
  if (invoice !== undefined) yield* invoices.paymentsFor(invoice.number)
  for (const name of new Set([creditor, party]))
    yield* invoices.paymentsNaming(name, foldedNumber(invoiceNumber))
  const receivers = receiversOf(subject, await membersOf(scope))
  yield* invoices.paymentsMentioning([...receivers, party], invoiceNumber, invoice !== undefined)
}

/**
 * Yields the transfers between groups that may have paid this invoice: this member ordered them in another group, for
 * the creditor in this one.
 */
async function* ordersInto(
  scope: ActionScope,
  subject: Subject,
  party: string,
): AsyncGenerator<InvoicePayment> {
  const { group } = scope
  if (linkAccountsOf(group, await group.parties.members()).length === 0) return
  const receivers = [...receiversOf(subject, await membersOf(scope)), party]
  const { accounts } = await group.parties.self()
  for (const number of new Set(accounts.flatMap((one) => one.group ?? []))) {
    const other = number === group.number ? undefined : await scope.otherScope(String(number))
    if (other === undefined) continue
    await other.followChain()
    for await (const one of other.store.invoices.paymentsMentioning(
      receivers,
      subject.invoiceNumber,
      subject.invoice !== undefined,
    ))
      if (one.terms.transfer?.group === group.number && !(await isReturned(other, one)))
        // Drop `keptInvoices`, because its receivable numbers refer to the group in which the transfer was ordered, and not
        // to this one.
        yield { ...one, terms: { ...one.terms, keptInvoices: [] } }
  }
}

/**
 * Returns a function that classifies a payment for one invoice as a partial payment (`payments`), a repayment
 * (`endings`), or a mere mention in free text (`mentions`). It returns `undefined` for an unrelated payment.
 */
function rolesIn(
  subject: Subject,
  memberOf: MemberOf,
): (payment: InvoicePayment) => Role | undefined {
  const { invoiceNumber, invoice } = subject
  const folded = foldedNumber(invoiceNumber)
  const receivers = receiversOf(subject, memberOf)
  const matches = matcherOf(invoiceNumber, invoice?.amount ?? '')
  const isToReceiver = ({ to = '' }: Terms): boolean => receivers.includes(memberOf(to))
  const isOfCreditor = (terms: Terms): boolean =>
    terms.creditor === undefined
      ? isToReceiver(terms)
      : memberOf(terms.creditor) === subject.creditor
  // Search a payment's free texts only if its field `invoiceNumber` has not already tied it to a receivable.
  const isInText = (terms: Terms): boolean =>
    terms.receivable === undefined &&
    isToReceiver(terms) &&
    namingTextsOf(terms).some((text) => matches({ text }, terms.amount))
  const receivable = invoice?.number ?? 0
  return (payment) => {
    const { terms } = payment
    if (terms.receivable === receivable) return isEnding(payment) ? 'endings' : 'payments'
    // The rest of an unconfirmed invoice names its creditor, and counts for a copy of that invoice as its parts do.
    if (isEnding(payment) && (payment.kind !== 'makeOffer' || terms.creditor === undefined))
      return undefined
    const isKept = terms.keptInvoices?.includes(receivable) === true
    if (foldedNumber(namedNumberOf(terms) ?? '') === folded)
      return isKept || isOfCreditor(terms) ? 'payments' : undefined
    return isKept || isInText(terms) ? 'mentions' : undefined
  }
}

/**
 * Returns a function that tests whether a payment with another invoice number, or another creditor, resembles one for this
 * open invoice: it went to its creditor or owner, and its number has the same digits.
 */
function likenessIn(subject: Subject, memberOf: MemberOf): (payment: InvoicePayment) => boolean {
  const { invoice, invoiceNumber } = subject
  if (invoice === undefined || invoice.ending !== undefined) return () => false
  const receivers = receiversOf(subject, memberOf)
  return (payment) =>
    !isEnding(payment) &&
    receivers.includes(memberOf(payment.terms.to ?? '')) &&
    haveSameDigits(namedNumberOf(payment.terms) ?? '', invoiceNumber)
}

const isEnding = ({ kind, terms }: InvoicePayment): boolean =>
  kind === 'repayReceivable' || kind === 'makeOffer' || terms.endsInvoice === true

const isReturned = async (scope: ActionScope, { result }: StoredPayment): Promise<boolean> =>
  result?.transfer !== undefined && scope.isReturned(result.transfer)

/**
 * Returns a payment with its present state, or `undefined` if it has paid nothing in the end. A successful operation is
 * not always a payment: the issuer can refund a transfer between groups, and an offer pays only when the invoice's
 * owner accepts it.
 */
async function presentStateOf(
  scope: ActionScope,
  payment: StoredPayment,
  invoice: Debt | undefined,
): Promise<InvoicePayment | undefined> {
  const { kind, state, result } = payment
  if (state !== 'succeeded') return payment
  if (await isReturned(scope, payment)) return undefined
  if (kind !== 'makeOffer' || result?.offer === undefined) return payment
  const { offer } = await readOffer(scope.group.hidden, result.offer)
  const now = offerStateAt(offer, scope.group.nowMs())
  // A former owner can no longer accept its offer.
  const isOvertaken =
    invoice?.number === payment.terms.receivable && invoice?.owner.address !== offer.to
  if (now === 'open' && !isOvertaken) return { ...payment, state: 'sent' }
  return now === 'settled' ? payment : undefined
}

const isPaid = ({ state }: InvoicePayment): boolean => state === 'succeeded'

/**
 * Sums what is paid, waiting and open of an invoice. A payment that is only a mention does not lower the open amount.
 */
export function sumsOf(invoice: Debt, { payments, endings, mentions }: InvoiceRecord): InvoiceSums {
  const isOpen = invoice.ending === undefined
  const paid = sumFor(invoice, [...payments, ...endings].filter(isPaid))
  const waiting =
    sumFor(
      invoice,
      payments.filter((one) => !isPaid(one)),
    ) + (isOpen ? largestFor(invoice, endings) : 0n)
  const open = isOpen ? invoice.units - paid - waiting : 0n
  return {
    paidAmount: amountText(paid, invoice),
    waitingAmount: amountText(waiting, invoice),
    mentionedAmount: amountText(sumFor(invoice, mentions), invoice),
    openAmount: amountText(open > 0n ? open : 0n, invoice),
  }
}
