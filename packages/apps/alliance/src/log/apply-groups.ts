import { sameName } from '../names.ts'
import type { GroupProposed, GroupsAnswered, RoleVoted } from './content.ts'
import { extensionFieldsOf } from './group-extensions.ts'
import {
  type FullRole,
  fullRoleOf,
  isStepDown,
  roleOfNode,
  roleOfVote,
  setsAfter,
  termsOf,
} from './group-roles.ts'
import { membersUnawareOf } from './revision.ts'
import {
  type Member,
  type AllianceGroup,
  type AllianceState,
  roleVotesNeeded,
  sealersOf,
  votersAbout,
  withEntry,
  without,
} from './state.ts'

type Groups = AllianceState['groups']
type Change = AllianceState | string

/** The number of the first group that members create. Group 1 holds the alliance log. */
const FIRST_NUMBER = 2
const OBSERVER_AS_SEALER =
  'an observer of the alliance cannot be a sealer; it can seal without a vote, with --witness'

interface Signed {
  readonly by: string
  readonly timeMs: number
}

export function applyGroupProposed(
  state: AllianceState,
  content: GroupProposed,
  { by, timeMs }: Signed,
): Change {
  const { name, sealers, observers, writers, witnesses, expected, documentDays } = content
  if (findGroup(state, name) !== undefined) return `there is a group ${name} already`
  const all = [...sealers, ...observers]
  if (new Set(all).size !== all.length) return 'a member has one role in a group'
  if (!sealers.includes(by)) return 'who proposes a group is one of its sealers'
  if (!all.every((id) => state.members.has(id))) return 'only members can take part in a group'
  if (sealers.some((id) => state.members.get(id)?.isObserver)) return OBSERVER_AS_SEALER
  if (expected !== undefined && (state.members.size > 1 || state.groups.size > 0))
    return 'only the first group of a founder can name organisations that are not members yet'
  const group: AllianceGroup = {
    name,
    number: undefined,
    genesis: undefined,
    status: 'proposed',
    proposedBy: by,
    roles: new Map([[by, 'sealer']]),
    waiting: new Map(
      all.filter((id) => id !== by).map((id) => [id, sealers.includes(id) ? 'sealer' : 'observer']),
    ),
    votes: new Map(),
    ...extensionFieldsOf(content),
    ...(writers && { writers: new Set(writers.filter((id) => observers.includes(id))) }),
    ...(witnesses && {
      witnesses: new Set(
        witnesses.filter((id) => observers.includes(id) && !writers?.includes(id)),
      ),
    }),
    ...(expected && { expected }),
    ...(documentDays && { documentDays }),
    ...(state.protection && { protection: state.protection }),
  }
  return {
    ...state,
    groups: withEntry(freeName(state, name), name, startIfReady(state, group, timeMs)),
  }
}

/**
 * Adds a new member to the founder's first business group, if the founder has listed it with this kind. A bank must
 * still accept the group. Other kinds accept it by joining, because they put nothing at stake.
 */
export function joinFirstGroup(
  state: AllianceState,
  member: Member,
  timeMs: number,
): AllianceState {
  const { id, name, memberKind } = member
  const isObserver = member.isObserver === true
  const [group] = state.groups.values()
  if (group?.status !== 'proposed') return state
  const { extensions = [], expected = [] } = group
  const named = expected.find((one) => sameName(one.name, name) && one.memberKind === memberKind)
  if (named === undefined || isObserver !== (memberKind !== undefined)) return state
  if (extensions.some((one) => membersUnawareOf(state, one, [id]).length > 0)) return state
  const role = roleOfVote({
    role: 'observer',
    isWriter: memberKind === 'participant',
    isWitness: named.isWitness,
  })
  const joined: AllianceGroup = {
    ...group,
    expected: expected.filter((one) => one !== named),
    ...(isObserver
      ? { roles: withEntry(group.roles, id, 'observer'), ...setsAfter(group, id, role) }
      : { waiting: withEntry(group.waiting, id, 'sealer') }),
  }
  return {
    ...state,
    groups: withEntry(state.groups, group.name, startIfReady(state, joined, timeMs)),
  }
}

