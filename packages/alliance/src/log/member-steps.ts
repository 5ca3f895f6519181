/**
 * The votes that bring the members of a closed group to what the log says, in an order that keeps it running.
 * @module
 */
import type { GroupMember, GroupRole } from '@bcos-ts/protocol'
import { mayWrite } from '@bcos-ts/protocol/internal/groups'
import { type ActualRoles, nextToRemove } from './plan.ts'

/** A vote in a closed group. */
export interface MemberStep {
  readonly kind: 'member'
  readonly member: string
  readonly role: GroupRole | 'none'
  readonly nodeId: string
  /** With the role `observer`: its accounts write. */
  readonly isWriter?: boolean
}

type Entry = Omit<MemberStep, 'kind'>

interface Comparison {
  readonly wanted: readonly GroupMember[]
  readonly present: readonly GroupMember[]
  readonly actual: ActualRoles
  /** Whether the chain has writers and exchanges. */
  readonly isVersion2: boolean
}

export function memberSteps(comparison: Comparison): readonly MemberStep[] {
  const { wanted, present, actual } = comparison
  // Light clients can follow only one change of the sealers in a block.
  const exchange = present.find((one) => canExchange(comparison, one))
  if (exchange !== undefined)
    return [exchanged(comparison, exchange), ...lostRights(comparison)].map(stepTo)
  const going = present.filter((one) => isGoing(comparison, one)).map(({ nodeId }) => nodeId)
  const next = nextToRemove(going, actual)
  const changed = present.flatMap((one) => {
    const target =
      going.includes(one.nodeId) && one.nodeId !== next ? one : targetOf(comparison, one)
    return isSameEntry(one, target) ? [] : [target]
  })
  const added = wanted
    .filter(
      (goal) => isFree(comparison, goal) && !present.some(({ member }) => member === goal.member),
    )
    .map((goal) => observing(comparison, goal))
  return [...changed, ...added, ...(changed.length === 0 ? repairs(present, actual) : [])].map(
    stepTo,
  )
}

export function isSameEntry(a: Entry | undefined, b: Entry | undefined): boolean {
  return (
    a?.role === b?.role && a?.nodeId === b?.nodeId && Boolean(a?.isWriter) === Boolean(b?.isWriter)
  )
}

function stepTo({ member, role, nodeId, isWriter }: Entry): MemberStep {
  return { kind: 'member', member, role, nodeId, ...(isWriter && { isWriter }) }
}

function goalOf({ wanted }: Comparison, { member }: GroupMember): GroupMember | undefined {
  return wanted.find((one) => one.member === member)
}

function isFree({ present }: Comparison, { member, nodeId }: GroupMember): boolean {
  return !present.some((one) => one.nodeId === nodeId && one.member !== member)
}

/** Whether the node of a member should seal, for a sealer or for a witness. */
function stays(comparison: Comparison, one: GroupMember): boolean {
  const goal = goalOf(comparison, one)
  return goal?.nodeId === one.nodeId && goal.role !== 'observer'
}

function keepsVote(comparison: Comparison, one: GroupMember): boolean {
  return one.role === 'sealer' && isSameEntry(one, goalOf(comparison, one))
}

/** Whether a node has the blocks that it needs to seal. */
function isReady({ role, nodeId, isWriter }: GroupMember, actual: ActualRoles): boolean {
  const ready = (isWriter === true ? actual.near : undefined) ?? actual.current
  return role !== 'observer' || ready.has(nodeId)
}

/** The next entry of a sealer that only changes its node, and keeps its rights meanwhile. */
function renewalOf(comparison: Comparison, one: GroupMember): GroupMember | undefined {
  const goal = goalOf(comparison, one)
  const isRenewed = one.role === 'sealer' && goal?.role === 'sealer' && goal.nodeId !== one.nodeId
  return comparison.isVersion2 && isRenewed ? goal : undefined
}

/**
 * Whether the next node of a sealer takes its place at once: when that node observes already, or when the only other
 * sealer would decide alone in between.
 */
function canExchange(comparison: Comparison, one: GroupMember): boolean {
  const { present, actual } = comparison
  const goal = renewalOf(comparison, one)
  if (goal === undefined) return false
  if (isFree(comparison, goal)) return present.filter(({ role }) => role === 'sealer').length === 2
  if (needsTwoSteps(comparison) && nextToRemove([one.nodeId], actual) === undefined) return false
  return actual.observers.includes(goal.nodeId) && (actual.near ?? actual.current).has(goal.nodeId)
}

/**
 * Evidence follows a change when more than half of the former sealers sign the next block. Of four, only two need to, so
 * the seat stays empty for a block, which the other three must all sign.
 */
function needsTwoSteps({ present }: Comparison): boolean {
  return present.filter(({ role }) => role !== 'observer').length === 4
}

function exchanged(comparison: Comparison, one: GroupMember): Entry {
  const goal = goalOf(comparison, one) ?? one
  return needsTwoSteps(comparison) ? observing(comparison, goal) : goal
}

/** These change no sealing node, and must not wait: an exchange may need the vote of a member that is to go. */
function lostRights(comparison: Comparison): readonly Entry[] {
  return comparison.present.flatMap((one) => {
    if (!mayWrite(one) || goalOf(comparison, one)?.role === 'sealer') return []
    const target = targetOf(comparison, one)
    return isSameEntry(one, target) ? [] : [target]
  })
}

/** Whether its node stops sealing as soon as the group can do without it. */
function isGoing(comparison: Comparison, one: GroupMember): boolean {
  const goal = renewalOf(comparison, one)
  return goal === undefined
    ? one.role === 'leaving' && !stays(comparison, one)
    : isFree(comparison, goal)
}

/**
 * A sealer that goes is `leaving` first: it loses its rights at once, and its node follows when the group can do without
 * it. A new node is an observer until it has all blocks.
 */
function targetOf(comparison: Comparison, one: GroupMember): Entry {
  const { present, actual } = comparison
  const { member, nodeId } = one
  const goal = goalOf(comparison, one)
  if (keepsVote(comparison, one)) return one
  if (stays(comparison, one) && one.role !== 'sealer') {
    return isReady(one, actual) && goal ? { member, role: goal.role, nodeId } : one
  }
  const isRenewed = renewalOf(comparison, one) !== undefined
  if (one.role === 'sealer' && !isRenewed) {
    const hasSealer = present.some((other) => keepsVote(comparison, other))
    return hasSealer ? { member, role: 'leaving', nodeId } : one
  }
  if (goal && isFree(comparison, goal)) return observing(comparison, goal)
  return isRenewed ? one : { member, role: 'none', nodeId: '' }
}

function observing({ isVersion2 }: Comparison, goal: GroupMember): Entry {
  return { ...goal, role: 'observer', isWriter: isVersion2 && mayWrite(goal) }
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
