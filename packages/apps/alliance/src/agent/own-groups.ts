/**
 * Decides which groups one of an organisation's nodes executes, and for which it forwards requests to another node.
 * Both follow from the organisation's assignments of groups to nodes.
 * @module
 */
import type { GroupStatus } from '../control/chain-view.ts'
import { type Assignment, assignmentOf } from '../log/assignments.ts'
import { type ForwardingPlan, type GroupPlan, groupPlans } from '../log/plan.ts'
import type { AllianceState } from '../log/state.ts'

/** One node of the organisation `self`, with the latest status of the groups that it runs. */
export interface OwnNode {
  readonly self: string
  readonly nodeId: string
  readonly statuses: ReadonlyMap<number, GroupStatus>
}

/**
 * The groups that this node must execute. A group that was assigned to another node stays while its chain still lists
 * this one, because the other node may need to fetch blocks from it.
 */
export function executedGroups(state: AllianceState, own: OwnNode): readonly GroupPlan[] {
  const { self, nodeId, statuses } = own
  return groupPlans(state, self).filter(({ number }) => {
    const assignment = assignmentOf(state, self, number)
    if (assignment === undefined || nodesIn(assignment).includes(nodeId)) return true
    const { sealers = [], observers = [] } = statuses.get(number)?.actual ?? {}
    return sealers.includes(nodeId) || observers.includes(nodeId)
  })
}

/**
 * Plans how requests are forwarded between an organisation's nodes. The first node forwards the requests for each group
 * whose role another node holds, so that the agent, commands and web console reach that node. The other nodes accept
 * forwarded requests only from the first.
 */
export function forwardingPlan(state: AllianceState, own: OwnNode): ForwardingPlan {
  const { self, nodeId, statuses } = own
  const first = state.members.get(self)?.place.nodeId
  const assigned = groupPlans(state, self).flatMap(({ number }) => {
    const assignment = assignmentOf(state, self, number)
    return assignment === undefined ? [] : [[number, assignment] as const]
  })
  if (first !== nodeId) {
    const isTrusted = assigned.length > 0 && first !== undefined && !state.revoked.has(first)
    return { groups: new Map(), from: isTrusted ? first : undefined }
  }
  const groups = new Map<number, readonly string[]>()
  for (const [number, assignment] of assigned) {
    const { members = [] } = statuses.get(number)?.actual.closed ?? {}
    // Prefer the node that the chain names. If the group's status is unknown, any of the other nodes may hold the role.
    const holder = members.find(({ member }) => member === self)?.nodeId
    const candidates = new Set([
      holder ?? assignment.node,
      ...nodesIn(assignment),
      ...assignment.own,
    ])
    const others = [...candidates].filter((one) => one !== nodeId && assignment.own.includes(one))
    if (holder !== nodeId && others.length > 0) groups.set(number, others)
  }
  return { groups, from: undefined }
}

function nodesIn({ node, followers }: Assignment): readonly string[] {
  return [node, ...followers]
}