/** Frees `name` for a new group by moving an ended group of that name to another key. The ended group keeps its number. */
function freeName({ groups, version }: AllianceState, name: string): Groups {
  const ended = groups.get(name)
  return ended === undefined
    ? groups
    : withEntry(without(groups, name), `${name} ${version}`, ended)
}

export function applyGroupsAnswered(
  state: AllianceState,
  { groups, isYes, proposalCount }: GroupsAnswered,
  { by, timeMs }: Signed,
): Change {
  if (proposalCount !== undefined && proposalCount !== proposalsNamed(state, groups))
    return 'another group has taken the name since; look at it before you answer'
  return eachGroup(state, groups, (current, group) => {
    // The founder can cancel its first business group, for example when an expected organisation never joins.
    const isGivenUp =
      !isYes && group.status === 'proposed' && group.expected && group.proposedBy === by
    const role = isGivenUp ? 'none' : group.waiting.get(by)
    if (role === undefined) return `there is no request to take part in ${group.name}`
    const waiting = without(group.waiting, by)
    if (!isYes) {
      return group.status === 'proposed'
        ? { ...group, waiting: new Map(), roles: new Map(), status: 'ended' }
        : { ...group, waiting }
    }
    const roles = withEntry(group.roles, by, role)
    return startIfReady(current, { ...group, waiting, roles }, timeMs)
  })
}

/**
 * Applies a vote on a member's role in groups. A member can lower its own role alone. Any other change needs the votes
 * of the other sealers.
 */
export function applyRoleVoted(state: AllianceState, content: RoleVoted, { by }: Signed): Change {
  const { groups, member } = content
  const role = roleOfVote(content)
  return eachGroup(state, groups, (current, group) => {
    if (group.status !== 'running') return `${group.name} does not run`
    const now = fullRoleOf(group, member)
    if (!current.members.has(member)) return 'there is no such member'
    if (now === role) return `it is ${wordFor(role)} of ${group.name} already`
    if (role !== roleOfNode(role) && group.protection !== 'closed')
      return `only closed groups have ${role === 'writer' ? 'writers' : 'witnesses'}, and ${group.name} is not closed`
    if (by === member && isStepDown(now, role)) return withRole(group, member, role)
    if (role === 'sealer' && current.members.get(member)?.isObserver) return OBSERVER_AS_SEALER
    return withVote(current, group, { by, member, role })
  })
}

function withVote(
  { approvals }: AllianceState,
  group: AllianceGroup,
  { by, member, role }: { readonly by: string; readonly member: string; readonly role: FullRole },
): AllianceGroup | string {
  if (group.roles.get(by) !== 'sealer') return `only sealers of ${group.name} decide this`
  const voters = votersAbout(group, member)
  const key = `${member} ${role}`
  const votes = new Set([...(group.votes.get(key) ?? []), by].filter((id) => voters.includes(id)))
  if (votes.size === 0) return `the other sealers of ${group.name} decide this`
  const needed = roleVotesNeeded(approvals, group, member)
  if (voters.length < needed) return 'of two sealers, neither can exclude the other; each can leave'
  if (votes.size < needed) return { ...group, votes: withEntry(group.votes, key, votes) }
  const decided = { ...group, votes: without(group.votes, key) }
  if (group.roles.has(member)) return withRole(decided, member, role)
  return {
    ...decided,
    waiting: withEntry(decided.waiting, member, roleOfNode(role)),
    ...setsAfter(group, member, role),
  }
}

/**
 * Passes a member's group roles from its old root key to the new one. In each group, only the approvals of that group's
 * own sealers count as votes. Otherwise members outside a group could vote a key of their own into it.
 */
