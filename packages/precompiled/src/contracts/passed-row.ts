/**
 * How rows pass between tables and contracts. In 2.x both share a row, so `Entry.set` can change a table without permission, in a static
 * call, and beyond a rollback. With the extension `ethereum` or `safe_rules_2` each has its own. Elsewhere the results must stay, so sealers
 * refuse a transaction that changes a foreign row in this way (protocol/execution §20).
 * @module
 */
import type { Entry, Table } from '@bcos-ts/protocol/ports'
import type { NativeFrame } from '../framework/declaration.ts'
import { hasSafeRules2 } from '../safe-rules.ts'
import { couldWrite } from './table-owners.ts'

/** The table that shares each row. It is kept only while a proposal is executed. */
const homes = new WeakMap<Entry, Table>()

/** A row as it passes between the called table and a contract. */
export function passedRow(call: NativeFrame<Table>, row: Entry, replacesKey = false): Entry {
  const { tables, hasEthereum, self } = call
  if (hasEthereum !== true && !hasSafeRules2(tables)) {
    if (call.noteForeignRow !== undefined && !homes.has(row)) homes.set(row, self)
    return row
  }
  const copy = tables.newEntry({ replacesKey })
  for (const [name, value] of row.fields()) copy.set(name, value)
  return copy
}

/** Reports the change of a row whose table the caller may not write. Inserting a row changes its key, so it counts too. */
export function noteChangeOf(call: NativeFrame<unknown>, row: Entry): void {
  const home = call.noteForeignRow && homes.get(row)
  if (home !== undefined && !couldWrite(call, home)) call.noteForeignRow?.()
}
