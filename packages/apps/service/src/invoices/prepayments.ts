/**
 * Finds the *prepayments* of a debtor: payments with an invoice number that no invoice has claimed. Either their invoice
 * has not arrived, or it has ended without using them up. A person *clears* one that the books have accounted for.
 * @module
 */
import type { ScopeWithStore, StoredPayment } from '../chain/action.ts'
import type { Debt } from '../chain/group-memory.ts'
import { foldedNumber, namedNumberOf } from '../chain/invoice-numbers.ts'
import { debtsWithNumber, findDebt, membersOf } from './debts.ts'
import { sumFor } from './sums.ts'

/** A page ends after this many payments have been read, even if it is not full. */
const READS_MAX = 500

/** An offer of the rest is no part: it has either ended its invoice as repaid, or paid nothing. */
const partsOf = ({ store }: ScopeWithStore, creditor: string, invoice: Debt) =>
  store.invoices
    .paymentsNaming(creditor, foldedNumber(invoice.invoiceNumber))
    .filter(({ kind }) => kind !== 'makeOffer')

const restOf = (scope: ScopeWithStore, creditor: string, invoice: Debt): bigint =>
  invoice.units - sumFor(invoice, partsOf(scope, creditor, invoice))

/**
 * Whether the parts of an ended invoice are accounted for: it has got exactly its amount, and this member has agreed to that
 * by a confirmation or a rejection. An amount never shows that another invoice has deducted them, so only a person says that.
 */
const isSettled = (scope: ScopeWithStore, creditor: string, invoice: Debt): boolean =>
  invoice.ending === 'repaid' ||
  (restOf(scope, creditor, invoice) === 0n &&
    (invoice.isConfirmed || invoice.ending === 'rejected'))

/** Whether `next` asks for exactly the unpaid rest of a partly paid invoice, so that it cannot include the parts. */
function isRestOf(scope: ScopeWithStore, creditor: string, invoice: Debt, next: Debt): boolean {
  const rest = restOf(scope, creditor, invoice)
  return invoice.assetId === next.assetId && rest === next.units && rest < invoice.units
}

/**
 * Returns `waits` if no invoice claims a payment, `open` if an open one does, and `settled` if that has ended. A part counts
 * as settled for the invoice `next` alone, if that asks for the rest.
 */
export async function standingOf(
  scope: ScopeWithStore,
  { id, terms }: StoredPayment,
  next?: Debt,
): Promise<'waits' | 'open' | 'settled'> {
  if (scope.store.invoices.isCleared(id)) return 'settled'
  const memberOf = await membersOf(scope)
  const creditor = memberOf(terms.creditor ?? terms.to ?? '')
  const invoices = (await debtsWithNumber(scope, creditor, namedNumberOf(terms) ?? '')).filter(
    (one) => memberOf(one.creditor.address) === creditor,
  )
  if (invoices.some(({ ending }) => ending === undefined)) return 'open'
  const isAccounted = (one: Debt): boolean =>
    isSettled(scope, creditor, one) || (next !== undefined && isRestOf(scope, creditor, one, next))
  return invoices.some(isAccounted) ? 'settled' : 'waits'
}

/** Yields the other invoices of this creditor for which parts were paid, until their money is accounted for. */
async function* paidInParts(scope: ScopeWithStore, creditor: string, invoice: Debt) {
  for (const number of scope.store.invoices.paidInParts(creditor)) {
    if (number >= invoice.number) continue
    const other = scope.group.invoices.endedDebts.get(number) ?? (await findDebt(scope, number))
    if (other !== undefined) yield other
  }
}

/**
 * Yields the prepayments that may be meant for an invoice which this member has yet to confirm: those with its amount, and
 * the parts of an earlier invoice that it may correct.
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
  for await (const one of invoices.paymentsWithAmount(creditor, invoice.amount))
    if (one.terms.receivable === undefined && (await standingOf(scope, one)) === 'waits') yield one
  for await (const ended of paidInParts(scope, creditor, invoice)) {
    if (ended.ending === undefined) continue
    const parts = partsOf(scope, creditor, ended).filter(({ id }) => !invoices.isCleared(id))
    if (parts.length === 0 || isSettled(scope, creditor, ended))
      invoices.setPaidInParts(creditor, ended.number, false)
    else if ((await standingOf(scope, parts[0]!, invoice)) === 'waits') yield* parts
  }
}

/** Finds an open invoice of the same creditor whose unpaid rest this invoice asks for again. */
export async function invoiceWithRest(
  scope: ScopeWithStore,
  creditor: string,
  invoice: Debt,
): Promise<Debt | undefined> {
  for await (const other of paidInParts(scope, creditor, invoice))
    if (other.ending === undefined && isRestOf(scope, creditor, other, invoice)) return other
  return undefined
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
