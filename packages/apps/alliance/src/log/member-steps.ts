/**
 * Plans the votes that bring a closed group's members in line with the alliance log, in an order that keeps the group
 * making blocks.
 * @module
 */
import type { GroupMember, GroupRole } from '@bcos-ts/protocol/internal'
import { mayWrite } from '@bcos-ts/protocol/internal/groups'
import { type ActualRoles, nextToRemove } from './plan.ts'

/** A vote to set one member's role and node in a closed group. */
export interface MemberStep {
  readonly kind: 'member'
  readonly member: string
  readonly role: GroupRole | 'none'
  readonly nodeId: string
  /** With the role `observer`: whether the member's accounts may write. */
  readonly isWriter?: boolean
}

type Entry = Omit<MemberStep, 'kind'>

interface Comparison {
  readonly wanted: readonly GroupMember[]
  readonly present: readonly GroupMember[]
  readonly actual: ActualRoles
  /**
   * Whether the chain uses version 2 of the rules of closed groups, which adds writers and lets a sealer swap its node.
   */
  readonly isVersion2: boolean
}

/** The next votes that bring the members on the chain nearer to those in the alliance log. */
export function memberSteps(comparison: Comparison): readonly MemberStep[] {
  const { wanted, present, actual } = comparison
  // Swap at most one sealing node at a time, because light clients can follow only one change of sealers per block.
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

/** Whether a member's current node should keep sealing or start to, as a sealer or a witness. */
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

/** The target entry of a sealer that only changes its node and keeps its rights meanwhile. Otherwise `undefined`. */
function renewalOf(comparison: Comparison, one: GroupMember): GroupMember | undefined {
  const goal = goalOf(comparison, one)
  const isRenewed = one.role === 'sealer' && goal?.role === 'sealer' && goal.nodeId !== one.nodeId
  return comparison.isVersion2 && isRenewed ? goal : undefined
}

/**
 * Whether a sealer's node can be swapped for its new one right now. That is so if the new node already observes and has
 * the blocks. It is also done in a group of two sealers, where the other one would otherwise decide alone in between.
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
 * Whether a node swap must take two blocks, which is so with exactly four sealing nodes. Evidence can cross a change of
 * sealers only if more than half of the old ones sign the next block, and after a direct swap just two of the four
 * might. So the seat stays empty for one block, which the other three must all sign.
 */
function needsTwoSteps({ present }: Comparison): boolean {
  return present.filter(({ role }) => role !== 'observer').length === 4
}

function exchanged(comparison: Comparison, one: GroupMember): Entry {
  const goal = goalOf(comparison, one) ?? one
  return needsTwoSteps(comparison) ? observing(comparison, goal) : goal
}

/**
 * The changes that take away a member's right to write or vote. They alter no sealing node, and must not wait for a
 * node swap, which could otherwise depend on the vote of a member that is being removed.
 */
function lostRights(comparison: Comparison): readonly Entry[] {
  return comparison.present.flatMap((one) => {
    if (!mayWrite(one) || goalOf(comparison, one)?.role === 'sealer') return []
    const target = targetOf(comparison, one)
    return isSameEntry(one, target) ? [] : [target]
  })
}

/** Whether a member's current node should stop sealing as soon as the group can do without it. */
function isGoing(comparison: Comparison, one: GroupMember): boolean {
  const goal = renewalOf(comparison, one)
  return goal === undefined
    ? one.role === 'leaving' && !stays(comparison, one)
    : isFree(comparison, goal)
}

/**
 * The next entry for a member on the way to its agreed role. A departing sealer first becomes `leaving`: it loses its
 * rights at once, and its node stops sealing when the group can do without it. A new node is an observer until it has
 * all blocks.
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
 * Returns a no-op vote if the chain's node lists differ from its member list. They can, because anyone may still change
 * nodes in the block that closes a group. Any decided vote on a member resynchronises them.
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
