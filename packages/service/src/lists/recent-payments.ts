/**
 * Finds the payments that an account has made since a given time other than through a stored payment list (a batch), by
 * reading the journal.
 * @module
 */
import type { Terms } from '../api/types.ts'
import type { ActionScope } from '../business/action.ts'
import { MAIN } from '../host.ts'
import type { OperationStore } from '../operations/operation-store.ts'
import { mapInSlices } from '../operations/slices.ts'
import { type Entry, entryOf, isSingle, traitsOf } from './entries.ts'

export interface RecentPayments {
  /**
   * The single payments that have the same receiver and reference text as a row of the payment list. Payments without a
   * reference are left out, because equal amounts alone are common. A transfer to another group counts as a single
   * payment, unless its issuer has returned it.
   */
  readonly singles: readonly Entry[]
  /** Whether a row of a payment list was stored without a batch in this time. */
  readonly hasLegacyRows: boolean
}

export interface RecentParts extends Pick<ActionScope, 'isReturned'> {
  readonly store: OperationStore
}

export async function paymentsSince(
  parts: RecentParts,
  { account = MAIN, timeMs }: { readonly account: string | undefined; readonly timeMs: number },
  rows: readonly Terms[],
): Promise<RecentPayments> {
  const named = rows.filter(({ reference }) => reference)
  const subjects = new Set(await mapInSlices(named, (row) => traitsOf(row).subject))
  const singles: Entry[] = []
  let hasLegacyRows = false
  for await (const record of parts.store.lists.unbatchedSince(
    timeMs,
    new Set(named.map(({ amount = '' }) => amount)),
  )) {
    if ((record.terms.account ?? MAIN) !== account) continue
    const entry = entryOf(record)
    if (!isSingle(entry)) hasLegacyRows = true
    else if (subjects.has(entry.subject)) singles.push(entry)
  }
  const spent: Entry[] = []
  for (const entry of singles) {
    const transfer = entry.operation?.result?.transfer
    if (transfer === undefined || !(await parts.isReturned(transfer))) spent.push(entry)
  }
  return { singles: spent, hasLegacyRows }
}
