/**
 * Rows of `_sys_table_access_`: the write permissions of tables (protocol/permissions §2). Addresses are stored and compared as
 * text.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { type Address, SystemTableName } from '@bcos-ts/protocol/internal'
import { OWNER_KEY } from '@bcos-ts/protocol/internal/groups'
import type { StateTables, Table, Writer } from '@bcos-ts/protocol/internal/ports'
import type { NativeFrame } from '../framework/declaration.ts'
import { fieldOf, newRow, systemTable, where } from './rows.ts'

export interface Grant {
  readonly table: string
  /** The address that has the permission, as text and usually with `0x`. */
  readonly address: ByteText
}

/** Form of an address in permissions that native contracts write. */
export function prefixed(address: Address): ByteText {
  return `0x${address}`
}

export function accessTable(tables: StateTables): Table {
  return systemTable(tables, SystemTableName.tableAccess)
}

export function isGranted(tables: StateTables, { table, address }: Grant): boolean {
  return accessTable(tables).select(table, where(tables, 'address', address)).length > 0
}

export function addGrant(
  { tables, blockNumber }: Pick<NativeFrame, 'tables' | 'blockNumber'>,
  { table, address }: Grant,
  writer: Writer,
): number {
  const row = newRow(tables, { table_name: table, address, enable_num: String(blockNumber) })
  return accessTable(tables).insert(table, row, writer)
}

export function removeGrant(
  tables: StateTables,
  { table, address }: Grant,
  writer: Writer,
): number {
  const condition = where(tables, 'address', address)
  return accessTable(tables).remove(table, { condition, writer })
}

/** Whether an address is in the committee, whose members may grant permissions from the block in which they are added. */
export function isCommitteeMember(tables: StateTables, address: ByteText): boolean {
  return isGranted(tables, { table: SystemTableName.tableAccess, address })
}

/** The owner of the group, as a list of at most one account. It opens no table. */
export function ownersOf(tables: StateTables): readonly Address[] {
  const rows = tables.committedRows(SystemTableName.config, OWNER_KEY)
  return rows.flatMap(({ fields }) => fields.get('value') || [])
}

/** The members of the committee, with those that were added in this block. Without any, the owner takes its place. */
export function committeeOf(tables: StateTables): readonly Address[] {
  const rows = accessTable(tables).select(SystemTableName.tableAccess)
  if (rows.length === 0) return ownersOf(tables)
  return rows.map((row) => fieldOf(row, 'address').replace(/^0x/, ''))
}

/** Whether the call has the permissions of a committee member. */
export function isOfCommittee({ tables, origin, isDecided }: NativeFrame): boolean {
  return isDecided === true || isCommitteeMember(tables, prefixed(origin))
}

/** For whom the call writes system tables. No access list limits a decision of a closed group. */
export function writerOf({ origin, isDecided }: NativeFrame): Writer {
  return isDecided === true ? undefined : origin
}
