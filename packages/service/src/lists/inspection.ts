/**
 * Checks a stored payment list again just before its rows are paid, because the balance and other payments can have
 * changed while it awaited approval or the service was stopped.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import type { Scope } from '../chain/action.ts'
import { amountText, moneyText } from '../chain/amounts.ts'
import { fail, problemOf, ServiceError } from '../errors.ts'
import type { Batch } from './batch.ts'
import { traitsOf } from './entries.ts'
import { paymentsSince, type RecentParts } from './recent-payments.ts'
import { balanceOf, unitsIn } from './totals.ts'

/** The advice at the end of the error message when paying a payment list has stopped early. */
export const PAY_AGAIN = 'Pay the same file again; no row is paid twice'

/**
 * Checks a stored payment list before its rows are paid. It refuses each row that a single payment has paid since the
 * list was uploaded. Throws `SERVICE_REFUSED` if no further row may be paid, for example because the balance is too
 * low. `others` are the account's other running lists, which need part of that balance.
 */
export async function inspect(
  scope: Scope & RecentParts,
  batch: Batch,
  others: readonly Batch[],
): Promise<void> {
  const { account, timeMs, totals } = batch.record
  const recent = await paymentsSince(scope, { account, timeMs }, batch.rows)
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
