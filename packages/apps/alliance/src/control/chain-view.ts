/**
 * Describes a group as its chain shows it, which can differ from what the members have agreed in the alliance log.
 * @module
 */
import { quorumOf } from '@bcos-ts/protocol/internal/quorum'
import { type AgreedGroup, nodesOf, withSeats } from '../log/agreed-group.ts'
import type { Protection, Role } from '../log/content.ts'
import { nameOf, notesOf } from '../log/notes.ts'
import { type ActualRoles, hasQuorum } from '../log/plan.ts'
import type { AllianceState } from '../log/state.ts'

/** The agent's latest observation of a group that its node runs. */
export interface GroupStatus {
  readonly actual: ActualRoles
  /** Whether transactions have been pending for 30 seconds without a new block. */
  readonly isStalled: boolean
  /** The error of the agent's last failed transaction in this group, while that change is still needed. */
  readonly refusal: string | undefined
}

/** A node of a group, with its actual and its agreed role. */
export interface NodeView {
  /** The name of the node's organisation, or the first digits of the node id if that is unknown. */
  readonly name: string
  readonly nodeId?: string
  /** Whether the chain of a closed group names it as the node of its organisation. */
  readonly isHolder?: boolean
  /** The role that the node has on the chain now. */
  readonly role: Role
  readonly agreedRole: Role
  /** Whether the node is connected to this organisation's node, or other sealers of the group forward its votes. */
  readonly isOnline: boolean
  /** Whether the node is running, but neither this node nor another sealer of the group is connected to it. */
  readonly isUnreachable?: boolean
  /** Whether this is an additional node of its organisation, rather than the first one. */
  readonly isFurther?: boolean
  /** Whether this additional node takes over sealing when the first node fails. */
  readonly isStandby?: boolean
  /** Whether the node only observes, but its organisation's accounts may write. */
  readonly isWriter?: boolean
  /** Whether the node is meant to seal for an organisation that neither writes nor votes. */
  readonly isWitness?: boolean
}

/** A group's nodes and health according to its chain, compared with the roles agreed in the alliance log. */
export interface ChainView {
  /** The nodes that have a role on the chain, and the agreed nodes that do not have one yet. */
  readonly nodes: readonly NodeView[]
  /** The access rules that the chain enforces now. */
  readonly protection: Protection
  /**
   * Why the group makes no blocks. `quorum`: too few sealers are online. `stalled`: enough are, but transactions stay
   * pending. `undefined` if it is healthy.
   */
  readonly stop: 'quorum' | 'stalled' | undefined
  /** The number of sealers that must sign a block. */
  readonly quorum: number
  readonly refusal: string | undefined
}

/**
 * Builds the view of one group. `running` lists the nodes that have no connection to this node, but are known to run
 * because their votes arrive in group 1.
 */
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
  const additional = notesOf(state).nodes.get(nodeId)
  return {
    ...(additional && { isFurther: true }),
    ...(additional?.isStandby && { isStandby: true }),
    ...(entry?.isWriter && { isWriter: true }),
    ...(entry && state.members.has(entry.member) && { isHolder: true }),
  }
}

function nameOfNode(state: AllianceState, { closed }: ActualRoles, nodeId: string): string {
  const additional = notesOf(state).nodes.get(nodeId)
  if (additional !== undefined) return nameOf(state, additional.member)
  const owner = closed?.members.find((one) => one.nodeId === nodeId)?.member
  const all = [...state.members.values(), ...state.former.values()]
  const known =
    all.find(({ place }) => place.nodeId === nodeId) ?? all.find(({ id }) => id === owner)
  return known?.name ?? `${nodeId.slice(0, 8)}…`
}

/** The protection that a chain really enforces. A committee without any member of the alliance counts as none. */
function protectionOf(
  { members }: AllianceState,
  { closed, committee = [] }: ActualRoles,
): Protection {
  if (closed !== undefined) return 'closed'
  return committee.some((account) => members.has(account)) ? 'committee' : 'open'
}

/** Explains in one sentence why a group makes no blocks. Returns `undefined` if it does make blocks. */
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
