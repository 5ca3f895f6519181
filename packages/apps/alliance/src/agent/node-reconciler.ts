import type { Clock, Logger } from '@bcos-ts/common'
import type { GroupStatus } from '../control/chain-view.ts'
import { type AgreedGroup, agreedGroups } from '../log/agreed-group.ts'
import type { Organisation } from '../log/content.ts'
import { additionalNodes } from '../log/notes.ts'
import { type ActualRoles, hasQuorum, networkPlan } from '../log/plan.ts'
import { ALLIANCE_GROUP, type AllianceState } from '../log/state.ts'
import { executedGroups, forwardingPlan } from './own-groups.ts'
import type { NodeHost } from './ports.ts'
import { RoleReconciler } from './role-reconciler.ts'

/**
 * How long a removed sealer may stay connected to vote on its own removal. After that it is disconnected, unless a
 * group has no quorum without it.
 */
const REMOVAL_GRACE_MS = 30_000
/** How long a node with a revoked certificate keeps its roles, so that it can announce its replacement in group 1. */
const RENEWAL_MS = 15_000
/** The grace period of {@link REMOVAL_GRACE_MS} for a revoked node, counted from the revocation. */
const REVOKED_MS = 45_000
/** The interval between checks of the groups' roles while every node has its agreed role. */
const CHECK_MS = 3000
/** The shorter interval between checks while a node lacks its role, a change is in flight, or a standby may be needed. */
const CHECK_OPEN_MS = 1000
/** A group counts as stalled when transactions have been pending for this long without a new block. */
const STALLED_MS = 30_000

export interface NodeReconcilerInit {
  readonly self: string
  readonly organisation: Organisation
  readonly host: NodeHost
  readonly clock: Clock
  readonly logger: Logger
  /** Set to the organisation's id on an additional node, whose agent sends no transactions. */
  readonly furtherNodeOf?: string | undefined
}

/** Keeps a node's configuration files, and the roles in its groups, consistent with the alliance log. */
export class NodeReconciler {
  readonly #init: NodeReconcilerInit
  readonly #roles = new Map<number, RoleReconciler>()
  /** When each node's certificate was revoked, by node id, on this machine's clock. */
  readonly #revokedSince = new Map<string, number>()
  /** For each sealer that no longer belongs to a member, by node id: when that was first seen. */
  #removedSince: ReadonlyMap<string, number> = new Map()
  /** For each group with pending transactions: its height, and since when it has stayed at that height. */
  readonly #waiting = new Map<number, { height: number | undefined; sinceMs: number }>()
  #statuses: ReadonlyMap<number, GroupStatus> = new Map()
  /** The alliance state that was last applied to the node. */
  #state: AllianceState | undefined
  /** When the groups were last compared with the log, and how long to wait before the next comparison. */
  #checked = { atMs: 0, forMs: 0 }

  constructor(init: NodeReconcilerInit) {
    this.#init = init
  }

  /** The latest status of each group that the node runs, by group number. */
  get statuses(): ReadonlyMap<number, GroupStatus> {
    return this.#statuses
  }

  /** Whether the node answers, all nodes have their roles, and no transaction waits. */
  get isIdle(): boolean {
    const isAgreed = this.#checked.forMs === CHECK_MS && this.#removedSince.size === 0
    return isAgreed && this.#statuses.size > 0 && this.#waiting.size === 0
  }

  /** Discards the cached statuses of the groups. Call it when the node does not answer. */
  forget(): void {
    this.#statuses = new Map()
  }

  /** Configures the node to trust and connect to the nodes of all members. */
  async connect(state: AllianceState): Promise<void> {
    await this.#init.host.applyNetwork(networkPlan(state, new Set()))
  }

