/**
 * Derives from the alliance log what each running group should look like on its chain, including group 1.
 * @module
 */
import { type ClosedGroup, encodeClosedGroup, type GroupMember } from '@bcos-ts/protocol/internal'
import { type Assignment, assignmentOf, slotOf } from './assignments.ts'
import { hasReplacedItself, isReplaced } from './consent.ts'
import type { Protection, Role } from './content.ts'
import { fullRoleOf, type GroupRoles, regulatorsOf } from './group-roles.ts'
import { additionalNodes } from './notes.ts'
import {
  ALLIANCE_GROUP,
  type AllianceState,
  type ClosingVote,
  type ConsentState,
  type AdditionalNode,
} from './state.ts'

const NO_CONTRACT = '0'.repeat(40)

/** What the members have agreed for one running group. */
export interface AgreedGroup extends ClosedGroup {
  readonly number: number
  readonly name: string
  readonly protection: Protection
  /**
   * The votes to turn on access rules, by member id. Votes that were cast for a different list of members are left out.
   */
  readonly closingVotes: ReadonlyMap<string, ClosingVote>
  /**
   * The members' additional nodes. A closed group lists one node for each account, so each gets a placeholder account
   * that has no key.
   */
  readonly further?: readonly GroupMember[]
  /** The members that receive every document. */
  readonly regulators?: readonly string[]
  /** Pairs of a member's previous root key and its current one. */
  readonly formerKeys?: readonly (readonly [former: string, member: string])[]
  /** The root keys that were replaced without a signature of their recovery key. Their agents cast no votes. */
  readonly abstaining?: readonly string[]
  readonly consent?: ConsentState | undefined
  /** The standby nodes of the group's sealers. */
  readonly standbys?: readonly AdditionalNode[]
  /** The choices of the members that have assigned this group to one of their nodes. */
  readonly assignments?: readonly Assignment[]
  /** Whether the group's chain should use version 2 of the rules of closed groups. */
  readonly isVersion2?: boolean
}

/**
 * Lists all running groups as the log describes them, starting with group 1. Every member takes part in group 1. Its
 * observers may call only the log's contract, for example to answer a proposal or announce an address.
 */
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
  // Follow the chain of replaced keys. Stop at a key that has since rejoined, because it is now another member.
  for (; key !== undefined && former.has(key) && !keys.has(key); key = former.get(key)?.replaces)
    keys.add(key)
  return Array.from(keys, (one) => [one, member] as const)
}

/** The group's additional nodes and standbys: all nodes other than those that hold the members' roles. */
function otherNodesOf(
  state: AllianceState,
  { roles }: GroupRoles,
  assignments: readonly Assignment[],
): Pick<AgreedGroup, 'further' | 'standbys'> {
  const all = additionalNodes(state).filter(({ member }) => roles.has(member))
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

/** All nodes that should have a role in a group: one for each member, and the additional nodes. */
export function nodesOf({ members, further = [] }: AgreedGroup): readonly GroupMember[] {
  return [...members, ...further]
}

/**
 * Returns `agreed` with each standby that is listed in `sealing` swapped with its member's first node, so that the
 * standby seals and the first node observes.
 */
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

/**
 * Converts a group's roles to the entries that its chain should have. A witness gets the chain role `leaving`, because
 * that role seals but neither writes nor votes.
 */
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
