import { type CompleteGroup, completeNode } from '@bcos-ts/protocol/internal/parts'
import type { NodeService } from '@bcos-ts/protocol/ports'

/** Whether clients can use a node. */
export interface Health {
  readonly isReady: boolean
  readonly groups: readonly GroupHealth[]
}

export interface GroupHealth {
  readonly group: number
  /** -1 while the group is closed after a failure. */
  readonly block: number
  /** What prevents transactions at present; absent when nothing does. */
  readonly problem?: string | undefined
}

/** A group with a quorum enters the next view after one timeout. */
const TIMEOUTS_MAX = 2
const WAITS = 'the group has failed or cannot write, and waits; the log says why'

/** Checks all running groups of a node, or one. A node without the group is not ready. */
export function healthOf(given: NodeService, groupId?: number): Health {
  const node = completeNode(given)
  const all = node.groups()
  const chosen = groupId === undefined ? all : all.filter(({ id }) => id === groupId)
  const waiting = node.waitingGroups().filter((id) => id === (groupId ?? id))
  const groups = chosen.map((group): GroupHealth => ({
    group: group.id,
    block: group.chain.height(),
    problem: waiting.includes(group.id) ? WAITS : problemOf(node, group),
  }))
  for (const id of waiting.filter((one) => node.group(one) === undefined))
    groups.push({ group: id, block: -1, problem: WAITS })
  const isThere = groupId === undefined || groups.length > 0
  return { isReady: isThere && groups.every(({ problem }) => problem === undefined), groups }
}

function problemOf(node: NodeService, group: CompleteGroup): string | undefined {
  const { chain, sync } = group
  if (sync.difference() !== undefined) return 'execution on this node differs from its group'
  if (group.role() === 'free') return 'this node is not a member of the group'
  if (sync.isFarBehind()) {
    const missing = sync.status().knownHighestNumber - chain.height()
    return `${missing} blocks behind`
  }
  if (sync.status().isStalled === true) return 'this node adds no blocks although its group does'
  return whyStopped(node, group)
}

/** Why a group makes no blocks, as far as one of its members can see. */
export function whyStopped(
  { network }: NodeService,
  { consensus, sync }: CompleteGroup,
): string | undefined {
  const { stopReason } = sync.status()
  if (stopReason !== undefined) return stopReason
  const { sealers, isSealer, maxFaulty, view, toView } = consensus.status()
  const reached = sealers.filter((id) => network.isConnected(id)).length + (isSealer ? 1 : 0)
  // An observer with few peers is not meant to reach all sealers. It needs one that passes its transactions on.
  const seesAll = isSealer || network.configuredPeers().length >= sealers.length
  if (reached < (seesAll ? sealers.length - maxFaulty : 1))
    return `${reached} of ${sealers.length} sealers connected`
  return isSealer && toView - view > TIMEOUTS_MAX ? 'too few sealers answer' : undefined
}
