import { to0x, toHex } from '@bcos-ts/common'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
/**
 * State of consensus and synchronisation (protocol/json-rpc §9, §10).
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import {
  type ConsensusStatus,
  type ExecutionDifference,
  type GroupService,
  P2pModule,
  protocolIdOf,
  type SealerProgress,
} from '@bcos-ts/protocol/internal/ports'
import { RpcError } from '../errors.ts'
import { type Call, activeGroupOf, method, type Method } from '../method.ts'
import { quantity } from '../views/format.ts'
import { implement } from './added.ts'
import { existingNumber } from './chain.ts'

export const getPbftView: Method = method(['i'], (call, [groupId]) => {
  const { consensus } = activeGroupOf(call, groupId)
  if (consensus.type === 'raft') throw new RpcError('RPC_NO_VIEW')
  return quantity(consensus.status().view)
})

/** Number of connected group members. */
function connectedMembers(call: Call, group: GroupService): number {
  const { sealers, observers } = group.chain.membership()
  return [...sealers, ...observers].filter((id) => call.node.network.isConnected(id)).length
}

function commonStatus(call: Call, group: GroupService, status: ConsensusStatus): JsonObject {
  const moduleId = group.consensus.type === 'raft' ? P2pModule.raft : P2pModule.pbft
  const sealers = status.sealers.map((id, index) => [`sealer.${index}`, id] as const)
  return {
    accountType: status.isSealer ? 1 : 0,
    allowFutureBlocks: true,
    cfgErr: !status.isSealer,
    consensusedBlockNumber: status.consensusNumber,
    ...(group.consensus.name !== undefined && { engine: group.consensus.name }),
    groupId: group.id,
    highestblockHash: to0x(group.chain.headHash()),
    highestblockNumber: group.chain.height(),
    max_faulty_leader: status.maxFaulty,
    nodeId: call.node.nodeId,
    nodeNum: status.nodeCount,
    node_index: status.index,
    omitEmptyBlock: true,
    protocolId: protocolIdOf(group.id, moduleId),
    ...Object.fromEntries(sealers),
  }
}

function raftStatus({ leader, sealers }: ConsensusStatus): JsonObject {
  const index = leader === undefined ? -1 : sealers.indexOf(leader)
  return {
    leaderId: leader ?? 'get leader ID failed',
    leaderIdx: index < 0 ? 'NULL' : index,
  }
}

export const getConsensusStatus: Method = method(['i'], (call, [groupId]): JsonValue => {
  const group = activeGroupOf(call, groupId)
  const status = group.consensus.status()
  const common = commonStatus(call, group, status)
  if (group.consensus.type === 'raft') return [{ ...common, ...raftStatus(status) }]
  const pbft = {
    ...common,
    connectedNodes: connectedMembers(call, group),
    currentView: status.view,
    leaderFailed: status.isLeaderFailed,
    toView: status.toView,
  }
  return [pbft, status.views.map(({ nodeId, view }) => ({ nodeId, view }))]
})

type Progress = NonNullable<declared.ResultOf<typeof declared.getConsensusProgress>>

function sealerView(sealer: SealerProgress): Progress['sealers'][number] {
  return {
    nodeId: sealer.nodeId,
    isSelf: sealer.isSelf,
    isConnected: sealer.isConnected,
    linkForMs: sealer.linkForMs ?? null,
    heardAgoMs: sealer.heardAgoMs ?? null,
    hasSigned: sealer.hasSigned,
    hasCommitted: sealer.hasCommitted,
    view: sealer.view ?? null,
    asksForView: sealer.asksForView ?? null,
  }
}

/** The progress of a group that has halted at a difference in execution. Consensus is then inactive, whatever its engine. */
function haltedView(call: Call, group: GroupService, difference: ExecutionDifference): Progress {
  const { height, expectedHash, file, row, receipt } = difference
  const places = [
    ...(row === null ? [] : [`first row that differs: ${row.table}[${row.key}]`]),
    ...(receipt === null
      ? []
      : [`first receipt that differs: transaction ${receipt.transaction.index}`]),
    ...(file === undefined ? [] : [`report: ${file}`]),
  ]
  const missing = [
    `the result of block ${height} that the group has: execution here gives another`,
    ...places,
  ]
  return {
    groupId: group.id,
    nodeId: call.node.nodeId,
    height,
    view: null,
    toView: null,
    leader: null,
    quorum: null,
    stage: 'halted',
    missing: missing.join('; '),
    lock: null,
    proposal: expectedHash,
    patienceMs: null,
    pendingTransactions: group.pool.size(),
    sealers: [],
  }
}

export const getExecutionDifference: Method = implement(
  declared.getExecutionDifference,
  (call, [groupId]) => {
    const difference = activeGroupOf(call, groupId).sync.difference()
    if (difference === undefined) return null
    const view: JsonObject = JSON.parse(JSON.stringify(difference))
    return view
  },
)

export const getConsensusProgress: Method = implement(
  declared.getConsensusProgress,
  (call, [groupId]) => {
    const group = activeGroupOf(call, groupId)
    const difference = group.sync.difference()
    if (difference !== undefined) return haltedView(call, group, difference)
    const progress = group.consensus.progress?.()
    if (progress === undefined) return null
    return {
      groupId: group.id,
      nodeId: call.node.nodeId,
      height: progress.height,
      view: progress.view,
      toView: progress.toView,
      leader: progress.leader ?? null,
      quorum: progress.quorum,
      stage: progress.stage,
      missing: progress.missing,
      lock: progress.lock === undefined ? null : { ...progress.lock },
      proposal: progress.proposal ?? null,
      patienceMs: progress.patienceMs ?? null,
      pendingTransactions: group.pool.size(),
      clockOffsetMs: group.clockOffsetMs?.() ?? null,
      sealers: progress.sealers.map(sealerView),
    }
  },
)

export const getBlockLanes: Method = implement(
  declared.getBlockLanes,
  (call, [groupId, number]) => {
    const group = activeGroupOf(call, groupId)
    const segments = group.segments?.(existingNumber(group.chain, number))
    return segments?.map(({ start, end, units = null }) => ({ start, end, units })) ?? null
  },
)

export const getSyncStatus: Method = method(['i'], (call, [groupId]) => {
  const { id, chain, pool, sync } = activeGroupOf(call, groupId)
  const status = sync.status()
  return {
    blockNumber: chain.height(),
    genesisHash: toHex(chain.genesisHash()),
    isSyncing: status.isSyncing,
    knownHighestNumber: status.knownHighestNumber,
    knownLatestHash: toHex(status.knownLatestHash),
    latestHash: toHex(chain.headHash()),
    nodeId: call.node.nodeId,
    peers: status.peers.map((peer) => ({
      blockNumber: peer.blockNumber,
      genesisHash: toHex(peer.genesisHash),
      latestHash: toHex(peer.latestHash),
      nodeId: peer.nodeId,
    })),
    protocolId: protocolIdOf(id, P2pModule.sync),
    ...(status.stopReason !== undefined && { stopReason: status.stopReason }),
    txPoolSize: String(pool.size()),
  }
})
