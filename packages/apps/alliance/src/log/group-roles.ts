/**
 * The roles of members in a group. Statements and views represent a writer or a witness as an observer with a flag, so
 * that lower revisions can still read them.
 * @module
 */
import { extensionsOf } from '@bcos-ts/protocol/internal/groups'
import type { Role, RoleVoted } from './content.ts'
import { viewingKeyOf } from './notes.ts'
import type { AllianceGroup, AllianceState, GroupGenesis } from './state.ts'

/**
 * A role, with the two special kinds of observer: a `writer`, whose accounts may write, and a `witness`, whose node
 * seals.
 */
export type FullRole = Role | 'writer' | 'witness'

/** The fields of a group that determine its members' roles. */
export type GroupRoles = Pick<AllianceGroup, 'roles' | 'writers' | 'witnesses' | 'formerWriters'>

const RANKS = { none: 0, observer: 1, writer: 2, witness: 2, sealer: 3 } as const

/** Whether `next` only gives up rights compared with `present`, so that a member can make the change without a vote. */
export function isStepDown(present: FullRole, next: FullRole): boolean {
  return RANKS[next] < RANKS[present]
}

/**
 * A member's role in a group, including `writer` and `witness`. Pass `role` for a member that has not accepted its role
 * yet.
 */
export function fullRoleOf(
  group: GroupRoles,
  member: string,
  role: Role = group.roles.get(member) ?? 'none',
): FullRole {
  const [isWriter, isWitness] = [group.writers?.has(member), group.witnesses?.has(member)]
  return roleOfVote({ role, isWriter, isWitness })
}

export function roleOfVote(vote: {
  readonly role: Role
  readonly isWriter?: boolean | undefined
  readonly isWitness?: boolean | undefined
}): FullRole {
  if (vote.role !== 'observer') return vote.role
  return vote.isWriter === true ? 'writer' : vote.isWitness === true ? 'witness' : 'observer'
}

export function roleOfNode(role: FullRole): Role {
  return role === 'writer' || role === 'witness' ? 'observer' : role
}

/** Converts a role to its form in statements and views: a basic role, and flags. */
export function fieldsOfRole(role: FullRole): Pick<RoleVoted, 'role' | 'isWriter' | 'isWitness'> {
  return {
    role: roleOfNode(role),
    ...(role === 'writer' && { isWriter: true }),
    ...(role === 'witness' && { isWitness: true }),
  }
}

/** The updates to a group's sets of writers, past writers and witnesses when `member` gets `role`. */
export function setsAfter(
  { writers, witnesses, formerWriters }: GroupRoles,
  member: string,
  role: FullRole,
): Omit<GroupRoles, 'roles'> {
  const others = (set?: ReadonlySet<string>) =>
    new Set([...(set ?? [])].filter((id) => id !== member))
  return {
    ...(writers?.has(member) &&
      role !== 'writer' && {
        writers: others(writers),
        formerWriters: new Set(formerWriters).add(member),
      }),
    ...(witnesses?.has(member) && { witnesses: others(witnesses) }),
    ...(role === 'writer' && { writers: new Set(writers).add(member) }),
    ...(role === 'witness' && { witnesses: new Set(witnesses).add(member) }),
  }
}

/**
 * The ids of the members that receive every document of a group: its observers that joined as regulators, or as
 * non-voting members without a kind. Current and past writers are excluded, so that nobody gains access by lowering its
 * own role.
 */
export function regulatorsOf(
  { members }: AllianceState,
  { roles, writers, formerWriters }: GroupRoles,
): readonly string[] {
  return [...roles.keys()].filter((id) => {
    const { isObserver, memberKind = 'regulator' } = members.get(id) ?? {}
    const isWriter = writers?.has(id) === true || formerWriters?.has(id) === true
    return roles.get(id) === 'observer' && isObserver && memberKind === 'regulator' && !isWriter
  })
}

/**
 * The document retention and auditor for a starting group's genesis. Terms that its extensions do not support are left
 * out, or no node could start the group.
 */
export function termsOf(state: AllianceState, group: AllianceGroup): Pick<GroupGenesis, 'terms'> {
  const { documentDays } = group
  const extensions = extensionsOf(group)
  if (documentDays === undefined || !extensions.has('documents')) return {}
  const [auditor] =
    extensions.has('hidden_transfers') && extensions.has('ownership')
      ? regulatorsOf(state, group).flatMap((id) => viewingKeyOf(state, id) ?? [])
      : []
  return { terms: { documentDays, ...(auditor && { auditor }) } }
}
