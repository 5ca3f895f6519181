import type { GroupService, NodeService, Stall } from '@bcos-ts/protocol/internal/ports'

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
  /** Present while transactions wait and no block comes. */
  readonly stall?: Stall | undefined
  /** Present while this node does not vote, because it has lost votes or blocks. */
  readonly votesAfterBlock?: number | undefined
}

/** A group with a quorum enters the next view after one timeout. */
const TIMEOUTS_MAX = 2
const WAITS = 'the group has failed or cannot write, and waits; the log says why'
const CAUSES: Readonly<Record<Stall['cause'], string>> = {
  behind: 'other nodes have later blocks',
  quorum: 'too few sealers are connected',
  votes: 'this node does not vote yet, because it has lost votes or blocks',
  link: 'data queue up on a link to a sealer',
  elections: 'the sealers keep no leader',
  leader: 'the leader makes no block',
  sealers: 'the sealers make no block, or lack these transactions',
}

/** Checks all running groups of a node, or one. A node without the group is not ready. */
export function healthOf(node: NodeService, groupId?: number): Health {
  const all = node.groups()
  const chosen = groupId === undefined ? all : all.filter(({ id }) => id === groupId)
  const waiting = node.waitingGroups?.().filter((id) => id === (groupId ?? id)) ?? []
  const groups = chosen.map((group): GroupHealth => {
    const block = group.chain.height()
    if (waiting.includes(group.id)) return { group: group.id, block, problem: WAITS }
    return {
      group: group.id,
      block,
      problem: problemOf(node, group),
      stall: node.stallOf?.(group.id),
      votesAfterBlock: group.consensus.status().votesAfterBlock,
    }
  })
  for (const id of waiting.filter((one) => node.group(one) === undefined))
    groups.push({ group: id, block: -1, problem: WAITS })
  const isThere = groupId === undefined || groups.length > 0
  return { isReady: isThere && groups.every(({ problem }) => problem === undefined), groups }
}

function problemOf(node: NodeService, group: GroupService): string | undefined {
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
export function whyStopped(node: NodeService, group: GroupService): string | undefined {
  const reason = group.sync.status().stopReason ?? missingSealers(node, group)
  if (reason !== undefined) return reason
  const { isSealer, viewTimeouts = 0 } = group.consensus.status()
  if (isSealer && viewTimeouts > TIMEOUTS_MAX) return 'too few sealers answer'
  const stall = node.stallOf?.(group.id)
  return stall && `no block for ${stall.seconds} s while transactions wait: ${CAUSES[stall.cause]}`
}

/** Says how many sealers are connected, if they are too few. */
export function missingSealers(
  { network }: NodeService,
  { consensus }: GroupService,
): string | undefined {
  const { sealers, isSealer, maxFaulty } = consensus.status()
  const reached = sealers.filter((id) => network.isConnected(id)).length + (isSealer ? 1 : 0)
  // An observer with few peers is not meant to reach all sealers. It needs one that passes its transactions on.
  const seesAll = isSealer || network.configuredPeers().length >= sealers.length
  const needed = seesAll ? sealers.length - maxFaulty : 1
  return reached < needed ? `${reached} of ${sealers.length} sealers connected` : undefined
}
