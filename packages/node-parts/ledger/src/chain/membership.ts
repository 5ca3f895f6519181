import { isHex } from '@bcos-ts/common/internal'
import {
  DEFAULT_RULES,
  type NodeId,
  sortNodeIds,
  SystemTableName,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type { Membership, TableStorage } from '@bcos-ts/protocol/ports'
import { workersInTurn } from './turns.ts'

const NODE_ID_BYTES = 64

/** Members of the group after the latest block, whose number is `height` (protocol/groups §1). */
export function readMembership(
  storage: Pick<TableStorage, 'select'>,
  height = 0,
  { rotation }: Pick<VersionRules, 'rotation'> = DEFAULT_RULES,
): Membership {
  const ofType = new Map<string, NodeId[]>([
    ['sealer', []],
    ['wSealer', []],
    ['observer', []],
  ])
  for (const row of storage.select(SystemTableName.consensus, 'node')) {
    const nodeId = row.fields.get('node_id') ?? ''
    // The consensus contract accepts any 128 characters as a node id. As on C++ nodes, an invalid id is no member.
    if (row.isRemoved || !isHex(nodeId, NODE_ID_BYTES)) continue
    ofType.get(row.fields.get('type') ?? '')?.push(nodeId)
  }
  const plain = ofType.get('sealer') ?? []
  const working = ofType.get('wSealer') ?? []
  const all = [...working, ...plain]
  const sealers = sortNodeIds(all)
  const workers =
    rotation === 'turns' && isRotating(storage)
      ? workersInTurn(storage, sealers, height)
      : { workingSealers: workersOf(storage, sealers, working) }
  return {
    sealers,
    ...workers,
    observers: ofType.get('observer') ?? [],
    sealersInRowOrder: all,
  }
}

/**
 * The working sealers, which are those that vote. Usually these are all sealers. An rPBFT chain
 * without recorded working sealers has only the first sealer vote, until a rotation adds others
 * (protocol/rpbft §2).
 */
function workersOf(
  storage: Pick<TableStorage, 'select'>,
  sealers: readonly NodeId[],
  working: readonly NodeId[],
): readonly NodeId[] {
  if (working.length > 0) return sortNodeIds(working)
  return isRotating(storage) ? sealers.slice(0, 1) : sealers
}

/** Whether the chain uses rPBFT. Only such chains have the setting `notify_rotate`. */
function isRotating(storage: Pick<TableStorage, 'select'>): boolean {
  return storage.select(SystemTableName.config, 'notify_rotate').length > 0
}
