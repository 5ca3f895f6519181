/**
 * Checks a stored payment list again just before its rows are paid, because the balance and other payments can have
 * changed while it awaited approval or the service was stopped.
 * @module
 */
import { groupBy } from '@bcos-ts/common/internal'
import type { Scope } from '../chain/action.ts'
import { amountText, moneyText } from '../chain/amounts.ts'
import { problemOf, refusal, refuse } from '../errors.ts'
import type { Batch } from './batch.ts'
import { traitsOf } from './entries.ts'
import { paymentsSince, type RecentParts } from './recent-payments.ts'
import { balanceOf, unitsIn } from './totals.ts'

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
  if (recent.hasLegacyRows) refuse('paidByEarlierRelease')
  const singles = groupBy(recent.singles, ({ debt }) => debt)
  for (const [index, row] of singles.size === 0 ? [] : batch.rows.entries())
    if (row.order !== undefined && singles.get(traitsOf(row).debt)?.pop() !== undefined)
      batch.refuse(index, problemOf(refusal('rowPaidSingly')))
  for (const { assetId = '', asset: name } of totals) {
    const asset = { ...(await scope.names.asset(assetId)), name }
    const due = unitsIn(batch.rows, asset, 'notStarted')
    if (due === 0n) continue
    const reserved = others.reduce((sum, { rows }) => sum + unitsIn(rows, asset, 'notStarted'), 0n)
    const free = (await balanceOf(scope, account, asset, assetId)) - reserved
    if (free < due)
      refuse('unfundedRows', {
        asset: name,
        money: moneyText(amountText(due, asset), name),
        besides: reserved > 0n ? ' besides those of other batches' : '',
      })
  }
}
