/**
 * Finds the invoices that an *unbatched row* may have paid: a row of a payment list that was stored without a batch. Such
 * a row lacks the cell of its invoice column, so only its receiver and amount lead to an invoice. The journal gets these
 * rows from its migration, a backup or the chain, and each is compared once with the invoices that are open then.
 * @module
 */
import type { ScopeWithStore, StoredPayment } from '../chain/action.ts'
import type { Debt } from '../chain/group-memory.ts'
import { ownDebts } from './debts.ts'

/** Returns an unbatched row that may have paid this invoice: it has the invoice's amount, and names no invoice. */
export async function unbatchedRowFor(
  scope: ScopeWithStore,
  { number }: Debt,
): Promise<StoredPayment | undefined> {
  await scope.store.invoices.compareQueued((rows) => compare(scope, rows))
  return scope.store.invoices.unbatchedRowFor(number)
}

/** Returns, by receivable number, the rows that may have paid an open invoice. */
async function compare(
  scope: ScopeWithStore,
  rows: AsyncIterable<StoredPayment>,
): Promise<ReadonlyMap<number, StoredPayment>> {
  scope.group.invoices.debts.forget('')
  const debts = await ownDebts(scope)
  // Key the payments by the array of invoices that they match. Payments with the same receiver and amount get the same array
  // object, so the work grows with payments plus invoices, and not with their product.
  const payments = new Map<readonly Debt[], StoredPayment>()
  for await (const payment of rows) {
    const { to = '', amount, reference: text = '' } = payment.terms
    if (debts.namedIn({ text }, { to, amount }).length === 0)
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
