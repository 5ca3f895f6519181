/**
 * The extensions `table_owners` and `safe_rules` (protocol/table-owners): a table belongs to the account or contract that has created it.
 * @module
 */
import { type Address, EXTENSION_KEYS, ResultCode, userTable } from '@bcos-ts/protocol/internal'
import { tableOwnerKey } from '@bcos-ts/protocol/internal/groups'
import type { StateTables, Table, Writer } from '@bcos-ts/protocol/internal/ports'
import { readValue, writeValue } from '../closed-group/stored.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { committedConfig } from './system-config.ts'

type Frame = NativeFrame<unknown>

/** A writer that no access list has, so that only a table without a list accepts it. */
const UNLISTED = 'unlisted'

/** What the state before a block says about the owners of tables. */
interface Owners {
  readonly areRecorded: boolean
  /** Whether only native contracts have tables without an owner, as with `safe_rules` from block 0 on. */
  readonly areComplete: boolean
  /** With `safe_rules`: the owners that were read. */
  readonly committed: Map<string, string | undefined> | undefined
}

/** Caches the rules and owners of tables for each block. Each write asks for them, and the committed state does not change. */
const answers = new WeakMap<StateTables, Owners>()

function ownersIn(tables: StateTables): Owners {
  let answer = answers.get(tables)
  if (answer === undefined) {
    const safe = committedConfig(tables, EXTENSION_KEYS.safe_rules)
    answer = {
      areRecorded: (safe ?? committedConfig(tables, EXTENSION_KEYS.table_owners)) !== undefined,
      areComplete: safe?.enableNumber === 0,
      committed: safe && new Map(),
    }
    answers.set(tables, answer)
  }
  return answer
}

/** The owner of a table, or empty text if it has none. */
function ownerOf(tables: StateTables, table: string, { committed }: Owners): string {
  if (committed !== undefined && !committed.has(table))
    committed.set(table, committedConfig(tables, tableOwnerKey(table))?.value)
  return committed?.get(table) ?? readValue(tables, tableOwnerKey(table))
}

/** Makes the direct caller the owner of the table that it has just created. */
export function recordTableOwner({ tables, sender }: Frame, table: string): void {
  if (ownersIn(tables).areRecorded) writeValue(tables, tableOwnerKey(table), sender)
}

/** Gives a table from before the extension an owner, once. */
export function assignTable({ tables, rules }: Frame, name: string, owner: Address): number {
  const table = userTable(name, rules)
  if (tables.open(table) === undefined) return ResultCode.tableMissing
  const owners = ownersIn(tables)
  const present = ownerOf(tables, table, owners)
  if (present !== '' || owners.areComplete)
    refuse(`The table ${name} belongs to ${holderOf(present)} already.`)
  writeValue(tables, tableOwnerKey(table), owner)
  return 1
}

const holderOf = (owner: string): string => (owner === '' ? 'a native contract' : `0x${owner}`)

/**
 * Returns the writer that the access list of the table must accept. Fails the call unless its direct caller owns the table,
 * or is on that list. The signer does not count, because any contract that it calls could then write in its name.
 */
export function tableWriter(call: Frame, table: Table): Writer {
  const { tables, origin, sender, isDelegated, rules } = call
  const owners = ownersIn(tables)
  const owner = owners.areRecorded ? ownerOf(tables, table.name, owners) : ''
  if (owner === '' && !owners.areComplete) return origin
  if (isDelegated === true) refuse('A table with an owner takes no delegated call.')
  if (!table.isAuthorized(UNLISTED) && table.isAuthorized(sender)) return sender
  if (sender === owner) return origin
  const name = table.name.slice(userTable('', rules).length)
  const isClosed = committedConfig(tables, EXTENSION_KEYS.closed_group) !== undefined
  return refuse(
    `The table ${name} belongs to ${holderOf(owner)}. ${isClosed ? 'The sealers let' : 'The owner or the committee of the group lets'} another account or contract write it with: grantUserTableManager ${name} 0x${sender}`,
  )
}
