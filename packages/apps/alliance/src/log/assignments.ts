/**
 * Decides which of a member's nodes execute a group that it has assigned to one of them, and how the chain gets there.
 *
 * On the chain, a member has one node. Each of its other nodes observes under a placeholder account without a key,
 * called a *slot*. All agents derive the next entries from the same log and chain, so they all vote alike.
 * @module
 */
import { toHex, utf8 } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import type { GroupMember } from '@bcos-ts/protocol/internal'
import { additionalNodes, notesOf } from './notes.ts'
import type { ActualRoles } from './plan.ts'
import type { AllianceState } from './state.ts'

const ADDRESS_DIGITS = 40

/** Which of a member's nodes execute one group. All values except `member` are node ids. */
export interface Assignment {
  readonly member: string
  /** The node that holds the member's role in the group. */
  readonly node: string
  /** The member's other nodes that execute the group. A standby always does, so that it can take over. */
  readonly followers: readonly string[]
  /** All of the member's nodes that are not revoked. */
  readonly own: readonly string[]
}

interface GroupNodes {
  readonly members: readonly GroupMember[]
  readonly further?: readonly GroupMember[]
  readonly assignments?: readonly Assignment[]
}

/**
 * A member's assignment of a group, or `undefined` if it has never made one. If the chosen node was removed, the first
 * node gets the role and all nodes execute the group.
 */
export function assignmentOf(
  state: AllianceState,
  member: string,
  group: number,
): Assignment | undefined {
  const chosen = notesOf(state).assignments?.get(`${member} ${group}`)
  const first = state.members.get(member)?.place.nodeId
  if (chosen === undefined || first === undefined) return undefined
  const further = additionalNodes(state).filter((one) => one.member === member)
  const all = [first, ...further.map(({ nodeId }) => nodeId)]
  const wanted = chosen.node === 'first' ? first : chosen.node
  const node = all.includes(wanted) ? wanted : first
  const standbys = further.flatMap(({ nodeId, isStandby }) => (isStandby === true ? nodeId : []))
  const executing = chosen.isOnly && node === wanted ? standbys : all
  return {
    member,
    node,
    followers: executing.filter((one) => one !== node),
    own: all.filter((one) => !state.revoked.has(one)),
  }
}

/**
 * The chain entry that lists an additional node as an observer, under a placeholder account derived from its id. Each
 * `attempt` gives a different account.
 */
export function slotOf(nodeId: string, attempt = 0): GroupMember {
  const text = `further node ${nodeId}${attempt === 0 ? '' : ` ${attempt}`}`
  return { member: toHex(sha256(utf8(text))).slice(0, ADDRESS_DIGITS), role: 'observer', nodeId }
}

/**
 * Returns the next intermediate entries on the way from the chain's current state to `goal`. A sealer keeps its current
 * node until the assigned one has the blocks, and then swaps the two. Other members simply change their node.
 */
export function towardsAssignments<T extends GroupNodes>(goal: T, actual: ActualRoles): T {
  const { assignments = [], further = [] } = goal
  const present = actual.closed?.members
  if (assignments.length === 0 || present === undefined) return goal
  const assigned = new Set(assignments.flatMap(({ node, followers }) => [node].concat(followers)))
  const slots = further.filter(({ nodeId }) => !assigned.has(nodeId))
  const members = goal.members.map((wanted) => {
    const assignment = assignments.find(({ member }) => member === wanted.member)
    if (assignment === undefined) return wanted
    const next = nextEntries(wanted, assignment, { present, near: actual.near ?? actual.current })
    slots.push(...next.slots)
    return next.entry
  })
  return { ...goal, members, further: slots }
}

function nextEntries(
  wanted: GroupMember,
  { member, node, followers, own }: Assignment,
  {
    present,
    near,
  }: { readonly present: readonly GroupMember[]; readonly near: ReadonlySet<string> },
): { readonly entry: GroupMember; readonly slots: readonly GroupMember[] } {
  const seat = present.find((one) => one.member === member)
  const [holder, next] = [seat?.nodeId ?? wanted.nodeId, wanted.nodeId]
  const others = [node, ...followers].filter((one) => one !== holder && one !== next)
  const slots = others.map((one) => presentSlot(present, one) ?? freeSlot(present, one))
  if (holder === next) return { entry: wanted, slots }
  const slot = presentSlot(present, next)
  const kept = { ...wanted, nodeId: holder }
  // Only a sealer can swap two nodes in one step. Any other member must first remove the next node from its placeholder
  // account.
  if (seat?.role !== 'sealer' || wanted.role !== 'sealer')
    return { entry: slot === undefined ? wanted : kept, slots }
  if (slot !== undefined && near.has(next))
    return { entry: wanted, slots: [...slots, { ...slot, nodeId: holder }] }
  // Replace a revoked or removed node at once. Its replacement may start only after it is gone, so waiting would
  // deadlock.
  if (!own.includes(holder)) return { entry: wanted, slots }
  return { entry: kept, slots: [...slots, slot ?? freeSlot(present, next)] }
}

function presentSlot(present: readonly GroupMember[], nodeId: string): GroupMember | undefined {
  const found = present.find((one) => one.nodeId === nodeId)
  return found && { member: found.member, role: 'observer', nodeId }
}

/** Finds an unused placeholder account for a node. After a swap, its usual one may hold another node. */
function freeSlot(present: readonly GroupMember[], nodeId: string, attempt = 0): GroupMember {
  const slot = slotOf(nodeId, attempt)
  const isTaken = present.some(({ member }) => member === slot.member)
  return isTaken ? freeSlot(present, nodeId, attempt + 1) : slot
}
