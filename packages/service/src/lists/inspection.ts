/**
 * Checks what can have changed between the request of a batch and its start, or while the service was stopped.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import type { Scope } from '../business/action.ts'
import { amountText, moneyText } from '../business/amounts.ts'
import { fail, problemOf, ServiceError } from '../errors.ts'
import type { OperationStore } from '../operations/operation-store.ts'
import type { Batch } from './batch.ts'
import { traitsOf } from './entries.ts'
import { paymentsSince } from './recent-payments.ts'
import { balanceOf, unitsIn } from './totals.ts'

/** The advice in the message of a batch that has stopped early. */
export const PAY_AGAIN = 'Pay the same file again; no row is paid twice'

/**
 * Refuses the rows that single payments have paid since the batch was requested. `others` are the other running batches of the
 * account. Throws `SERVICE_REFUSED` if no further row may begin, for example because the balance is too low.
 */
export async function inspect(
  scope: Scope & { readonly store: OperationStore },
  batch: Batch,
  others: readonly Batch[],
): Promise<void> {
  const { account, timeMs, totals } = batch.record
  const recent = await paymentsSince(scope.store.lists, { account, timeMs }, batch.rows)
  if (recent.hasLegacyRows)
    fail(
      'SERVICE_REFUSED',
      `an earlier release has paid a list of this account meanwhile. ${PAY_AGAIN}`,
    )
  const singles = groupBy(recent.singles, ({ debt }) => debt)
  const message =
    'a single payment has paid the same amount with this receiver and reference since the list was stored'
  for (const [index, row] of singles.size === 0 ? [] : batch.rows.entries())
    if (row.order !== undefined && singles.get(traitsOf(row).debt)?.pop() !== undefined)
      batch.refuse(index, problemOf(new ServiceError('SERVICE_REFUSED', message)))
  for (const { assetId = '', asset: name } of totals) {
    const asset = { ...(await scope.names.asset(assetId)), name }
    const due = unitsIn(batch.rows, asset, 'notStarted')
    if (due === 0n) continue
    const reserved = others.reduce((sum, { rows }) => sum + unitsIn(rows, asset, 'notStarted'), 0n)
    const free = (await balanceOf(scope, account, asset, assetId)) - reserved
    if (free < due)
      fail(
        'SERVICE_REFUSED',
        `the balance of ${name} is too low: the open rows need ${moneyText(amountText(due, asset), name)}${reserved > 0n ? ' besides those of other batches' : ''}. ${PAY_AGAIN}`,
      )
  }
}
