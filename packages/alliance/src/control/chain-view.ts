/**
 * What the chain of a group says, which can differ from what the log says.
 * @module
 */
import { quorumOf } from '@bcos-ts/protocol/internal/quorum'
import { type AgreedGroup, nodesOf, withSeats } from '../log/agreed-group.ts'
import type { Protection, Role } from '../log/content.ts'
import { nameOf, notesOf } from '../log/notes.ts'
import { type ActualRoles, hasQuorum } from '../log/plan.ts'
import type { AllianceState } from '../log/state.ts'

/** What an agent has last seen of a group that its node runs. */
export interface GroupStatus {
  readonly actual: ActualRoles
  /** Whether transactions have been waiting for long without a new block. */
  readonly isStalled: boolean
  /** Why a step of the agent has failed. */
  readonly refusal: string | undefined
}

/** A node of a group, with its actual and its agreed role. */
export interface NodeView {
  /** Its organisation, or the start of its id. */
  readonly name: string
  readonly nodeId?: string
  /** Whether the chain of a closed group names it as the node of its organisation. */
  readonly isHolder?: boolean
  /** On the chain. */
  readonly role: Role
  readonly agreedRole: Role
  /** Whether it is connected to the node of this organisation, or other sealers of the group forward its votes. */
  readonly isOnline: boolean
  /** Whether it runs, but neither this node nor another sealer of the group has a connection to it. */
  readonly isUnreachable?: boolean
  /** Whether it is a further node of its organisation. */
  readonly isFurther?: boolean
  /** Whether this further node seals when the first one fails. */
  readonly isStandby?: boolean
  /** Whether it observes, and the accounts of its organisation write. */
  readonly isWriter?: boolean
  /** Whether it should seal for an organisation that neither writes nor votes. */
  readonly isWitness?: boolean
}

/** A group as the chain has it, beside what the log says. */
export interface ChainView {
  /** The nodes on the chain, and the agreed ones that are missing there. */
  readonly nodes: readonly NodeView[]
  /** What the chain enforces at present. */
  readonly protection: Protection
  /** Why it makes no blocks: too few sealers are online, or transactions wait although enough are. */
  readonly stop: 'quorum' | 'stalled' | undefined
  /** Sealers that a block needs. */
  readonly quorum: number
  readonly refusal: string | undefined
}

/** `running`: nodes without a connection that are heard in the first group. */
export function chainView(
  state: AllianceState,
  agreed: AgreedGroup,
  status: GroupStatus,
  running: ReadonlySet<string> = new Set(),
): ChainView {
  const { actual, isStalled, refusal } = status
  const { sealers, observers, forwarded = [] } = actual
  const connected = new Set([...actual.connected, ...forwarded])
  const wanted = nodesOf(withSeats(agreed, sealers))
  const ids = new Set([...wanted.map(({ nodeId }) => nodeId), ...sealers, ...observers])
  const nodes = Array.from(ids, (nodeId): NodeView => {
    const goal = wanted.find((one) => one.nodeId === nodeId)?.role ?? 'none'
    return {
      name: nameOfNode(state, actual, nodeId),
      nodeId,
      role: sealers.includes(nodeId) ? 'sealer' : observers.includes(nodeId) ? 'observer' : 'none',
      agreedRole: goal === 'leaving' ? 'sealer' : goal,
      ...(goal === 'leaving' && { isWitness: true }),
      isOnline: connected.has(nodeId),
      ...(!connected.has(nodeId) && running.has(nodeId) && { isUnreachable: true }),
      ...kindOfNode(state, actual, nodeId),
    }
  })
  const stop = hasQuorum({ ...actual, connected }) ? (isStalled ? 'stalled' : undefined) : 'quorum'
  const protection = protectionOf(state, actual)
  return { nodes, protection, stop, quorum: quorumOf(sealers.length), refusal }
}

function kindOfNode(
  state: AllianceState,
  { closed }: ActualRoles,
  nodeId: string,
): Pick<NodeView, 'isFurther' | 'isStandby' | 'isWriter' | 'isHolder'> {
  const entry = closed?.members.find((one) => one.nodeId === nodeId)
  const further = notesOf(state).nodes.get(nodeId)
  return {
    ...(further && { isFurther: true }),
    ...(further?.isStandby && { isStandby: true }),
    ...(entry?.isWriter && { isWriter: true }),
    ...(entry && state.members.has(entry.member) && { isHolder: true }),
  }
}

function nameOfNode(state: AllianceState, { closed }: ActualRoles, nodeId: string): string {
  const further = notesOf(state).nodes.get(nodeId)
  if (further !== undefined) return nameOf(state, further.member)
  const owner = closed?.members.find((one) => one.nodeId === nodeId)?.member
  const all = [...state.members.values(), ...state.former.values()]
  const known =
    all.find(({ place }) => place.nodeId === nodeId) ?? all.find(({ id }) => id === owner)
  return known?.name ?? `${nodeId.slice(0, 8)}…`
}

/** A committee of other accounts protects nothing that was agreed. */
function protectionOf(
  { members }: AllianceState,
  { closed, committee = [] }: ActualRoles,
): Protection {
  if (closed !== undefined) return 'closed'
  return committee.some((account) => members.has(account)) ? 'committee' : 'open'
}

/** One sentence about a group that makes no blocks; `undefined` while it does. */
export function stopText({ stop, nodes, quorum }: ChainView): string | undefined {
  if (stop === undefined) return undefined
  if (stop === 'stalled') {
    return 'transactions wait, although enough sealers are online. "bcos-ts why-stuck" shows more'
  }
  const sealers = nodes.filter(({ role }) => role === 'sealer')
  const offline = sealers.filter(({ isOnline }) => !isOnline)
  const reasons = [
    sentence(
      offline.filter(({ isUnreachable }) => isUnreachable !== true),
      'offline',
    ),
    sentence(
      offline.filter(({ isUnreachable }) => isUnreachable),
      'running without a connection to this node',
    ),
  ].flat()
  const advice = offline.some(({ isUnreachable }) => isUnreachable)
    ? '. One side must open its P2P port'
    : ''
  const text = `${reasons.join(', ')}, and a block needs ${quorum} of ${sealers.length} sealers${advice}`
  const leaving = offline.filter(({ agreedRole }) => agreedRole !== 'sealer')
  return leaving.length === 0
    ? text
    : `${text}. Removing a sealer needs a block too, so the node of ${leaving.map(({ name }) => name).join(', ')} can connect until then`
}

function sentence(nodes: readonly NodeView[], state: string): readonly string[] {
  const names = nodes.map(({ name }) => name).join(', ')
  return nodes.length === 0 ? [] : [`${names} ${nodes.length === 1 ? 'is' : 'are'} ${state}`]
}
