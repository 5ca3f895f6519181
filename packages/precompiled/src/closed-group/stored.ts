/**
 * The rows of a closed group (protocol/closed-groups §2). They are in `_sys_config_`, under keys that SystemConfig does not
 * accept, so every storage, backup and snapshot has them.
 * @module
 */
import { assert } from '@bcos-ts/common'
import {
  type Address,
  CLOSED_GROUP_KEY,
  type ClosedGroup,
  decodeClosedGroup,
  encodeClosedGroup,
  SystemTableName,
} from '@bcos-ts/protocol/internal'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { NODE_KEY, NodeType } from '../contracts/consensus.ts'
import { fieldOf, newRow, systemTable, where } from '../contracts/rows.ts'
import { writeConfig } from '../contracts/system-config.ts'

/** The value of a row of `_sys_config_`, with the changes of this block. Empty without a row. */
export function readValue(tables: StateTables, key: string): string {
  const [row] = systemTable(tables, SystemTableName.config).select(key)
  return row === undefined ? '' : fieldOf(row, 'value')
}

/** Reads the values with the changes of this block. */
export function configOf(tables: StateTables): (key: string) => string {
  return (key) => readValue(tables, key)
}

export function writeValue(tables: StateTables, key: string, value: string): void {
  writeConfig({ tables, blockNumber: tables.parentNumber + 1 }, { key, value }, undefined)
}

/** The items of a value such as `a:1,b:2`, each with its parts. */
export function splitList(value: string): readonly (readonly string[])[] {
  return value === '' ? [] : value.split(',').map((item) => item.split(':'))
}

export function joinList(items: Iterable<readonly (string | number)[]>): string {
  return Array.from(items, (parts) => parts.join(':')).join(',')
}

/** The rights of an account by member. Each member changes only its own entry. */
export function rightsIn(value: string): Map<Address, string> {
  return new Map(splitList(value).map(([member = '', right = '']) => [member, right]))
}

/** Key of the number of accounts that a member has ever registered, or of one of them. */
export function listKey(member: Address, index?: number): string {
  return index === undefined ? `accounts_${member}` : `accounts_${member}_${index}`
}

export function readGroup(tables: StateTables): ClosedGroup {
  const group = decodeClosedGroup(readValue(tables, CLOSED_GROUP_KEY))
  assert(group !== undefined, 'a closed group has members')
  return group
}

/** The members that write and vote. */
export function sealersOf({ members }: ClosedGroup): readonly Address[] {
  return members.flatMap(({ member, role }) => (role === 'sealer' ? [member] : []))
}

/** Stores the members, and makes their nodes the only ones of the group. */
export function writeGroup(tables: StateTables, group: ClosedGroup): void {
  writeValue(tables, CLOSED_GROUP_KEY, encodeClosedGroup(group))
  const table = systemTable(tables, SystemTableName.consensus)
  for (const { nodeId, type, isNew } of nodeChanges(tables, group)) {
    const write = { condition: where(tables, 'node_id', nodeId), writer: undefined }
    if (type === undefined) {
      table.remove(NODE_KEY, write)
      continue
    }
    const since = String(tables.parentNumber + 1)
    const row = newRow(tables, { type, name: NODE_KEY, node_id: nodeId, enable_num: since })
    if (isNew) table.insert(NODE_KEY, row, undefined)
    else table.update(NODE_KEY, row, write)
  }
}

interface NodeChange {
  readonly nodeId: string
  /** The new type of the node, or `undefined` if it is removed. */
  readonly type: string | undefined
  readonly isNew: boolean
}

/** How the rows of the nodes differ from the members. */
export function nodeChanges(tables: StateTables, { members }: ClosedGroup): readonly NodeChange[] {
  const rows = systemTable(tables, SystemTableName.consensus).select(NODE_KEY)
  const stored = new Map(rows.map((row) => [fieldOf(row, 'node_id'), fieldOf(row, 'type')]))
  const wanted = new Map(
    members.map(({ nodeId, role }) => [
      nodeId,
      role === 'observer' ? NodeType.observer : NodeType.sealer,
    ]),
  )
  return [...new Set([...stored.keys(), ...wanted.keys()])]
    .filter((nodeId) => stored.get(nodeId) !== wanted.get(nodeId))
    .map((nodeId) => ({ nodeId, type: wanted.get(nodeId), isNew: !stored.has(nodeId) }))
}
