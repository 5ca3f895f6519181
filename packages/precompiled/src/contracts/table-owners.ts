/**
 * The extensions `table_owners` and `safe_rules` (protocol/table-owners): a table belongs to the account or contract that has created it.
 * @module
 */
import {
  type Address,
  EXTENSION_KEYS,
  ResultCode,
  SystemTableName,
  userTable,
} from '@bcos-ts/protocol/internal'
import { tableOwnerKey } from '@bcos-ts/protocol/internal/groups'
import {
  type StateTables,
  type Table,
  TABLE_EXISTS,
  type TableDefinition,
  type Writer,
} from '@bcos-ts/protocol/internal/ports'
import { readValue, writeValue } from '../closed-group/stored.ts'
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import {
  hasSafeRules2,
  isClosed,
  isFromPartyOf,
  signerUnlessOwner,
  wayToGrant,
} from '../safe-rules.ts'
import { systemTable } from './rows.ts'
import { committedConfig } from './system-config.ts'

type Frame = NativeFrame<unknown>

/** A writer that no access list has, so that only a table without a list accepts it. */
const UNLISTED = 'unlisted'
/** The sponsor of a contract that writes a table as its owner does. */
const AS_OWNER = 'owner'

/** What the state before a block says about the owners of tables. */
interface Owners {
  readonly areRecorded: boolean
  /** Whether only native contracts have tables without an owner, as with `safe_rules` from block 0 on. */
  readonly areComplete: boolean
  /** With `safe_rules`: the rows that were read. */
  readonly committed: Map<string, string | undefined> | undefined
  /** The owners of the tables that this block has created. */
  readonly created: Map<string, Address>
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
      created: new Map(),
    }
    answers.set(tables, answer)
  }
  return answer
}

/** The row of `_sys_config_` for a subject, or empty text. A committed value holds for the whole block. */
function configValue(
  tables: StateTables,
  subject: string,
  { committed }: Owners,
  keyOf: (subject: string) => string,
): string {
  if (committed !== undefined && !committed.has(subject))
    committed.set(subject, committedConfig(tables, keyOf(subject))?.value)
  return committed?.get(subject) ?? readValue(tables, keyOf(subject))
}

/** The owner of a table, or empty text if it has none. */
export function tableOwnerOf(tables: StateTables, table: string): string {
  const owners = ownersIn(tables)
  return owners.areRecorded ? configValue(tables, table, owners, tableOwnerKey) : ''
}

/** Creates a table for the direct caller, which then owns it. Returns the result of `StateTables.create`. */
export function createOwnTable(call: Frame, definition: TableDefinition): number {
  const { tables, sender } = call
  const code = tables.create(definition, signerUnlessOwner(call))
  if (code === TABLE_EXISTS && hasSafeRules2(tables)) shareTable(call, definition)
  if (code !== ResultCode.done) return code
  call.gas.charge('CreateTable')
  const owners = ownersIn(tables)
  if (!owners.areRecorded) return code
  writeValue(tables, tableOwnerKey(definition.name), sender)
  owners.created.set(definition.name, sender)
  return code
}

/**
 * Lets a caller that creates a table again write it, if it acts for the party of the owner, or for somebody on the access list. A constructor
 * fails otherwise, because its contract could never write.
 */
function shareTable(call: Frame, definition: TableDefinition): void {
  const { tables, sender, rules } = call
  const table = tables.open(definition.name)
  const owner = tableOwnerOf(tables, definition.name)
  if (table === undefined || call.isDelegated === true) return
  if (owner === '' && !ownersIn(tables).areComplete) return
  if (sender === owner || isListed(table, sender)) return
  const { soleActor, creator } = call.path?.() ?? {}
  const isOfParty = isFromPartyOf(call, owner)
  const sponsor =
    isOfParty && hasFields(tables, definition)
      ? AS_OWNER
      : [soleActor, creator].find((one) => one !== undefined && isListed(table, one))
  if (sponsor !== undefined) return writeValue(tables, sponsorKey(table, sender), sponsor)
  if (creator === undefined) return
  const name = table.name.slice(userTable('', rules).length)
  const cause = isOfParty ? 'It has other fields, so this' : 'This'
  refuse(
    `The table ${name} belongs to ${holderOf(owner)}. ${cause} contract could never write it, and is not deployed. Give its table another name, or get the right first. ${wayToGrant(tables, name, soleActor ?? creator)}`,
  )
}

const sorted = (fields: unknown): string => String(fields).split(',').toSorted().join()

function hasFields(tables: StateTables, { name, keyField, valueFields }: TableDefinition): boolean {
  const [row] = systemTable(tables, SystemTableName.tables).select(name)
  return (
    row?.get('key_field') === keyField && sorted(row.get('value_field')) === sorted(valueFields)
  )
}

/** Key in `_sys_config_` of the account or contract in whose right a caller writes a table that it has created again. */
const sponsorKey = ({ name }: Table, caller: Address): string => `table_writer_${caller}_${name}`

const isListed = (table: Table, address: Address): boolean =>
  !table.isAuthorized(UNLISTED) && table.isAuthorized(address)

/** Gives a table from before the extension an owner, once. */
export function assignTable({ tables, rules }: Frame, name: string, owner: Address): number {
  const table = userTable(name, rules)
  if (tables.open(table) === undefined) return ResultCode.tableMissing
  const owners = ownersIn(tables)
  const present = tableOwnerOf(tables, table)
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
  const owner = tableOwnerOf(tables, table.name)
  if (owner === '' && !owners.areComplete) return origin
  if (isDelegated === true) refuse('A table with an owner takes no delegated call.')
  if (isListed(table, sender)) return sender
  if (sender === owner) return origin
  const name = table.name.slice(userTable('', rules).length)
  if (hasSafeRules2(tables)) {
    const sponsor = configValue(tables, sponsorKey(table, sender), owners, String)
    if (sponsor === AS_OWNER) return isListed(table, owner) ? owner : origin
    if (sponsor !== '' && isListed(table, sponsor)) return sponsor
    refuse(`The table ${name} belongs to ${holderOf(owner)}. ${wayToGrant(tables, name, sender)}`)
  }
  return refuse(
    `The table ${name} belongs to ${holderOf(owner)}. ${isClosed(tables) ? 'The sealers let' : 'The owner or the committee of the group lets'} another account or contract write it with: grantUserTableManager ${name} 0x${sender}`,
  )
}

/** Whether a group without `safe_rules_2` would accept a write of the direct caller. It opens no table, because that can change the state root. */
export function couldWrite({ tables, origin, sender, isDelegated }: Frame, table: Table): boolean {
  const { areRecorded, areComplete, created } = ownersIn(tables)
  const { name } = table
  const owner = areRecorded
    ? (committedConfig(tables, tableOwnerKey(name))?.value ?? created.get(name))
    : undefined
  const isOwned =
    owner !== undefined ||
    (areComplete && tables.committedRows(SystemTableName.tables, name).length > 0)
  if (!isOwned) return table.isAuthorized(origin)
  if (isDelegated === true) return false
  return isListed(table, sender) || (sender === owner && table.isAuthorized(origin))
}
