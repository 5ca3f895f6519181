/**
 * The running groups as the log describes them, the first one included.
 * @module
 */
import { type ClosedGroup, encodeClosedGroup, type GroupMember } from '@bcos-ts/protocol'
import { type Assignment, assignmentOf, slotOf } from './assignments.ts'
import { hasReplacedItself, isReplaced } from './consent.ts'
import type { Protection, Role } from './content.ts'
import { fullRoleOf, type GroupRoles, regulatorsOf } from './group-roles.ts'
import { furtherNodes } from './notes.ts'
import {
  ALLIANCE_GROUP,
  type AllianceState,
  type ClosingVote,
  type ConsentState,
  type FurtherNode,
} from './state.ts'

const NO_CONTRACT = '0'.repeat(40)

export interface AgreedGroup extends ClosedGroup {
  readonly number: number
  readonly name: string
  readonly protection: Protection
  /** Votes to close it with its present members, by member. */
  readonly closingVotes: ReadonlyMap<string, ClosingVote>
  /** The further nodes of its members. A closed group has one node for each account, so each has an account without a key. */
  readonly further?: readonly GroupMember[]
  /** The members that receive every document. */
  readonly regulators?: readonly string[]
  /** The earlier root keys of its members, each with the present one. */
  readonly formerKeys?: readonly (readonly [former: string, member: string])[]
  /** The root keys that were replaced without their recovery key. Their agents cast no vote. */
  readonly abstaining?: readonly string[]
  readonly consent?: ConsentState | undefined
  /** The standbys of its sealers. */
  readonly standbys?: readonly FurtherNode[]
  /** Of the members that have chosen a node for it. */
  readonly assignments?: readonly Assignment[]
  /** Whether its chain should have version 2 of the rules of closed groups. */
  readonly isVersion2?: boolean
}

/** Every member takes part in the first group. Its observers reach only the log, to answer and to announce addresses. */
export function agreedGroups(state: AllianceState): readonly AgreedGroup[] {
  const roles = new Map<string, Role>()
  const witnesses = new Set<string>()
  for (const { id, isObserver, isWitness } of state.members.values()) {
    roles.set(id, isObserver === true ? 'observer' : 'sealer')
    if (isWitness === true) witnesses.add(id)
  }
  const { protection: rule } = state
  const ledger = { number: ALLIANCE_GROUP, name: 'group 1', roles, witnesses, protection: rule }
  const running = [...state.groups.values()].filter(({ status }) => status === 'running')
  const abstaining = [...state.former.keys()].filter(
    (id) => isReplaced(state, id) && !hasReplacedItself(state, id),
  )
  return [ledger, ...running].map((group) => {
    const { number = 0, name, protection = 'open' } = group
    const assignments = [...group.roles.keys()].flatMap(
      (id) => assignmentOf(state, id, number) ?? [],
    )
    const closed: ClosedGroup = {
      approvals: state.approvals,
      observerContract: number === ALLIANCE_GROUP ? state.log : NO_CONTRACT,
      members: membersOf(state, group, assignments),
    }
    const text = encodeClosedGroup(closed)
    const votes = [...(state.closings?.get(number) ?? [])]
    const closingVotes = new Map(votes.filter(([, { members }]) => members === text))
    const isVersion2 = state.revisionMin !== undefined
    return Object.assign(closed, {
      number,
      name,
      protection,
      closingVotes,
      ...otherNodesOf(state, group, assignments),
      assignments,
      formerKeys: [...group.roles.keys()].flatMap((member) => formerKeysOf(state, member)),
      regulators: number === ALLIANCE_GROUP ? [] : regulatorsOf(state, group),
      isVersion2,
      abstaining,
      consent: state.consent,
    })
  })
}

function formerKeysOf({ members, former }: AllianceState, member: string) {
  const keys = new Set<string>()
  let key = members.get(member)?.replaces
  // A key that has joined again belongs to another member.
  for (; key !== undefined && former.has(key) && !keys.has(key); key = former.get(key)?.replaces)
    keys.add(key)
  return Array.from(keys, (one) => [one, member] as const)
}

/** The nodes of a group beside those that have the roles of its members. */
function otherNodesOf(
  state: AllianceState,
  { roles }: GroupRoles,
  assignments: readonly Assignment[],
): Pick<AgreedGroup, 'further' | 'standbys'> {
  const all = furtherNodes(state).filter(({ member }) => roles.has(member))
  const unassigned = all.filter((one) => !assignments.some(({ member }) => member === one.member))
  const followers = assignments.flatMap((one) => one.followers)
  return {
    further: [...unassigned.map(({ nodeId }) => nodeId), ...followers].map((id) => slotOf(id)),
    standbys: all.filter(
      ({ member, nodeId, isStandby }) =>
        isStandby === true &&
        roles.get(member) === 'sealer' &&
        !assignments.some(({ node }) => node === nodeId),
    ),
  }
}

/** The members whose nodes seal: sealers and witnesses. */
export function sealingMembers({ members }: ClosedGroup): readonly GroupMember[] {
  return members.filter(({ role }) => role !== 'observer')
}

/** All nodes that a group should have. */
export function nodesOf({ members, further = [] }: AgreedGroup): readonly GroupMember[] {
  return [...members, ...further]
}

/** Returns the group in which each standby that is listed in `sealing` holds the seat, and its first node observes. */
export function withSeats(agreed: AgreedGroup, sealing: readonly string[]): AgreedGroup {
  const { members, further = [], standbys = [] } = agreed
  const exchanged = new Map<string, string>()
  for (const { member, nodeId } of standbys) {
    const first = members.find((one) => one.member === member)?.nodeId
    if (first !== undefined && sealing.includes(nodeId))
      exchanged.set(first, nodeId).set(nodeId, first)
  }
  const seated = (one: GroupMember): GroupMember => ({
    ...one,
    nodeId: exchanged.get(one.nodeId) ?? one.nodeId,
  })
  return { ...agreed, members: members.map(seated), further: further.map(seated) }
}

/** On the chain, a witness has the role of a sealer that leaves: its node seals, and it neither writes nor votes. */
function membersOf(
  { members }: AllianceState,
  group: GroupRoles,
  assignments: readonly Assignment[],
): readonly GroupMember[] {
  return [...group.roles.keys()].flatMap((member): GroupMember[] => {
    const nodeId =
      assignments.find((one) => one.member === member)?.node ?? members.get(member)?.place.nodeId
    const role = fullRoleOf(group, member)
    if (nodeId === undefined || role === 'none') return []
    if (role === 'writer') return [{ member, role: 'observer', nodeId, isWriter: true }]
    return [{ member, role: role === 'witness' ? 'leaving' : role, nodeId }]
  })
}
