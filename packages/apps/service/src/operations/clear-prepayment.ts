import type { ActionScope } from '../chain/action.ts'
import { namedNumberOf } from '../chain/invoice-numbers.ts'
import { refuse } from '../errors.ts'
import type { Actor } from '../host.ts'
import { findDebt } from '../invoices/debts.ts'
import { standingOf } from '../invoices/prepayments.ts'
import { recordOf } from '../invoices/record.ts'
import { sumFor } from '../invoices/sums.ts'
import type { StoredRule } from '../store/settings.ts'
import { hasTwoPeople } from './approval.ts'
import { assertMayDecide } from './decisions.ts'
import type { OperationStore } from './operation-store.ts'
import type { OperationRecord } from './record.ts'

/**
 * Notes that the books have accounted for a prepayment. That removes a guard against a second payment, so it takes two
 * people under an approval rule.
 */
export async function clearPrepayment(
  scope: ActionScope & { readonly store: OperationStore },
  rule: StoredRule | undefined,
  { id, actor }: { readonly id: string; readonly actor: Actor },
): Promise<OperationRecord> {
  const { store } = scope
  const record = store.get(id) ?? refuse('noSuchOperation')
  if (store.invoices.isCleared(record.id)) return record
  const isPaid = record.state === 'succeeded' && namedNumberOf(record.terms) !== undefined
  if (!isPaid || (await standingOf(scope, record)) !== 'waits') refuse('noPrepayment')
  await assertNotDeducted(scope, record)
  if (rule !== undefined) assertMayDecide(rule, actor)
  const areEnough = (all: readonly Actor[]) => rule === undefined || hasTwoPeople(rule, all)
  if (!(await store.invoices.clear(record.id, actor, areEnough))) refuse('clearanceAwaits')
  return record
}

/** An open invoice whose parts lack exactly this prepayment would ask for it again once it is cleared. */
async function assertNotDeducted(
  scope: ActionScope,
  { key, terms }: OperationRecord,
): Promise<void> {
  for (const receivable of scope.store.invoices.paidInParts(terms.creditor ?? terms.to ?? '')) {
    const invoice = await findDebt(scope, receivable)
    if (invoice === undefined || invoice.ending !== undefined) continue
    const { payments, mentions } = await recordOf(scope, invoice)
    const deducted = mentions.filter((one) => one.key === key)
    const isPaid = [deducted, mentions].some(
      (some) => sumFor(invoice, [...payments, ...some]) === invoice.units,
    )
    if (payments.length > 0 && deducted.length > 0 && isPaid)
      refuse('deductedPrepayment', { receivable })
  }
}
