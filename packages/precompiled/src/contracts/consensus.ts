/**
 * Consensus 0x1003 (protocol/system-contracts §4): sealers and observers of the group.
 * @module
 */
import { type ByteText, fromHex, isHex, toHex } from '@bcos-ts/common/internal'
import { type Address, type NodeId, ResultCode, SystemTableName } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import type { Entry, StateTables, Table } from '@bcos-ts/protocol/ports'
import { builtIn, IN_OPEN_GROUPS } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { lowerCase } from '../text.ts'
import { fieldOf, newRow, systemTable, where } from './rows.ts'

/** The key of every row of `_sys_consensus_`. */
export const NODE_KEY = 'node'

/** Type of a node. rPBFT selects the working sealers for a limited time. */
export const NodeType = {
  sealer: 'sealer',
  observer: 'observer',
  workingSealer: 'wSealer',
} as const

const NODE_ID_LENGTH = 128

/** The type of each node before this block. An id that is no key can never connect. */
export function committedNodes(tables: StateTables): ReadonlyMap<NodeId, string | undefined> {
  const rows = tables
    .committedRows(SystemTableName.consensus, NODE_KEY)
    .filter((row) => !row.isRemoved)
  const nodes = rows.map(({ fields }) => [fields.get('node_id') ?? '', fields.get('type')] as const)
  return new Map(nodes.filter(([nodeId]) => isHex(nodeId, NODE_ID_LENGTH / 2)))
}

export function nodesOfType(tables: StateTables, table: Table, type: ByteText): readonly Entry[] {
  return table.select(NODE_KEY, where(tables, 'type', type))
}

/** Whether the node is the last sealer, which cannot be removed. Nor can the last working sealer, even when other sealers exist. */
function isLastSealer(tables: StateTables, table: Table, nodeId: ByteText): boolean {
  const sealers = nodesOfType(tables, table, NodeType.sealer)
  if (isOnly(sealers, nodeId))
    return nodesOfType(tables, table, NodeType.workingSealer).length === 0
  const [own] = table.select(NODE_KEY, where(tables, 'node_id', nodeId))
  if (own === undefined || fieldOf(own, 'type') !== NodeType.workingSealer) return false
  return isOnly(nodesOfType(tables, table, NodeType.workingSealer), nodeId)
}

function isOnly(rows: readonly Entry[], nodeId: ByteText): boolean {
  const [only] = rows
  return rows.length === 1 && only !== undefined && fieldOf(only, 'node_id') === nodeId
}

interface Request {
  readonly table: Table
  readonly nodeId: ByteText
}

/**
 * The table of nodes and the node id of a call, or `undefined` for an invalid id. Before 2.10, any 128 characters are a node id,
 * hexadecimal or not.
 */
function requestOf({ tables, rules }: NativeFrame, text: ByteText): Request | undefined {
  const table = systemTable(tables, SystemTableName.consensus)
  const nodeId = lowerCase(text)
  if (rules.checksNodeIds === true && /[^0-9a-f]/.test(nodeId)) return undefined
  return nodeId.length === NODE_ID_LENGTH ? { table, nodeId } : undefined
}

/** Adds the node with this type, or changes its type. */
function setType(call: NativeFrame, { table, nodeId }: Request, type: ByteText): number {
  const { tables, origin, blockNumber } = call
  const condition = where(tables, 'node_id', nodeId)
  const isNew = table.select(NODE_KEY, condition).length === 0
  const row = newRow(tables, { type, name: NODE_KEY, enable_num: String(blockNumber) })
  if (!isNew) return table.update(NODE_KEY, row, { condition, writer: origin })
  row.set('node_id', nodeId)
  return table.insert(NODE_KEY, row, origin)
}

function isKnown({ tables }: NativeFrame, { table, nodeId }: Request): boolean {
  return table.select(NODE_KEY, where(tables, 'node_id', nodeId)).length > 0
}

const permission = 'access list of _sys_consensus_'

/** Whether this is the account of the node key of a sealer, before this block. */
export function isAccountOfSealer(
  { tables, suite }: NativeFrame<unknown>,
  account: Address,
): boolean {
  return [...committedNodes(tables)].some(
    ([nodeId, type]) =>
      type !== NodeType.observer && toHex(suite.address(fromHex(nodeId))) === account,
  )
}

const CHANGES_NODES = { ...IN_OPEN_GROUPS, grantedWith: SystemTableName.consensus }

export const consensus: NativeContract = {
  name: 'Consensus',
  address: NativeNumber.consensus,
  summary: 'Which nodes seal and which only observe.',
  memory: 'output',
  unknown({ tables }) {
    systemTable(tables, SystemTableName.consensus)
    return ResultCode.done
  },
  functions: [
    builtIn('addSealer(string nodeId) returns (int256)', {
      administers: CHANGES_NODES,
      permission,
      run(call, text) {
        const request = requestOf(call, text)
        return request ? setType(call, request, NodeType.sealer) : ResultCode.invalidNodeId
      },
    }),
    builtIn('addObserver(string nodeId) returns (int256)', {
      administers: CHANGES_NODES,
      permission,
      run(call, text) {
        const request = requestOf(call, text)
        if (request === undefined) return ResultCode.invalidNodeId
        if (isKnown(call, request) && isLastSealer(call.tables, request.table, request.nodeId)) {
          return ResultCode.lastSealer
        }
        return setType(call, request, NodeType.observer)
      },
    }),
    builtIn('remove(string nodeId) returns (int256)', {
      administers: CHANGES_NODES,
      permission,
      run(call, text) {
        const request = requestOf(call, text)
        if (request === undefined) return ResultCode.invalidNodeId
        const { table, nodeId } = request
        if (isLastSealer(call.tables, table, nodeId)) return ResultCode.lastSealer
        const condition = where(call.tables, 'node_id', nodeId)
        return table.remove(NODE_KEY, { condition, writer: call.origin })
      },
    }),
  ],
}
