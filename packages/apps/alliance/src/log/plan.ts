/**
 * Derives from the alliance state what one organisation's node must do: whom to connect to, which groups to run, and
 * which roles to change.
 * @module
 */
import type { ClosedGroup } from '@bcos-ts/protocol/internal'
import { quorumOf } from '@bcos-ts/protocol/internal/quorum'
import type { Place, Role } from './content.ts'
import { additionalNodes, notesOf } from './notes.ts'
import type { AllianceGroup, AllianceState, GroupGenesis, Member } from './state.ts'

/** Whom the node must trust, admit and connect to. */
export interface NetworkPlan {
  /** The CA certificates to trust, as DER in hexadecimal digits. */
  readonly authorities: readonly string[]
  /** Nodes that may connect. */
  readonly nodeIds: readonly string[]
  /** Nodes whose certificates are revoked. */
  readonly revokedIds: readonly string[]
  /** The P2P addresses to connect to. */
  readonly peers: readonly Pick<Place, 'host' | 'port'>[]
  /** How to forward requests between the organisation's nodes. If absent, the current setting stays. */
  readonly forwarding?: ForwardingPlan
}

/** How the nodes of one organisation forward RPC requests to each other. */
export interface ForwardingPlan {
  /** For each group number, the ids of the nodes to which this node forwards requests, in order of preference. */
  readonly groups: ReadonlyMap<number, readonly string[]>
  /** The id of the node whose forwarded requests this node accepts, if any. */
  readonly from: string | undefined
}

/**
 * Plans a node's connections: all members' nodes, and the `leaving` ones, which were removed or revoked but still vote
 * in a group. Without them, that group might be unable to agree on their removal.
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
  const places = [...all.map(({ place }) => place), ...additionalNodes(state)]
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

/** The groups in which the organisation `self` takes part, except group 1. */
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

/** The roles in a group according to its chain, and the connectivity that this node sees. */
export interface ActualRoles {
  readonly sealers: readonly string[]
  readonly observers: readonly string[]
  /** Connected nodes that have all blocks. */
  readonly current: ReadonlySet<string>
  /** The ids of the connected nodes, including this node. */
  readonly connected: ReadonlySet<string>
  /** The sealers that are not connected to this node, but whose votes other sealers forward. */
  readonly forwarded?: ReadonlySet<string>
  /** Connected nodes that lack at most the last few blocks. */
  readonly near?: ReadonlySet<string>
  /** The sealers whose votes have arrived in the last few seconds, including this node. */
  readonly heard?: ReadonlySet<string>
  /** The members, if the group is closed. */
  readonly closed?: ClosedGroup
  /** For a closed group: the raw chain value that says which members have agreed to version 2 of its rules. */
  readonly consents?: string
  /** For a closed group with `ownership`: the raw chain value that lists the replaced root keys. */
  readonly replacedMembers?: string | undefined
  /** For a group with `consent`: the raw chain value with the members' mandates (recovery keys and trustees). */
  readonly mandates?: string | undefined
  /** For a group with `consent` and documents: the raw chain value with the members' signed node lists. */
  readonly nodeLists?: string | undefined
  /** For a group with documents: the raw chain value that lists its regulators. */
  readonly regulators?: string | undefined
  /** For a group that is not closed: the accounts of its FISCO BCOS 2.x committee. */
  readonly committee?: readonly string[]
  readonly hasOperators?: boolean
  readonly height?: number
  /** The number of pending transactions. */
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

/** Picks the one of `nodeIds` that the group can remove next without losing its quorum. Offline sealers go first. */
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
  // The last sealer cannot be removed, so add the new ones before removing any.
  if (leaving.length === sealers.length) return steps
  const surplus = [
    nextToRemove(leaving, actual) ?? [],
    observers.filter((id) => !wanted.has(id)),
  ].flat()
  return [...surplus.map((nodeId) => ({ nodeId, role: wanted.get(nodeId) ?? 'none' })), ...steps]
}
