/**
 * Which nodes of a member execute a group, once the member has assigned it, and the steps that get its chain there.
 *
 * On the chain, a member has one node. Each other node of it observes under an account without a key, called a *slot*.
 * Every agent derives the next entries from the log and from the same chain, so all vote alike.
 * @module
 */
import { toHex, utf8 } from '@bcos-ts/common'
import { sha256 } from '@bcos-ts/crypto'
import type { GroupMember } from '@bcos-ts/protocol'
import { furtherNodes, notesOf } from './notes.ts'
import type { ActualRoles } from './plan.ts'
import type { AllianceState } from './state.ts'

const ADDRESS_DIGITS = 40

/** What a member has chosen for one group. All values but `member` are node ids. */
export interface Assignment {
  readonly member: string
  /** The node that has the role of the member. */
  readonly node: string
  /** Its other nodes that execute the group. A standby always does, so that it can take over. */
  readonly followers: readonly string[]
  /** All its nodes that are not revoked. */
  readonly own: readonly string[]
}

interface GroupNodes {
  readonly members: readonly GroupMember[]
  readonly further?: readonly GroupMember[]
  readonly assignments?: readonly Assignment[]
}

/** `undefined` while the member has never assigned the group. All nodes take over from one that is removed. */
export function assignmentOf(
  state: AllianceState,
  member: string,
  group: number,
): Assignment | undefined {
  const chosen = notesOf(state).assignments?.get(`${member} ${group}`)
  const first = state.members.get(member)?.place.nodeId
  if (chosen === undefined || first === undefined) return undefined
  const further = furtherNodes(state).filter((one) => one.member === member)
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

/** The entry of a node in its own slot. */
export function slotOf(nodeId: string, attempt = 0): GroupMember {
  const text = `further node ${nodeId}${attempt === 0 ? '' : ` ${attempt}`}`
  return { member: toHex(sha256(utf8(text))).slice(0, ADDRESS_DIGITS), role: 'observer', nodeId }
}

/**
 * The entries that the chain should have next. `goal` has the nodes that should hold the seats in the end. A sealer keeps
 * its node until the next one has the blocks, and then exchanges the two. Other members just change their node.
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
  // Only sealers can exchange. Any other member must free the next node first.
  if (seat?.role !== 'sealer' || wanted.role !== 'sealer')
    return { entry: slot === undefined ? wanted : kept, slots }
  if (slot !== undefined && near.has(next))
    return { entry: wanted, slots: [...slots, { ...slot, nodeId: holder }] }
  // A revoked or removed node must not wait for the next one, which may start only after it has gone.
  if (!own.includes(holder)) return { entry: wanted, slots }
  return { entry: kept, slots: [...slots, slot ?? freeSlot(present, next)] }
}

function presentSlot(present: readonly GroupMember[], nodeId: string): GroupMember | undefined {
  const found = present.find((one) => one.nodeId === nodeId)
  return found && { member: found.member, role: 'observer', nodeId }
}

/** After an exchange, the own slot of a node can hold another one. */
function freeSlot(present: readonly GroupMember[], nodeId: string, attempt = 0): GroupMember {
  const slot = slotOf(nodeId, attempt)
  const isTaken = present.some(({ member }) => member === slot.member)
  return isTaken ? freeSlot(present, nodeId, attempt + 1) : slot
}
