/**
 * What the list of members means for the node of one organisation.
 * @module
 */
import type { ClosedGroup } from '@bcos-ts/protocol'
import { quorumOf } from '@bcos-ts/protocol/internal/quorum'
import type { Place, Role } from './content.ts'
import { furtherNodes, notesOf } from './notes.ts'
import type { AllianceGroup, AllianceState, GroupGenesis, Member } from './state.ts'

/** Whom the node must trust, admit and connect to. */
export interface NetworkPlan {
  /** Certificates of the authorities, DER as hexadecimal digits. */
  readonly authorities: readonly string[]
  /** Nodes that may connect. */
  readonly nodeIds: readonly string[]
  /** Nodes whose certificates are revoked. */
  readonly revokedIds: readonly string[]
  /** P2P addresses. */
  readonly peers: readonly Pick<Place, 'host' | 'port'>[]
  /** Absent when the node forwards as it did before. */
  readonly forwarding?: ForwardingPlan
}

/** How the nodes of one organisation answer for each other. */
export interface ForwardingPlan {
  /** The nodes that this one asks for a group, in their order. */
  readonly groups: ReadonlyMap<number, readonly string[]>
  /** The node whose requests this one answers. */
  readonly from: string | undefined
}

/**
 * Members, and `leaving` nodes that were removed or revoked but still vote in a group. Without them the group could not
 * agree on their removal.
 */
export function networkPlan(state: AllianceState, leaving: ReadonlySet<string>): NetworkPlan {
  const revoked = [...state.revoked.keys()]
  const revokedIds = revoked.filter((nodeId) => !leaving.has(nodeId))
  const ofStandbys = new Set(
    Array.from(leaving, (nodeId) => notesOf(state).nodes.get(nodeId)?.member),
  )
  const stay = [...state.former.values()].filter(
    ({ id, place }) => leaving.has(place.nodeId) || ofStandbys.has(id),
  )
  const all: readonly Member[] = [...state.members.values(), ...stay]
  const places = [...all.map(({ place }) => place), ...furtherNodes(state)]
  return {
    authorities: [...new Set(all.map(({ authority }) => authority))],
    nodeIds: [...new Set([...places.map(({ nodeId }) => nodeId), ...leaving])].filter(
      (nodeId) => !revokedIds.includes(nodeId),
    ),
    revokedIds,
    peers: places.map(({ host, port }) => ({ host, port })),
  }
}

/** A group that the node must run. */
export interface GroupPlan {
  readonly number: number
  readonly name: string
  readonly genesis: GroupGenesis
  /** Agreed roles by node id. */
  readonly roles: ReadonlyMap<string, Role>
}

/** The groups in which an organisation takes part, without the first one. */
export function groupPlans(state: AllianceState, self: string): readonly GroupPlan[] {
  return [...state.groups.values()].flatMap((group) => {
    const { number, name, genesis, roles } = group
    if (number === undefined || genesis === undefined || !roles.has(self)) return []
    return [{ number, name, genesis, roles: nodeRoles(state, group) }]
  })
}

function nodeRoles(
  { members }: AllianceState,
  { roles }: AllianceGroup,
): ReadonlyMap<string, Role> {
  return new Map(
    [...roles].flatMap(([id, role]): [string, Role][] => {
      const nodeId = members.get(id)?.place.nodeId
      return nodeId === undefined ? [] : [[nodeId, role]]
    }),
  )
}

/** Roles in a group according to its chain. */
export interface ActualRoles {
  readonly sealers: readonly string[]
  readonly observers: readonly string[]
  /** Connected nodes that have all blocks. */
  readonly current: ReadonlySet<string>
  /** Connected nodes, and the own one. */
  readonly connected: ReadonlySet<string>
  /** Sealers without a connection, whose votes other sealers forward. */
  readonly forwarded?: ReadonlySet<string>
  /** Connected nodes that lack at most the last few blocks. */
  readonly near?: ReadonlySet<string>
  /** Sealers whose votes have arrived in the last seconds, and the own one. */
  readonly heard?: ReadonlySet<string>
  /** The members, if the group is closed. */
  readonly closed?: ClosedGroup
  /** Of a closed group: the consents to version 2 of its rules, as its chain stores them. */
  readonly consents?: string
  /** Of a closed group with `ownership`: the root keys that have been replaced, as its chain stores them. */
  readonly replacedMembers?: string | undefined
  /** Of a group with `consent`: the mandates of members, as its chain stores them. */
  readonly mandates?: string | undefined
  /** Of a group with `consent` and documents: the nodes that members have listed, as its chain stores them. */
  readonly nodeLists?: string | undefined
  /** Of a group with documents: its regulators, as its chain stores them. */
  readonly regulators?: string | undefined
  /** Of a group that is not closed: the accounts of its committee, and whether it has operators. */
  readonly committee?: readonly string[]
  readonly hasOperators?: boolean
  readonly height?: number
  /** Number of transactions that wait. */
  readonly pending?: number
}

/** Whether a group of this size keeps its quorum while one sealer is down. */
export function canLoseOne(sealers: number): boolean {
  return quorumOf(sealers) < sealers
}

export function hasQuorum({ sealers, connected }: ActualRoles): boolean {
  const online = sealers.filter((nodeId) => connected.has(nodeId)).length
  return online > 0 && online >= quorumOf(sealers.length)
}

/**
 * Which of these sealers the group can lose now without stopping. Only one goes at a time, and offline ones go first.
 */
export function nextToRemove(nodeIds: readonly string[], actual: ActualRoles): string | undefined {
  const { sealers, connected } = actual
  return (
    nodeIds.find((nodeId) => !connected.has(nodeId)) ??
    nodeIds.find((nodeId) =>
      hasQuorum({ ...actual, sealers: sealers.filter((id) => id !== nodeId) }),
    )
  )
}

/** Gives a node a role in a group. */
export interface RoleStep {
  readonly nodeId: string
  readonly role: Role
}

/**
 * The next changes that bring a group to its agreed roles. A new sealer is an observer first, until it has all blocks, so
 * that the group never waits for its votes.
 */
export function roleSteps(
  wanted: ReadonlyMap<string, Role>,
  actual: ActualRoles,
): readonly RoleStep[] {
  const { sealers, observers, current, connected } = actual
  const steps: RoleStep[] = []
  for (const [nodeId, role] of wanted) {
    const isSealer = sealers.includes(nodeId)
    const isObserver = observers.includes(nodeId)
    if (role === 'sealer' && isObserver && current.has(nodeId)) steps.push({ nodeId, role })
    else if (!isSealer && !isObserver && connected.has(nodeId)) {
      steps.push({ nodeId, role: 'observer' })
    }
  }
  const leaving = sealers.filter((nodeId) => wanted.get(nodeId) !== 'sealer')
  // The last sealer cannot be removed. Another one comes first.
  if (leaving.length === sealers.length) return steps
  const surplus = [
    nextToRemove(leaving, actual) ?? [],
    observers.filter((id) => !wanted.has(id)),
  ].flat()
  return [...surplus.map((nodeId) => ({ nodeId, role: wanted.get(nodeId) ?? 'none' })), ...steps]
}
