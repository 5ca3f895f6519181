import type { Clock, Logger } from '@bcos-ts/common'
import type { GroupStatus } from '../control/chain-view.ts'
import { type AgreedGroup, agreedGroups } from '../log/agreed-group.ts'
import type { Organisation } from '../log/content.ts'
import { furtherNodes } from '../log/notes.ts'
import { type ActualRoles, hasQuorum, networkPlan } from '../log/plan.ts'
import { ALLIANCE_GROUP, type AllianceState } from '../log/state.ts'
import { executedGroups, forwardingPlan } from './own-groups.ts'
import type { NodeHost } from './ports.ts'
import { RoleReconciler } from './role-reconciler.ts'

/** Time for a removed sealer to vote on its own removal. Then it is refused, unless a group has no quorum without it. */
const REMOVAL_GRACE_MS = 30_000
/** Time for a node with a revoked certificate to announce the next one through the ledger. */
const RENEWAL_MS = 15_000
/** The same as {@link REMOVAL_GRACE_MS}, counted from a revocation. */
const REVOKED_MS = 45_000
/** While all nodes have their roles, these are compared less often than the log is read. */
const CHECK_MS = 3000
/** While a node is missing, a step is open, or a standby may be needed. */
const CHECK_OPEN_MS = 1000
/** A group has stopped when transactions wait this long without a new block. */
const STALLED_MS = 30_000

export interface NodeReconcilerInit {
  readonly self: string
  readonly organisation: Organisation
  readonly host: NodeHost
  readonly clock: Clock
  readonly logger: Logger
  /** Set on a further node, whose agent sends no transactions. */
  readonly furtherNodeOf?: string | undefined
}

/** Keeps the files of a node and the roles in its groups in accordance with the state of the alliance. */
export class NodeReconciler {
  readonly #init: NodeReconcilerInit
  readonly #roles = new Map<number, RoleReconciler>()
  /** Since when certificates are revoked, by the clock of this machine. */
  readonly #revokedSince = new Map<string, number>()
  /** Since when sealers belong to no member. */
  #removedSince: ReadonlyMap<string, number> = new Map()
  /** Since when transactions wait at a height, by group. */
  readonly #waiting = new Map<number, { height: number | undefined; sinceMs: number }>()
  #statuses: ReadonlyMap<number, GroupStatus> = new Map()
  /** What the node was last brought in accordance with. */
  #state: AllianceState | undefined
  /** When the groups were compared, and how long that holds. */
  #checked = { atMs: 0, forMs: 0 }

  constructor(init: NodeReconcilerInit) {
    this.#init = init
  }

  /** The groups that the node runs, by number. */
  get statuses(): ReadonlyMap<number, GroupStatus> {
    return this.#statuses
  }

  /** Whether the node answers, all nodes have their roles, and no transaction waits. */
  get isIdle(): boolean {
    const isAgreed = this.#checked.forMs === CHECK_MS && this.#removedSince.size === 0
    return isAgreed && this.#statuses.size > 0 && this.#waiting.size === 0
  }

  /** Call it when the node does not answer. */
  forget(): void {
    this.#statuses = new Map()
  }

  /** Lets the node connect to the members. */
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

  /** Compares the groups with the log and starts the next steps. An organisation that leaves still votes on that. */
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
      // A node that is behind shows an old log. Its agent would vote to undo the newest decisions.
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

  /** The groups that still count on the vote of this node, or on the standby of a former member. */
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

  /** Milliseconds since each revocation. Clocks differ, so only an agent that starts later uses the time of the block. */
  #agesOfRevoked({ revoked }: AllianceState): ReadonlyMap<string, number> {
    const nowMs = this.#init.clock.nowMs()
    for (const [nodeId, timeMs] of revoked) {
      if (this.#revokedSince.has(nodeId)) continue
      this.#revokedSince.set(nodeId, this.#state === undefined ? Math.min(timeMs, nowMs) : nowMs)
    }
    return new Map([...this.#revokedSince].map(([nodeId, since]) => [nodeId, nowMs - since]))
  }

  /** Nodes that stay connected, whatever the log says: a group needs their votes to agree on their removal. */
  #leavingNodes(state: AllianceState): ReadonlySet<string> {
    const ages = this.#agesOfRevoked(state)
    const first = Array.from(state.members.values(), ({ place }) => place)
    const current = [...first, ...furtherNodes(state)].map(({ nodeId }) => nodeId)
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

/** Whether a node lacks its role, for example because it is not connected, or may have to take one over. */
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
