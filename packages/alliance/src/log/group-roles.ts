/**
 * The roles in a group, and what follows from them. Statements and views name a writer or a witness as an observer with a
 * flag, which is what earlier releases read.
 * @module
 */
import { extensionsOf } from '@bcos-ts/protocol/internal/groups'
import type { Role, RoleVoted } from './content.ts'
import { viewingKeyOf } from './notes.ts'
import type { AllianceGroup, AllianceState, GroupGenesis } from './state.ts'

/** A `writer` is an observer whose accounts write. A `witness` is one whose node seals. */
export type FullRole = Role | 'writer' | 'witness'

/** What a group says about its roles. */
export type GroupRoles = Pick<AllianceGroup, 'roles' | 'writers' | 'witnesses' | 'formerWriters'>

const RANKS = { none: 0, observer: 1, writer: 2, witness: 2, sealer: 3 } as const

/** Whether a role has only rights that the present one has too, so that a member can take it without a vote. */
export function isStepDown(present: FullRole, next: FullRole): boolean {
  return RANKS[next] < RANKS[present]
}

/** `role` is that in `roles`, unless the member has not answered yet. */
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

/** A role in the form of statements and views. */
export function fieldsOfRole(role: FullRole): Pick<RoleVoted, 'role' | 'isWriter' | 'isWitness'> {
  return {
    role: roleOfNode(role),
    ...(role === 'writer' && { isWriter: true }),
    ...(role === 'witness' && { isWitness: true }),
  }
}

/** The sets of a group that change when a member gets a role. */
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
 * The members that receive every document: regulators, and observers of the alliance that have no kind. A sealer or a
 * writer can step down alone, and must gain nothing by it.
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

/** The terms with which a group starts now. Only those that its extensions allow count, or no node could start it. */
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