export function passMembership(
  { groups, approvals }: AllianceState,
  [from, to]: readonly [string, string],
  approvers: ReadonlySet<string>,
): Groups {
  const pass = (group: AllianceGroup): AllianceGroup => {
    const role = fullRoleOf(group, from)
    const voters = votersAbout(group, from)
    const votes = new Set(voters.filter((id) => approvers.has(id)))
    if (group.status !== 'running' || role === 'none' || voters.length === 0) return group
    if (votes.size < Math.min(voters.length, roleVotesNeeded(approvals, group, from))) {
      return { ...group, votes: withEntry(group.votes, `${to} ${role}`, votes) }
    }
    return {
      ...group,
      roles: withEntry(group.roles, to, roleOfNode(role)),
      ...setsAfter(group, to, role),
      ...(group.formerWriters?.has(from) && {
        formerWriters: new Set(group.formerWriters).add(to),
      }),
    }
  }
  return new Map(Array.from(groups, ([key, group]) => [key, pass(group)]))
}

/** Ends all roles of a member that is no longer in the alliance. */
export function endMembership(groups: Groups, member: string): Groups {
  return new Map([...groups].map(([key, group]) => [key, withoutMember(group, member)]))
}

function withoutMember(group: AllianceGroup, member: string): AllianceGroup {
  if (!group.roles.has(member) && !group.waiting.has(member)) return group
  const roles = without(group.roles, member)
  const isOver = group.status === 'proposed' || sealersOf({ roles }).length === 0
  const waiting = without(group.waiting, member)
  return { ...group, roles, waiting, status: isOver ? 'ended' : group.status }
}

function withRole(group: AllianceGroup, member: string, role: FullRole): AllianceGroup | string {
  const roles =
    role === 'none'
      ? without(group.roles, member)
      : withEntry(group.roles, member, roleOfNode(role))
  return sealersOf({ roles }).length === 0
    ? `${group.name} needs at least one sealer`
    : { ...group, roles, ...setsAfter(group, member, role) }
}

/** A group starts when all its members have accepted. The time of that block becomes the time of its first block. */
function startIfReady(state: AllianceState, group: AllianceGroup, timeMs: number): AllianceGroup {
  if (group.status !== 'proposed' || group.waiting.size > 0) return group
  if ((group.expected?.length ?? 0) > 0) return group
  const numbers = [...state.groups.values()].map(({ number = 1 }) => number)
  const members = sealersOf(group)
  const sealers = members.flatMap((id) => state.members.get(id)?.place.nodeId ?? [])
  const closed = group.protection === 'closed' && {
    closed: { approvals: state.approvals, members },
  }
  return {
    ...group,
    status: 'running',
    number: Math.max(FIRST_NUMBER - 1, ...numbers) + 1,
    genesis: {
      sealers,
      timeMs,
      ...closed,
      ...extensionFieldsOf(group),
      ...termsOf(state, group),
    },
  }
}

/** Applies `change` to each named group atomically: if one fails, returns its reason and changes none. */
function eachGroup(
  state: AllianceState,
  names: readonly string[],
  change: (state: AllianceState, group: AllianceGroup) => AllianceGroup | string,
): Change {
  if (names.length === 0) return 'no group is named'
  const groups = new Map(state.groups)
  for (const name of names) {
    const current = { ...state, groups }
    const group = findGroup(current, name)
    if (group === undefined) return `there is no group ${name}`
    const next = change(current, group)
    if (typeof next === 'string') return next
    groups.set(group.name, next)
  }
  return { ...state, groups }
}

/** Counts the groups, including ended ones, that have ever had one of these names. */
export function proposalsNamed({ groups }: AllianceState, names: readonly string[]): number {
  return [...groups.values()].filter((group) => names.some((name) => sameName(group.name, name)))
    .length
}

/** Finds the proposed or running group with this name. */
export function findGroup({ groups }: AllianceState, name: string): AllianceGroup | undefined {
  return [...groups.values()].find(
    (group) => group.status !== 'ended' && sameName(group.name, name),
  )
}

function wordFor(role: FullRole): string {
  return role === 'none' ? 'no member' : role
}
