/**
 * What the assignments of an organisation mean for one of its nodes: the groups that it executes, and those that it forwards.
 * @module
 */
import type { GroupStatus } from '../control/chain-view.ts'
import { type Assignment, assignmentOf } from '../log/assignments.ts'
import { type ForwardingPlan, type GroupPlan, groupPlans } from '../log/plan.ts'
import type { AllianceState } from '../log/state.ts'

/** A node of the organisation `self`, and what it has last seen of its groups. */
export interface OwnNode {
  readonly self: string
  readonly nodeId: string
  readonly statuses: ReadonlyMap<number, GroupStatus>
}

/** A node keeps a group for as long as its chain lists the node, because the next one may still need blocks from it. */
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
 * The first node forwards each assigned group in which another node has the role of the organisation, so that its agent,
 * commands and web console reach that node. The other nodes answer only the first one.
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
    // Without news of the group, any other node may be the one that has it.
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
