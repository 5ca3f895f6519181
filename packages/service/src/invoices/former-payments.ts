/**
 * The payments of releases up to 0.3.0, which indexed no reference and did not store the column of invoices. Such a release can
 * have run before each start. So the first look at an invoice after a start indexes the payments since the last comparison.
 * @module
 */
import type { ScopeWithStore, StoredPayment } from '../business/action.ts'
import type { Debt } from '../business/group-memory.ts'
import { isListRow } from '../lists/keys.ts'
import { ownDebts } from './debts.ts'

/** A row of such a release that has the amount of an invoice which was open at the upgrade, and names no other. */
export async function formerPaymentOf(
  scope: ScopeWithStore,
  { number }: Debt,
): Promise<StoredPayment | undefined> {
  const memory = scope.group.invoices
  if (!memory.hasComparedFormerPayments)
    await memory.formerComparisons.run(async () => {
      if (memory.hasComparedFormerPayments) return
      const untilMs = scope.group.nowMs()
      await scope.store.invoices.saveFormerPayments(await compare(scope), untilMs)
      memory.hasComparedFormerPayments = true
    })
  return scope.store.invoices.formerPaymentOf(number)
}

/** The rows by the numbers of their receivables. */
async function compare(scope: ScopeWithStore): Promise<ReadonlyMap<number, StoredPayment>> {
  scope.group.invoices.debts.forget('')
  const debts = await ownDebts(scope)
  // Equal rows find the same array, so that many rows and many invoices of one amount are not multiplied.
  const payments = new Map<readonly Debt[], StoredPayment>()
  const { lists, invoices } = scope.store
  for await (const payment of lists.unbatchedSince(invoices.comparedUntilMs())) {
    invoices.index(payment)
    const { to = '', amount, reference: text = '' } = payment.terms
    if (!isListRow(payment) || debts.namedIn({ text }, { to, amount }).length > 0) continue
    keepCertain(payments, debts.withAmount(to, amount), payment)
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
