/**
 * Who governs an open group with the extension `safe_rules_2`, and who no longer does (protocol/safe-rules).
 * @module
 */
import { type Address, SystemTableName } from '@bcos-ts/protocol/internal'
import { OWNER_KEY, REPLACED_KEY } from '@bcos-ts/protocol/internal/groups'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { readValue, splitList, writeValue } from './closed-group/stored.ts'
import { accessTable } from './contracts/access-rows.ts'
import { fieldOf } from './contracts/rows.ts'

/** The members of the committee, with the changes of this block. */
export function membersOf(tables: StateTables): readonly Address[] {
  const rows = accessTable(tables).select(SystemTableName.tableAccess)
  return rows.map((row) => fieldOf(row, 'address').replace(/^0x/, ''))
}

/** The members of the committee, or else the owner, with the changes of this block. */
export function governorsOf(tables: StateTables): readonly Address[] {
  const members = membersOf(tables)
  return members.length > 0 ? members : splitList(readValue(tables, OWNER_KEY)).flat()
}

/** The accounts that have governed the group, and never will again. */
export function replacedIn(tables: StateTables): readonly Address[] {
  return splitList(readValue(tables, REPLACED_KEY)).flat()
}

/** Also writes the row without a new account, because its block ends all earlier proposals of the sealers. */
export function markReplaced(tables: StateTables, accounts: readonly Address[]): void {
  writeValue(tables, REPLACED_KEY, [...new Set([...replacedIn(tables), ...accounts])].join())
}

/** Removes the owner of a group that has a committee. An owner that is no member is replaced. */
export function endOwner(tables: StateTables): void {
  const [owner, members] = [readValue(tables, OWNER_KEY), membersOf(tables)]
  if (owner === '' || members.length === 0) return
  writeValue(tables, OWNER_KEY, '')
  if (!members.includes(owner)) markReplaced(tables, [owner])
}
