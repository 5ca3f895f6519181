/**
 * Finds the states about which alerts tell.
 * @module
 */
import type { AllianceControl, AllianceView } from '@bcos-ts/alliance/internal'
import { recordOf } from '@bcos-ts/common/internal'
import type { NodeProxy } from '../node-proxy.ts'
import type { Problem } from '../problem.ts'

export const STATE_KINDS = [
  'stoppedGroup',
  'offlineMember',
  'expiringCertificate',
  'waitingRequest',
] as const
export type StateKind = (typeof STATE_KINDS)[number]

/** A state that needs attention. */
export interface Trouble {
  readonly kind: StateKind
  /** What the trouble is about: a group, member, certificate or request. */
  readonly subject: string
  readonly reason?: string | undefined
}

/** The troubles of each kind. A kind is missing while nothing can be said about it. */
export type Troubles = Partial<Record<StateKind, readonly Trouble[]>>

export interface WatcherInit {
  readonly node: NodeProxy
  readonly alliance: (() => AllianceControl) | undefined
  readonly examine: (() => Promise<readonly Problem[]>) | undefined
}

const PATIENCE_MS = 10_000
/** A group counts as stopped after this many looks in which transactions wait at the same height. */
const STALLED_LOOKS = 3
/** The number of looks between two examinations of the certificates. An examination costs much, and certificates change seldom. */
const EXAMINED_LOOKS = 360

export class Watcher {
  readonly #init: WatcherInit
  readonly #groups = new Map<number, { readonly height: unknown; readonly looks: number }>()
  #certificates: readonly Trouble[] | undefined
  #looks = 0

  constructor(init: WatcherInit) {
    this.#init = init
  }

  /** The kinds about which this console can tell. */
  get kinds(): readonly StateKind[] {
    const { alliance, examine } = this.#init
    return STATE_KINDS.filter(
      (kind) =>
        (kind !== 'waitingRequest' || alliance !== undefined) &&
        (kind !== 'expiringCertificate' || examine !== undefined),
    )
  }

  /** Looks once for troubles of the wanted kinds. `known` are the troubles that have been reported. */
  async look(wanted: ReadonlySet<StateKind>, known: readonly Trouble[]): Promise<Troubles> {
    const view = await this.#view()
    const hasAgent = this.#init.alliance !== undefined
    const list = await this.#ask('getGroupList')
    const groups = Array.isArray(list) ? list.map(Number) : undefined
    const found: Troubles = {}
    if (wanted.has('stoppedGroup')) found.stoppedGroup = await this.#stopped(groups, view, known)
    if (wanted.has('offlineMember') && groups !== undefined) {
      const offline = hasAgent ? view && offlineMembers(view) : await this.#offlineNodes(groups)
      if (offline !== undefined) found.offlineMember = offline
    }
    if (wanted.has('expiringCertificate')) await this.#examine()
    if (this.#certificates !== undefined) found.expiringCertificate = this.#certificates
    if (view !== undefined) found.waitingRequest = waitingRequests(view)
    return found
  }

  async #stopped(
    groups: readonly number[] | undefined,
    view: AllianceView | undefined,
    known: readonly Trouble[],
  ): Promise<readonly Trouble[]> {
    const kind = 'stoppedGroup'
    const before = known.filter((one) => one.kind === kind && one.subject !== '*')
    if (groups === undefined) return [...before, { kind, subject: '*', reason: 'node' }]
    const found: Trouble[] = []
    for (const id of new Set([
      ...groups,
      ...this.#groups.keys(),
      ...before.map(({ subject }) => Number(subject)),
    ])) {
      const subject = String(id)
      const { chain } =
        (id === 1 ? view?.ledger : view?.groups.find(({ number }) => number === id)) ?? {}
      const earlier = before.find((one) => one.subject === subject)?.reason
      // While the agent does not answer, an earlier lack of a quorum stays, because only the agent knows of one.
      const stop = view === undefined && earlier === 'quorum' ? earlier : chain?.stop
      const reason = (await this.#stopOf(id, earlier === 'stalled')) ?? stop
      if (reason !== undefined) found.push({ kind, subject, reason })
    }
    return found
  }

  async #stopOf(id: number, wasStalled: boolean): Promise<'off' | 'stalled' | undefined> {
    const height = await this.#ask('getBlockNumber', id)
    if (height === undefined) {
      return recordOf(await this.#ask('queryGroupStatus', id))['status'] === 'DELETED'
        ? undefined
        : 'off'
    }
    const isWaiting = Number(await this.#ask('getPendingTxSize', id)) > 0
    // A group that was reported as stalled before the console restarted still counts as stalled.
    const last = this.#groups.get(id) ?? { height, looks: wasStalled ? STALLED_LOOKS : 0 }
    const looks = isWaiting && last.height === height ? last.looks + 1 : 0
    this.#groups.set(id, { height, looks })
    return looks >= STALLED_LOOKS ? 'stalled' : undefined
  }

  /** The nodes of the groups that are not connected. Without an alliance, these nodes count as the members. */
  async #offlineNodes(groups: readonly number[]): Promise<readonly Trouble[] | undefined> {
    const connected = await this.#ask('getNodeIDList', groups[0] ?? 1)
    const lists = await Promise.all(groups.map((id) => this.#ask('getGroupPeers', id)))
    if (!Array.isArray(connected) || !lists.every((one) => Array.isArray(one))) return undefined
    const offline = lists.flat().filter((id) => !connected.includes(id))
    return Array.from(new Set(offline), (id) => ({ kind: 'offlineMember', subject: String(id) }))
  }

  async #examine(): Promise<void> {
    if (this.#looks++ % EXAMINED_LOOKS !== 0 && this.#certificates !== undefined) return
    const problems = await this.#init.examine?.().catch(() => undefined)
    const dates = problems?.filter(({ check }) => check.endsWith(': validity'))
    this.#certificates = dates
      ?.filter(({ state }) => state === 'warning' || state === 'wrong')
      .map(({ check, detail }) => ({
        kind: 'expiringCertificate',
        subject: check.replace(': validity', ''),
        reason: detail,
      }))
  }

  async #view(): Promise<AllianceView | undefined> {
    try {
      return await this.#init.alliance?.().view()
    } catch {
      // The agent does not run.
      return undefined
    }
  }

  #ask(method: string, ...params: readonly unknown[]): Promise<unknown> {
    return this.#init.node.ask(method, params, PATIENCE_MS)
  }
}

function offlineMembers({ members }: AllianceView): readonly Trouble[] | undefined {
  if (members.every(({ isOnline }) => isOnline === undefined)) return undefined
  return members
    .filter(({ isOnline }) => isOnline === false)
    .map(({ name }) => ({ kind: 'offlineMember', subject: name }))
}

/** What waits for a decision of this organisation. */
function waitingRequests({ requests, groups, self }: AllianceView): readonly Trouble[] {
  const kind = 'waitingRequest'
  const open = requests.filter(
    ({ isApproved, votesAgainst }) => !isApproved && !votesAgainst.includes(self),
  )
  return [
    ...open.map(
      ({ name, isNewKey }) =>
        ({ kind, subject: name, reason: isNewKey === true ? 'newKey' : 'join' }) as const,
    ),
    ...groups
      .filter(({ isWaitingForSelf }) => isWaitingForSelf)
      .map(({ name }) => ({ kind, subject: name, reason: 'group' }) as const),
  ]
}
