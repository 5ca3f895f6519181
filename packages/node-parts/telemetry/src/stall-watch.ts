/**
 * Decides when a group has stalled: transactions wait on this node, and no block comes. `/ready`, the metrics and the
 * doctor all show this verdict.
 * @module
 */
import { every, isBcosError, type Startable, type Timers } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import type { GroupService, NodeService, Stall } from '@bcos-ts/protocol/internal/ports'
import { missingSealers } from './health.ts'

/** The watch counts its samples, so neither a change of the clock nor a suspended process looks like a wait. */
const SAMPLE_MS = 1000
const TIMEOUT_SECONDS = 30
/** Large transactions get more time, enough for a full block to reach three peers at 10 Mbit/s. */
const TRANSFER = { bytesPerSecond: 500_000, secondsMax: 30 }
/** With fewer changes, the group is only replacing a leader that has failed. */
const LEADER_CHANGES_MIN = 3

export interface StallWatchInit {
  readonly node: NodeService
  readonly timers: Timers
  /** The bytes that wait to be sent to a peer. */
  readonly pendingBytes: (nodeId: NodeId) => number
}

/** What the watch has seen since transactions began to wait at one height. */
interface Wait {
  readonly height: number
  readonly seconds: number
  /** The leader of Raft, and the view that PBFT asks for. */
  readonly leadership: string
  readonly leaderChanges: number
  /** The seconds in which data waited for a link to a sealer. */
  readonly queuedSeconds: number
}

/** Samples the groups of a node from its main thread, whatever their engine and their thread. */
export class StallWatch implements Startable {
  readonly #init: StallWatchInit
  /** A group that is opened again is another object, so its wait begins anew. */
  readonly #waits = new WeakMap<GroupService, Wait>()
  #stop: (() => void) | undefined

  constructor(init: StallWatchInit) {
    this.#init = init
  }

  start(): void {
    const { node } = this.#init
    this.#stop = every(this.#init.timers, SAMPLE_MS, () => {
      for (const group of node.groups()) {
        try {
          this.#sample(group)
        } catch (error) {
          // An engine that does not run reads its status from the database. The group itself reports that outage.
          if (!isBcosError(error)) throw error
        }
      }
    })
  }

  stop(): void {
    this.#stop?.()
  }

  stallOf(groupId: number): Stall | undefined {
    const group = this.#init.node.group(groupId)
    const wait = group && this.#waits.get(group)
    if (group === undefined || wait?.height !== group.chain.height()) return undefined
    if (wait.seconds < timeoutSecondsOf(group)) return undefined
    return { seconds: wait.seconds, cause: causeOf(this.#init.node, group, wait) }
  }

  #sample(group: GroupService): void {
    if (group.pool.dueBytes() === 0) return void this.#waits.delete(group)
    const height = group.chain.height()
    const { leader = '', toView, sealers } = group.consensus.status()
    const leadership = `${leader} ${toView}`
    const last = this.#waits.get(group)
    if (last?.height !== height) {
      this.#waits.set(group, { height, seconds: 0, leadership, leaderChanges: 0, queuedSeconds: 0 })
      return
    }
    const isQueued = sealers.some((id) => this.#init.pendingBytes(id) > 0)
    this.#waits.set(group, {
      height,
      seconds: last.seconds + 1,
      leadership,
      leaderChanges: last.leaderChanges + Number(leadership !== last.leadership),
      queuedSeconds: last.queuedSeconds + Number(isQueued),
    })
  }
}

function timeoutSecondsOf({ pool }: GroupService): number {
  const transfer = Math.min(pool.dueBytes() / TRANSFER.bytesPerSecond, TRANSFER.secondsMax)
  return TIMEOUT_SECONDS + Math.floor(transfer)
}

/** Each cause can bring about those after it. */
function causeOf(node: NodeService, group: GroupService, wait: Wait): Stall['cause'] {
  const { chain, sync, consensus } = group
  if (sync.status().knownHighestNumber > wait.height) return 'behind'
  if (missingSealers(node, group) !== undefined) return 'quorum'
  if (consensus.status().votesAfterBlock !== undefined) return 'votes'
  if (wait.queuedSeconds > wait.seconds / 2) return 'link'
  if (!chain.membership().workingSealers.includes(node.nodeId)) return 'sealers'
  const isElecting = consensus.status().isLeaderFailed || wait.leaderChanges >= LEADER_CHANGES_MIN
  return isElecting ? 'elections' : 'leader'
}
