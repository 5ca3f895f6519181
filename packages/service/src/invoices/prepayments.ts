/**
 * Finds the *prepayments* of a debtor: payments with an invoice number that no invoice has claimed. Either their invoice
 * has not arrived, or it was cancelled or rejected before it was paid in full.
 * @module
 */
import type { ScopeWithStore, StoredPayment } from '../chain/action.ts'
import { amountText } from '../chain/amounts.ts'
import type { Debt } from '../chain/group-memory.ts'
import { foldedNumber, namedNumberOf } from '../chain/invoice-numbers.ts'
import { debtsWithNumber, findDebt, membersOf } from './debts.ts'
import { sumFor } from './sums.ts'

/** A page ends after this many payments have been read, even if it is not full. */
const READS_MAX = 500

const partsOf = ({ store }: ScopeWithStore, creditor: string, invoice: Debt) =>
  store.invoices.paymentsNaming(creditor, foldedNumber(invoice.invoiceNumber))

/**
 * Whether an ended invoice has got all that it asked for, or another invoice asks for exactly its rest: one that this
 * member has confirmed since, or one with the amount `next`.
 */
function isSettled(scope: ScopeWithStore, creditor: string, invoice: Debt, next?: string): boolean {
  const parts = partsOf(scope, creditor, invoice)
  const units = invoice.units - sumFor(invoice, parts)
  if (invoice.ending === 'repaid' || units <= 0n) return true
  const rest = amountText(units, invoice)
  return rest === next || isBefore(parts, scope.store.invoices.lastConfirmationMs(creditor, rest))
}

const isBefore = (parts: readonly StoredPayment[], timeMs: number): boolean =>
  parts.every((one) => one.timeMs < timeMs)

/** Returns `waits` if no invoice claims a payment, `open` if an open one does, and `settled` if that has ended. */
export async function standingOf(
  scope: ScopeWithStore,
  { terms }: StoredPayment,
  next?: Pick<Debt, 'amount'>,
): Promise<'waits' | 'open' | 'settled'> {
  const memberOf = await membersOf(scope)
  const creditor = memberOf(terms.creditor ?? terms.to ?? '')
  const invoices = (await debtsWithNumber(scope, creditor, namedNumberOf(terms) ?? '')).filter(
    (one) => memberOf(one.creditor.address) === creditor,
  )
  if (invoices.some(({ ending }) => ending === undefined)) return 'open'
  return invoices.some((one) => isSettled(scope, creditor, one, next?.amount)) ? 'settled' : 'waits'
}

/**
 * Yields the prepayments that may be meant for an invoice which this member has yet to confirm: those with its amount, and
 * the parts of an earlier invoice that it may correct. A prepayment stops only until a confirmation has overruled it.
 */
export async function* prepaymentsFor(
  scope: ScopeWithStore,
  creditor: string,
  invoice: Debt,
): AsyncGenerator<StoredPayment> {
  const { invoices } = scope.store
  if (invoice.isConfirmed || invoice.ending !== undefined) return
  if (partsOf(scope, creditor, invoice).length > 0)
    invoices.setPaidInParts(creditor, invoice.number, true)
  const equalSinceMs = invoices.lastConfirmationMs(creditor, invoice.amount)
  for await (const one of invoices.paymentsWithAmount(creditor, invoice.amount)) {
    const isNew = one.timeMs > equalSinceMs && one.terms.receivable === undefined
    if (isNew && (await standingOf(scope, one)) === 'waits') yield one
  }
  for (const number of invoices.paidInParts(creditor).filter((one) => one < invoice.number)) {
    const ended = scope.group.invoices.endedDebts.get(number) ?? (await findDebt(scope, number))
    if (ended?.ending === undefined) continue
    const parts = partsOf(scope, creditor, ended)
    const isOverruled = isBefore(parts, invoices.lastConfirmationMs(creditor, 'inFull'))
    if (isOverruled || isSettled(scope, creditor, ended))
      invoices.setPaidInParts(creditor, number, false)
    else if ((await standingOf(scope, parts[0]!, invoice)) === 'waits') yield* parts
  }
}

/** Returns the ids of the prepayments after `cursor`. A payment whose invoice is settled leaves the index. */
export async function listPrepayments(
  scope: ScopeWithStore,
  { cursor = '', limit }: { readonly cursor?: string | undefined; readonly limit: number },
): Promise<{ readonly ids: readonly string[]; readonly next?: string }> {
  const { invoices } = scope.store
  const ids: string[] = []
  let reads = 0
  for await (const one of invoices.numberedPayments(cursor)) {
    const standing = await standingOf(scope, one)
    if (standing === 'settled') invoices.forgetNumbered(one.id)
    if (standing === 'waits') ids.push(one.id)
    if (ids.length === limit || ++reads === READS_MAX) return { ids, next: one.id }
  }
  return { ids }
}
