/**
 * Finds the payments that an account has made since a given time other than through a stored payment list (a batch), by
 * reading the journal.
 * @module
 */
import type { Terms } from '../api/types.ts'
import type { ActionScope } from '../chain/action.ts'
import { linkAccountsOf } from '../chain/links.ts'
import { MAIN } from '../host.ts'
import type { OperationStore } from '../operations/operation-store.ts'
import type { OperationRecord } from '../operations/record.ts'
import { mapInSlices } from '../operations/slices.ts'
import { type Entry, entryOf, isSingle, traitsOf } from './entries.ts'

export interface RecentPayments {
  /**
   * The single payments that have the same receiver and reference text as a row of the payment list. Payments without a
   * reference are left out, because equal amounts alone are common. A transfer from or into this group counts as a
   * single payment, unless its issuer has returned it.
   */
  readonly singles: readonly Entry[]
  /** Whether a row of a payment list was stored without a batch in this time. */
  readonly hasLegacyRows: boolean
}

export interface RecentParts extends Pick<ActionScope, 'group' | 'isReturned' | 'followChain'> {
  readonly store: OperationStore
  otherScope(group: string): Promise<RecentParts | undefined>
}

/** Returns the member's other groups, if a transfer can come into this one. */
async function otherGroupsOf(parts: RecentParts): Promise<readonly RecentParts[]> {
  const { group } = parts
  if (linkAccountsOf(group, await group.parties.members()).length === 0) return []
  const { accounts } = await group.parties.self()
  const others: RecentParts[] = []
  for (const number of new Set(accounts.flatMap((one) => one.group ?? []))) {
    const other = number === group.number ? undefined : await parts.otherScope(String(number))
    await other?.followChain()
    if (other !== undefined) others.push(other)
  }
  return others
}

const isTransferInto = ({ group }: RecentParts, { kind, terms }: OperationRecord): boolean =>
  kind === 'transfer' && terms.transfer?.group === group.number

const isReturned = async (parts: RecentParts, { result }: OperationRecord): Promise<boolean> =>
  result?.transfer !== undefined && parts.isReturned(result.transfer)

export async function paymentsSince(
  parts: RecentParts,
  { account = MAIN, timeMs }: { readonly account: string | undefined; readonly timeMs: number },
  rows: readonly Terms[],
): Promise<RecentPayments> {
  const named = rows.filter(({ reference }) => reference)
  const subjects = new Set(await mapInSlices(named, (row) => traitsOf(row).subject))
  const singles: Entry[] = []
  let hasLegacyRows = false
  const amounts = new Set(named.map(({ amount = '' }) => amount))
  for (const source of [parts, ...(named.length > 0 ? await otherGroupsOf(parts) : [])])
    for await (const record of source.store.lists.unbatchedSince(timeMs, amounts)) {
      const isHere = source === parts || isTransferInto(parts, record)
      if (!isHere || (record.terms.account ?? MAIN) !== account) continue
      const entry = entryOf(record)
      if (!isSingle(entry)) hasLegacyRows = true
      else if (subjects.has(entry.subject) && !(await isReturned(source, record)))
        singles.push(entry)
    }
  return { singles, hasLegacyRows }
}
