/**
 * Finds payments for invoices that releases up to 0.3.0 have made. Those releases indexed no reference, and did not store a list's
 * invoice column. Such a release can have run before any start. So the first check of an invoice after a start indexes the payments
 * since the last comparison.
 * @module
 */
import type { ScopeWithStore, StoredPayment } from '../business/action.ts'
import type { Debt } from '../business/group-memory.ts'
import { isListRow } from '../lists/keys.ts'
import { ownDebts } from './debts.ts'

/**
 * Returns a list row of an older release that may have paid this invoice: it has the invoice's amount, and names no invoice. Only
 * invoices that were open at the upgrade can have one.
 */
export async function legacyPaymentOf(
  scope: ScopeWithStore,
  { number }: Debt,
): Promise<StoredPayment | undefined> {
  const memory = scope.group.invoices
  if (!memory.hasComparedLegacyPayments)
    await memory.legacyComparisons.run(async () => {
      if (memory.hasComparedLegacyPayments) return
      const untilMs = scope.group.nowMs()
      await scope.store.invoices.saveLegacyPayments(await compare(scope), untilMs)
      memory.hasComparedLegacyPayments = true
    })
  return scope.store.invoices.legacyPaymentOf(number)
}

/**
 * Compares the payments since the last comparison with the open invoices. Returns the rows that may have paid one, by receivable
 * number.
 */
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

/** Stores a payment under a key. An unfinished payment replaces no other, because it can still end without effect. */
function keepCertain<TKey>(kept: Map<TKey, StoredPayment>, key: TKey, payment: StoredPayment) {
  if (payment.state === 'succeeded' || !kept.has(key)) kept.set(key, payment)
}
