/**
 * Payments that no open invoice has stopped, and that may have paid one.
 *
 * A payment can be older than its invoice, so each repayment searches the references of all payments to its creditor.
 * Releases up to 0.3.0 stopped no payment and indexed no reference, and such a release can have run before each start. The first
 * confirmation or repayment after a start therefore indexes the payments since the last comparison, and compares them with the open invoices.
 * @module
 */
import type { Terms } from '../api/types.ts'
import type { ScopeWithStore, StoredPayment } from '../business/action.ts'
import { moneyText } from '../business/amounts.ts'
import { isSameAsset } from '../business/asset-claims.ts'
import type { Debt } from '../business/group-memory.ts'
import { moneyOf } from '../business/money.ts'
import { fail } from '../errors.ts'
import { isListRow } from '../lists/keys.ts'
import { ownDebts } from './debts.ts'
import { namingTextsOf } from './numbers.ts'
import { restAdvice } from './terms-text.ts'

/** Throws `SERVICE_REFUSED` if such a payment may have paid the invoice. `insisting` says how to repay it all the same. */
export async function assertNoFormerPayment(
  scope: ScopeWithStore,
  repayment: Terms,
  insisting: string,
): Promise<void> {
  const { receivable = 0, invoiceNumber } = repayment
  await compareOnce(scope)
  const payment =
    scope.store.invoices.formerPaymentOf(receivable) ?? (await firstPrepaymentOf(scope, receivable))
  if (payment === undefined) return
  const { amount, asset, to, reference } = payment.terms
  const day = new Date(payment.timeMs).toISOString().slice(0, 10)
  const source = isListRow(payment) ? 'in a list' : 'as a single payment'
  const text = reference ? `with the reference ${JSON.stringify(reference)}` : 'without a reference'
  const { isHidden } = (await moneyOf(scope, repayment)).asset
  fail(
    'SERVICE_REFUSED',
    `invoice ${receivable} (no. ${JSON.stringify(invoiceNumber)}) may be paid already, so nothing was paid now: this member sent ${moneyText(amount, asset)} to ${to} on ${day} (UTC), ${source} ${text}. "bcos-ts payments" shows whether there were more. If nothing is left to pay, ask the owner to run "bcos-ts invoice cancel ${receivable}". If a part is left, ${restAdvice(receivable, isHidden)}. If all is left, ${insisting}`,
  )
}

/** Its creditor could sell a confirmed invoice, and the member would owe the buyer. A deposit does not stop the confirmation. */
export async function assertNotPrepaid(scope: ScopeWithStore, confirmation: Terms): Promise<void> {
  const { receivable = 0, invoiceNumber, amount, asset, paysInFull } = confirmation
  if (paysInFull === true || invoiceNumber === undefined) return
  await compareOnce(scope)
  const owed = await moneyOf(scope, confirmation)
  let paidUnits = 0n
  for await (const { terms } of prepaymentsOf(scope, receivable)) {
    const paid = await moneyOf(scope, terms)
    if (isSameAsset(paid.asset, owed.asset)) paidUnits += paid.units
    if (paidUnits < owed.units) continue
    fail(
      'SERVICE_REFUSED',
      `invoice ${receivable} (no. ${JSON.stringify(invoiceNumber)}) may be paid already, so it was not confirmed: this member has sent at least ${moneyText(amount, asset)} to ${terms.to} with that number. If it is paid, run "bcos-ts invoice reject ${receivable}". If you owe it all the same, run "bcos-ts invoice confirm ${receivable} --in-full" (paysInFull in the API)`,
    )
  }
}

/** The payments to the creditor that name the invoice. One that awaits approval has its own refusal. */
async function* prepaymentsOf(
  scope: ScopeWithStore,
  receivable: number,
): AsyncGenerator<StoredPayment, undefined> {
  const debts = await ownDebts(scope)
  const debt = debts.ofReceivable(receivable)
  if (debt === undefined) return
  const { creditor, invoiceNumber } = debt
  const isNaming = ({ terms }: StoredPayment): boolean =>
    namingTextsOf(terms).some((reference) => debts.namedBy({ ...terms, reference }).includes(debt))
  const member = creditor.registeredBy ?? creditor.name
  for await (const payment of scope.store.invoices.paymentsMentioning(member, invoiceNumber))
    if (payment.state !== 'awaitingApproval' && isNaming(payment)) yield payment
}

async function firstPrepaymentOf(
  scope: ScopeWithStore,
  receivable: number,
): Promise<StoredPayment | undefined> {
  const payments = prepaymentsOf(scope, receivable)
  const { value } = await payments.next()
  await payments.return(undefined)
  return value
}

function compareOnce(scope: ScopeWithStore): Promise<void> {
  const memory = scope.group.invoices
  return memory.formerComparisons.run(async () => {
    if (memory.hasComparedFormerPayments) return
    const untilMs = scope.group.nowMs()
    await scope.store.invoices.saveFormerPayments(await compare(scope), untilMs)
    memory.hasComparedFormerPayments = true
  })
}

/** A payment by the number of its receivable. It names the invoice, or is a row of a list with its amount. */
async function compare(scope: ScopeWithStore): Promise<ReadonlyMap<number, StoredPayment>> {
  scope.group.invoices.debts.forget('')
  const debts = await ownDebts(scope)
  // Equal rows find the same array, so that many rows and many invoices of one amount are not multiplied.
  const payments = new Map<readonly Debt[], StoredPayment>()
  const { lists, invoices } = scope.store
  for await (const payment of lists.unbatchedSince(invoices.comparedUntilMs())) {
    invoices.indexReference(payment)
    const { terms } = payment
    const named = debts.namedBy(terms)
    // Those releases did not store the column of invoices, so a row can be for any invoice of its amount.
    const paid = named.length === 0 && isListRow(payment) ? debts.withAmount(terms) : named
    if (paid.length > 0) keepCertain(payments, paid, payment)
  }
  const found = new Map<number, StoredPayment>()
  for (const [paid, payment] of payments)
    for (const { number } of paid) keepCertain(found, number, payment)
  return found
}

/** An unfinished payment can still end without effect, so it replaces no other. */
function keepCertain<TKey>(kept: Map<TKey, StoredPayment>, key: TKey, payment: StoredPayment) {
  if (payment.state === 'succeeded' || !kept.has(key)) kept.set(key, payment)
}
