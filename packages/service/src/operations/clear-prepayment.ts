import type { ScopeWithStore } from '../chain/action.ts'
import { namedNumberOf } from '../chain/invoice-numbers.ts'
import { refuse } from '../errors.ts'
import type { Actor } from '../host.ts'
import { standingOf } from '../invoices/prepayments.ts'
import type { StoredRule } from '../store/settings.ts'
import { hasTwoPeople } from './approval.ts'
import type { OperationStore } from './operation-store.ts'
import type { OperationRecord } from './record.ts'

/**
 * Notes that the books have accounted for a prepayment. That removes a guard against a second payment, so it takes two
 * people under an approval rule.
 */
export async function clearPrepayment(
  scope: ScopeWithStore & { readonly store: OperationStore },
  rule: StoredRule | undefined,
  { id, actor }: { readonly id: string; readonly actor: Actor },
): Promise<OperationRecord> {
  const { store } = scope
  const record = store.get(id) ?? refuse('noSuchOperation')
  if (store.invoices.isCleared(record.id)) return record
  const isPaid = record.state === 'succeeded' && namedNumberOf(record.terms) !== undefined
  if (!isPaid || (await standingOf(scope, record)) !== 'waits') refuse('noPrepayment')
  const areEnough = (all: readonly Actor[]) =>
    rule === undefined || (hasTwoPeople(rule, all) && all.some(({ isPerson }) => isPerson))
  if (!(await store.invoices.clear(record.id, actor, areEnough))) refuse('clearanceAwaits')
  return record
}
