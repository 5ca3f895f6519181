/**
 * The extension `table_owners` (protocol/table-owners): a table belongs to the account or contract that has created it.
 * @module
 */
import { EXTENSION_KEYS, userTable } from '@bcos-ts/protocol/internal'
import type { StateTables, Table, Writer } from '@bcos-ts/protocol/internal/ports'
import { readValue, writeValue } from '../closed-group/stored.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { committedConfig } from './system-config.ts'

type Frame = NativeFrame<unknown>

/** No access list has this writer, so only a table without a list accepts it. */
const UNLISTED = 'unlisted'

const ownerKey = (table: string): string => `table_owner_${table}`

/** Each write asks, and the committed state of tables does not change. */
const answers = new WeakMap<StateTables, boolean>()

function hasTableOwners({ tables }: Frame): boolean {
  let answer = answers.get(tables)
  if (answer === undefined)
    answers.set(
      tables,
      (answer = committedConfig(tables, EXTENSION_KEYS.table_owners) !== undefined),
    )
  return answer
}

/** Makes the direct caller the owner of the table that it has just created. */
export function recordTableOwner(call: Frame, table: string): void {
  if (hasTableOwners(call)) writeValue(call.tables, ownerKey(table), call.sender)
}

/**
 * Returns the writer that the access list of the table must accept. Fails the call unless its direct caller owns the table,
 * or is on that list. The signer does not count, because any contract that it calls could then write in its name.
 */
export function tableWriter(call: Frame, table: Table): Writer {
  const { tables, origin, sender, isDelegated, rules } = call
  const owner = hasTableOwners(call) ? readValue(tables, ownerKey(table.name)) : ''
  if (owner === '') return origin
  if (isDelegated === true) refuse('A table with an owner takes no delegated call.')
  if (!table.isAuthorized(UNLISTED) && table.isAuthorized(sender)) return sender
  if (sender === owner) return origin
  const name = table.name.slice(userTable('', rules).length)
  return refuse(
    `The table ${name} belongs to 0x${owner}. The sealers let another account or contract write it with: grantUserTableManager ${name} 0x${sender}`,
  )
}
