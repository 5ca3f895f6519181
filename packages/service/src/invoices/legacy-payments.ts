/**
 * Finds payments that releases up to 0.3.0 may have made for invoices. Those releases did not index the reference texts
 * of payments, and did not store the invoice column of a payment list. Such a release may have used the journal since
 * this one last ran. So after each start, the first check of an invoice indexes all payments since the previous such
 * pass.
 * @module
 */
import type { ScopeWithStore, StoredPayment } from '../business/action.ts'
import type { Debt } from '../business/group-memory.ts'
import { isListRow } from '../lists/keys.ts'
import { ownDebts } from './debts.ts'

/**
 * Returns a row of a payment list, paid by an older release, that may have paid this invoice: it has the invoice's
 * amount, and names no invoice. Only invoices that were open at the upgrade can have one.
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
 * Indexes the payments that older releases may have made since the last pass, and compares them with the open invoices.
 * Returns, by receivable number, the rows of payment lists that may have paid an invoice.
 */
async function compare(scope: ScopeWithStore): Promise<ReadonlyMap<number, StoredPayment>> {
  scope.group.invoices.debts.forget('')
  const debts = await ownDebts(scope)
  // Key the payments by the array of invoices that they match. Payments with the same receiver and amount get the same array
  // object, so the work grows with payments plus invoices, and not with their product.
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

/**
 * Stores a payment in the map. Only a successful payment replaces an existing entry, because an unfinished one can
 * still end without effect.
 */
function keepCertain<TKey>(kept: Map<TKey, StoredPayment>, key: TKey, payment: StoredPayment) {
  if (payment.state === 'succeeded' || !kept.has(key)) kept.set(key, payment)
}
