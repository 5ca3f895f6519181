import type { Entry } from '@bcos-ts/protocol/ports'
import type { NativeFrame } from '../framework/declaration.ts'
import { hasSafeRules2 } from '../safe-rules.ts'

/**
 * A row as it passes between a table and a contract. In 2.x both share it, so `Entry.set` can change a table without
 * permission, in a static call, and beyond a rollback. With the extension `ethereum` or `safe_rules_2` each has its own.
 */
export function passedRow(
  { tables, hasEthereum }: Pick<NativeFrame, 'tables' | 'hasEthereum'>,
  row: Entry,
  replacesKey = false,
): Entry {
  if (hasEthereum !== true && !hasSafeRules2(tables)) return row
  const copy = tables.newEntry({ replacesKey })
  for (const [name, value] of row.fields()) copy.set(name, value)
  return copy
}