  async reconcile(state: AllianceState): Promise<void> {
    const { host, self, clock, organisation } = this.#init
    const { atMs, forMs } = this.#checked
    if (state === this.#state && Math.abs(clock.nowMs() - atMs) < forMs) return
    await this.reconcileRoles(state)
    const own = { self, nodeId: organisation.place.nodeId, statuses: this.#statuses }
    const forwarding = forwardingPlan(state, own)
    await host.applyNetwork({ ...networkPlan(state, this.#leavingNodes(state)), forwarding })
    const plans = executedGroups(state, own)
    const kept = new Set(plans.map(({ number }) => number))
    const all = [...state.groups.values()].flatMap(({ number }) => number ?? [])
    await host.applyGroups(
      plans,
      all.filter((number) => !kept.has(number)),
    )
    this.#state = state
  }

  /**
   * Compares the roles in each group with the log, and starts the transactions that correct them. An organisation that
   * is leaving calls this too, to vote for its own removal.
   */
  async reconcileRoles(state: AllianceState): Promise<void> {
    const { host, self, clock, organisation, furtherNodeOf } = this.#init
    const ages = this.#agesOfRevoked(state)
    const statuses = new Map<number, GroupStatus>()
    const own = organisation.place.nodeId
    const isLeaving = state.members.get(self)?.place.nodeId !== own
    let isOpen = false
    for (const group of agreedGroups(state)) {
      const actual = await host.rolesOf(group.number)
      isOpen ||= needsWatching(group, actual, self)
      if (actual === undefined) continue
      const members = group.members.filter(({ nodeId }) => (ages.get(nodeId) ?? 0) < RENEWAL_MS)
      const roles = this.#rolesOf(group.number)
      // Act only if the node is up to date in group 1. With an outdated log, the agent would vote to undo the newest
      // decisions.
      const ledger = group.number === ALLIANCE_GROUP ? actual : statuses.get(ALLIANCE_GROUP)?.actual
      const mayAct = furtherNodeOf === undefined && (ledger?.current.has(own) ?? isLeaving)
      if (mayAct) roles.reconcile({ ...group, members }, actual)
      isOpen ||= roles.isBusy
      const isStalled = this.#isStalled(group.number, actual)
      statuses.set(group.number, { actual, isStalled, refusal: roles.refusal })
    }
    this.#statuses = statuses
    this.#checked = { atMs: clock.nowMs(), forMs: isOpen ? CHECK_OPEN_MS : CHECK_MS }
  }

  /** The groups in which this node is still a sealer. For an organisation that has left, its standby counts too. */
  async groupsInNeed(state: AllianceState): Promise<readonly ActualRoles[]> {
    const { host, organisation, self } = this.#init
    const found: ActualRoles[] = []
    for (const { number } of agreedGroups(state)) {
      const actual = await host.rolesOf(number)
      const seat = state.members.has(self)
        ? undefined
        : actual?.closed?.members.find(({ member }) => member === self)
      if (actual?.sealers.includes((seat ?? organisation.place).nodeId) === true) found.push(actual)
    }
    return found
  }

  #rolesOf(group: number): RoleReconciler {
    const onChange = (): void => void (this.#checked = { atMs: 0, forMs: 0 })
    const reconciler = this.#roles.get(group) ?? new RoleReconciler({ ...this.#init, onChange })
    this.#roles.set(group, reconciler)
    return reconciler
  }

  #isStalled(group: number, { height, pending = 0 }: ActualRoles): boolean {
    const nowMs = this.#init.clock.nowMs()
    const before = this.#waiting.get(group)
    if (pending === 0) this.#waiting.delete(group)
    else if (before === undefined || before.height !== height) {
      this.#waiting.set(group, { height, sinceMs: nowMs })
    }
    return nowMs - (this.#waiting.get(group)?.sinceMs ?? nowMs) >= STALLED_MS
  }

  /**
   * The milliseconds since each revocation, by node id. Clocks differ between machines, so a running agent counts from
   * when it saw the revocation. Only an agent that has just started uses the block's time.
   */
  #agesOfRevoked({ revoked }: AllianceState): ReadonlyMap<string, number> {
    const nowMs = this.#init.clock.nowMs()
    for (const [nodeId, timeMs] of revoked) {
      if (this.#revokedSince.has(nodeId)) continue
      this.#revokedSince.set(nodeId, this.#state === undefined ? Math.min(timeMs, nowMs) : nowMs)
    }
    return new Map([...this.#revokedSince].map(([nodeId, since]) => [nodeId, nowMs - since]))
  }

  /**
   * The ids of the nodes that must stay connected even if the log has removed or revoked them, because a group needs
   * their votes to carry out their removal.
   */
  #leavingNodes(state: AllianceState): ReadonlySet<string> {
    const ages = this.#agesOfRevoked(state)
    const first = Array.from(state.members.values(), ({ place }) => place)
    const current = [...first, ...additionalNodes(state)].map(({ nodeId }) => nodeId)
    const leaving = new Set(current.filter((id) => (ages.get(id) ?? RENEWAL_MS) < RENEWAL_MS))
    const groups = Array.from(this.#statuses.values(), ({ actual }) => actual)
    const nowMs = this.#init.clock.nowMs()
    const removed = groups.flatMap(({ sealers }) => sealers).filter((id) => !current.includes(id))
    this.#removedSince = new Map(removed.map((id) => [id, this.#removedSince.get(id) ?? nowMs]))
    const isLate = (id: string): boolean =>
      ages.has(id)
        ? (ages.get(id) ?? 0) >= REVOKED_MS
        : nowMs - (this.#removedSince.get(id) ?? nowMs) >= REMOVAL_GRACE_MS
    for (const actual of groups) {
      const connected = new Set([...actual.connected].filter((id) => !isLate(id)))
      const needsAll = !hasQuorum({ ...actual, connected })
      for (const id of actual.sealers) if (needsAll || !isLate(id)) leaving.add(id)
    }
    return leaving
  }
}

/**
 * Whether a group must be checked at the shorter interval: a node lacks its agreed role, or a standby may have to take
 * over.
 */
function needsWatching(
  { members, standbys = [], assignments = [] }: AgreedGroup,
  actual: ActualRoles | undefined,
  self: string,
): boolean {
  if (actual === undefined) return members.some(({ member }) => member === self)
  return (
    standbys.length > 0 ||
    assignments.some(({ node }) => !actual.closed?.members.some(({ nodeId }) => nodeId === node)) ||
    members.some(({ nodeId, role }) => {
      return !(role === 'observer' ? actual.observers : actual.sealers).includes(nodeId)
    })
  )
}
