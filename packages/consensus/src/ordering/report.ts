/**
 * What a member shows to its program and its operator: the status, the metrics and the list of members.
 * @module
 */
import {
  catchRejection,
  guardedMetrics,
  messageOf,
  type Recorder,
  recorderOf,
  toHex,
} from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { Standing } from '../driver/standing.ts'
import type { BatchLog } from './batch-log.ts'
import type { Context } from './context.ts'
import type { Delivery } from './delivery.ts'
import type { MemberName, OrdererOptions } from './init.ts'
import type { Links } from './links.ts'
import type { MemberHistory } from './member-history.ts'
import { learnersOf, tallyVotes } from './member-votes.ts'
import type { Progress } from './progress.ts'
import type { ResultCheck } from './result-check.ts'
import type { Snapshots } from './snapshots.ts'
import type { ListedMember, MemberStatus } from './status.ts'

const GAUGES: Readonly<
  Record<string, readonly [help: string, read: (status: MemberStatus) => number]>
> = {
  position: ['Values in the state of this member', (status) => status.position],
  snapshot_position: ['Values in its stored snapshot', (status) => status.snapshotPosition],
  snapshot_format: ['Format of its stored snapshot', (status) => status.snapshotFormat],
  lag_values: ['Ordered values that its state lacks', (status) => status.lag],
  view: ['View of PBFT, or term of Raft', (status) => status.view],
  leader: [
    'Index of the leader among the members, or -1',
    ({ leader = [], members }) =>
      members.findIndex((one) => one.publicKey.join() === leader.join()),
  ],
  open_votes: ['Changes of the members that lack votes', (status) => status.openVotes.length],
  differing_members: [
    'Members whose results of deliver differ from those of this member',
    (status) => status.differingResults.flatMap(({ members }) => members).length,
  ],
  spare_voters: [
    'Connected voters beyond a quorum; below 0, nothing is ordered',
    (status) => status.spareVoters,
  ],
}

export interface ReportInit {
  readonly init: OrdererOptions<MemberName, unknown>
  readonly context: Context
  readonly log: BatchLog
  readonly history: MemberHistory
  readonly links: Links
  readonly delivery: Delivery
  readonly progress: Progress
  readonly resultCheck: ResultCheck
  readonly snapshots: Snapshots
  readonly standing: () => Standing | undefined
}

export class Report {
  readonly #init: ReportInit
  readonly #gauges: (readonly [Recorder, (status: MemberStatus) => number])[] = []
  /** The members of the last call of `onMembers`, as text. */
  #announced = ''

  constructor(parts: ReportInit) {
    this.#init = parts
    const { init, context } = parts
    if (init.metrics === undefined) return
    const metrics = guardedMetrics(init.metrics, (error) =>
      context.warnOnce('The metrics have refused a value', messageOf(error)),
    )
    for (const [short, [help, read]] of Object.entries(GAUGES)) {
      const series = { name: `bcos_orderer_${short}`, help, keys: [`orderer_${short}`] }
      const labels = { log: init.name ?? '' }
      this.#gauges.push([recorderOf(metrics, { ...series, type: 'gauge', labels }), read])
    }
  }

  status(): MemberStatus {
    const { context, log, history, links, delivery, progress, snapshots, standing } = this.#init
    const { self, keyring, protocol } = context
    const { members: voters } = log.state
    const members = this.#members()
    const ordered = progress.groupPosition()
    const runs = (id: NodeId): boolean => id === self || links.isConnected(id)
    const { leader = '', view = 0 } = standing() ?? {}
    const leaderKey = keyring.get(leader)?.key
    return {
      position: delivery.position,
      ...snapshots.status(),
      isMember: members.has(self) && !history.isRemoved(self),
      leader: leaderKey && new Uint8Array(leaderKey),
      view,
      lag: Math.max(0, ordered - delivery.position),
      spareVoters: [...voters.keys()].filter(runs).length - protocol.quorum(voters.size),
      members: Array.from(members, ([id, member]) => {
        const position = id === self ? delivery.position : progress.positionOf(id)
        const lag = position === undefined ? undefined : Math.max(0, ordered - position)
        return { ...member, isConnected: runs(id), lag }
      }),
      openVotes: tallyVotes(voters).map((vote) => ({
        publicKey: new Uint8Array(vote.key),
        role: vote.goal,
        voters: vote.voters.map(({ key }) => new Uint8Array(key)),
        missingVotes: Math.max(0, protocol.votesForChange(voters.size) - vote.voters.length),
      })),
      differingResults: this.#init.resultCheck.differences().map(({ position, ids }) => ({
        position,
        members: ids.map((id) => new Uint8Array(keyring.get(id)!.key)),
      })),
    }
  }

  recordMetrics(): void {
    if (this.#gauges.length === 0) return
    const status = this.status()
    for (const [record, read] of this.#gauges) record(read(status))
  }

  /** Calls `onMembers` if the members have changed. The list has all whom this member needs, also while its log lags. */
  announceMembers(): void {
    const { init, context, history } = this.#init
    if (init.onMembers === undefined) return
    const members = this.#members()
    for (const id of history.everyone().filter((one) => !members.has(one))) {
      const role = history.latest().includes(id) ? 'voter' : 'learner'
      members.set(id, { publicKey: new Uint8Array(context.keyring.get(id)!.key), role })
    }
    const list = [...members.values()]
    const text = list.map(({ publicKey, role }) => toHex(publicKey) + role).join()
    if (text === this.#announced) return
    this.#announced = text
    const warn = (error: unknown): void => context.warn(`onMembers has thrown: ${messageOf(error)}`)
    try {
      catchRejection(init.onMembers(list), warn)
    } catch (error) {
      warn(error)
    }
  }

  /** The voters and then the learners, after the last batch of the log. */
  #members(): Map<NodeId, ListedMember> {
    const { state } = this.#init.log
    const members = new Map<NodeId, ListedMember>()
    for (const [id, { key }] of state.members)
      members.set(id, {
        publicKey: new Uint8Array(key),
        role: state.goals.has(id) ? 'leaving' : 'voter',
      })
    for (const [id, { key, goal }] of learnersOf(state))
      members.set(id, {
        publicKey: new Uint8Array(key),
        role: goal === 'voter' ? 'joining' : 'learner',
      })
    return members
  }
}
