/**
 * The transactions that bring a group to what the log says, in an order that keeps it running.
 * @module
 */
import type { ClosedGroup, GroupMember, GroupRole } from '@bcos-ts/protocol'
import { type AgreedGroup, nodesOf } from './agreed-group.ts'
import type { Role } from './content.ts'
import { type ActualRoles, nextToRemove, roleSteps } from './plan.ts'

/** A vote in a closed group. */
export interface MemberStep {
  readonly kind: 'member'
  readonly member: string
  readonly role: GroupRole | 'none'
  readonly nodeId: string
}

/** A transaction of the organisation, other than a change of a role in an open group. */
export type RuleStep =
  | MemberStep
  | { readonly kind: 'observerContract'; readonly address: string }
  | { readonly kind: 'close'; readonly group: ClosedGroup; readonly signatures: readonly string[] }
  /** A vote in the committee of 2.x. */
  | { readonly kind: 'committee'; readonly member: string; readonly isGranted: boolean }
  /** An operator without a key, because everybody may deploy while there is none. */
  | { readonly kind: 'firstOperator' }

export type Step =
  | RuleStep
  | { readonly kind: 'role'; readonly nodeId: string; readonly role: Role }

/** The next steps of the organisation `self`. */
export function stepsOf(agreed: AgreedGroup, actual: ActualRoles, self: string): readonly Step[] {
  const { closed } = actual
  if (closed === undefined) {
    const wanted = new Map(
      nodesOf(agreed).map(
        ({ nodeId, role }) => [nodeId, role === 'observer' ? role : 'sealer'] as const,
      ),
    )
    const roles = roleSteps(wanted, actual).map(({ nodeId, role }): Step => {
      return { kind: 'role', nodeId, role }
    })
    const mayChange = agreed.protection !== 'committee' || actual.committee?.includes(self) === true
    return [
      ...closingSteps(agreed),
      ...committeeSteps(agreed, actual, self),
      ...(mayChange ? roles : []),
    ]
  }
  if (!closed.members.some(({ member, role }) => member === self && role === 'sealer')) return []
  const address = agreed.observerContract
  return [
    ...(closed.observerContract === address
      ? []
      : [{ kind: 'observerContract', address } as const]),
    ...memberSteps(nodesOf(agreed), closed.members, actual),
  ]
}

function closingSteps(agreed: AgreedGroup): readonly Step[] {
  const { approvals, observerContract, members, closingVotes } = agreed
  const signatures = members
    .filter(({ role }) => role === 'sealer')
    .map(({ member }) => closingVotes.get(member)?.signature ?? '')
  if (agreed.protection !== 'closed' || signatures.includes('')) return []
  return [{ kind: 'close', group: { approvals, observerContract, members }, signatures }]
}

/** A member joins the committee when its node seals, because it cannot vote before. */
function committeeSteps(agreed: AgreedGroup, actual: ActualRoles, self: string): readonly Step[] {
  const { committee, sealers, hasOperators } = actual
  if (agreed.protection !== 'committee' || committee === undefined) return []
  const wanted = agreed.members.filter(({ role }) => role === 'sealer')
  const missing = wanted
    .filter(({ member, nodeId }) => sealers.includes(nodeId) && !committee.includes(member))
    .map(({ member }): Step => ({ kind: 'committee', member, isGranted: true }))
  if (committee.length === 0) return missing.slice(0, 1)
  if (!committee.includes(self)) return []
  const surplus = committee
    .filter((account) => !wanted.some(({ member }) => member === account))
    .map((member): Step => ({ kind: 'committee', member, isGranted: false }))
  return [
    ...surplus,
    ...missing,
    ...(hasOperators === false ? [{ kind: 'firstOperator' } as const] : []),
  ]
}

/**
 * A sealer that goes is `leaving` first: it loses its rights at once, and its node follows when the group can do without
 * it. A new node is an observer until it has all blocks.
 */
function memberSteps(
  wanted: readonly GroupMember[],
  present: readonly GroupMember[],
  actual: ActualRoles,
): readonly MemberStep[] {
  const goalOf = ({ member }: GroupMember) => wanted.find((one) => one.member === member)
  const stays = (one: GroupMember): boolean =>
    goalOf(one)?.role === 'sealer' && goalOf(one)?.nodeId === one.nodeId
  const isFree = ({ member, nodeId }: GroupMember): boolean =>
    !present.some((one) => one.nodeId === nodeId && one.member !== member)
  const hasSealer = present.some((one) => one.role === 'sealer' && stays(one))
  const leaving = present.filter((one) => one.role === 'leaving' && !stays(one))
  const next = nextToRemove(
    leaving.map(({ nodeId }) => nodeId),
    actual,
  )
  const targetOf = (one: GroupMember): Omit<MemberStep, 'kind' | 'member'> => {
    if (stays(one)) {
      const isReady = one.role !== 'observer' || actual.current.has(one.nodeId)
      return isReady ? { ...one, role: 'sealer' } : one
    }
    if (one.role === 'sealer') return hasSealer ? { ...one, role: 'leaving' } : one
    if (one.role === 'leaving' && one.nodeId !== next) return one
    const goal = goalOf(one)
    return goal && isFree(goal) ? { ...goal, role: 'observer' } : { role: 'none', nodeId: '' }
  }
  const changed = present.flatMap((one) => {
    const { role, nodeId } = targetOf(one)
    return role === one.role && nodeId === one.nodeId ? [] : [{ member: one.member, role, nodeId }]
  })
  const added = wanted
    .filter((goal) => isFree(goal) && !present.some(({ member }) => member === goal.member))
    .map(({ member, nodeId }) => ({ member, role: 'observer', nodeId }) as const)
  return [...changed, ...added, ...(changed.length === 0 ? repairs(present, actual) : [])].map(
    ({ member, role, nodeId }) => ({ kind: 'member', member, role, nodeId }),
  )
}

/**
 * Anybody can still change nodes in the block that closes a group. Every decision on a member repairs that, also one that
 * changes nothing else.
 */
function repairs(
  present: readonly GroupMember[],
  { sealers, observers }: ActualRoles,
): readonly GroupMember[] {
  const isEqual =
    present.length === sealers.length + observers.length &&
    present.every(({ role, nodeId }) =>
      (role === 'observer' ? observers : sealers).includes(nodeId),
    )
  return isEqual ? [] : present.slice(0, 1)
}
