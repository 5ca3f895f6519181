import type { NodeId } from '@bcos-ts/protocol'
import type { Context } from './context.ts'
import { type Heartbeat, SILENT_BEATS_MAX } from './heartbeat.ts'
import type { Links } from './links.ts'
import { LogFormat, type LogState } from './log-state.ts'

/** What the heartbeats of the other members tell: how far each has come, and which formats of a log it knows. */
export class Progress {
  /** The newest log format that each member has last named. A store keeps it, because a member may be down for long. */
  readonly formats: Map<NodeId, number> = new Map()
  readonly #context: Context
  readonly #links: Links
  readonly #state: () => LogState
  readonly #heartbeats = new Map<NodeId, Heartbeat>()
  /** The number of values in this log at the last heartbeats, oldest first. */
  readonly #positions: number[] = []

  constructor(context: Context, links: Links, state: () => LogState) {
    this.#context = context
    this.#links = links
    this.#state = state
  }

  note(id: NodeId, heartbeat: Heartbeat): void {
    this.#heartbeats.set(id, heartbeat)
    this.formats.set(id, heartbeat.logFormat)
  }

  onHeartbeat(): void {
    if (this.#positions.push(this.#state().position) > SILENT_BEATS_MAX) this.#positions.shift()
  }

  /**
   * Whether the next bundle with metadata may have format 3, which normally all members must know. A learner that was never heard may not
   * exist, and is not counted. With `isUrgent`, a quorum that knows the format is enough, so that no absent or cheating voter can stop the
   * calls of the others.
   */
  allowsLastingKeys(isUrgent: boolean): boolean {
    const { protocol, self } = this.#context
    const { format, members, goals } = this.#state()
    const lacks = (id: NodeId): boolean =>
      id !== self && (this.formats.get(id) ?? 0) < LogFormat.lastingKeys
    const voters = [...members.keys()].filter(lacks)
    const learners = [...goals.keys()].filter((id) => this.formats.has(id) && lacks(id))
    if (format >= LogFormat.lastingKeys || voters.length + learners.length === 0) return true
    // A sole leader that cannot read the bundle would never order it.
    const mayLead = protocol.hasOneLeader && voters.some((id) => this.#links.isConnected(id))
    return isUrgent && !mayLead && members.size - voters.length >= protocol.quorum(members.size)
  }

  headOf(id: NodeId): number {
    return this.#heartbeats.get(id)?.head ?? 0
  }

  /** The number of values in the state of a connected member. */
  positionOf(id: NodeId): number | undefined {
    return this.#links.isConnected(id) ? this.#heartbeats.get(id)?.position : undefined
  }

  /** Whether a member runs, and its state has the values that this log had two seconds ago. `batch` is one that it needs. */
  hasCaughtUp(id: NodeId, batch: number): boolean {
    if (id === this.#context.self) return true
    const due = this.#positions[0] ?? this.#state().position
    const { next = 0, head = 0 } = this.#heartbeats.get(id) ?? {}
    return next !== 0 && head >= batch && (this.positionOf(id) ?? -1) >= due
  }

  /** The number of values that the group has ordered, by the word of more voters than may cheat. */
  groupPosition(): number {
    const { members, position } = this.#state()
    const claims = [...members.keys()].map((id) => this.positionOf(id) ?? 0)
    const credible = claims.toSorted((a, b) => b - a)[this.#context.protocol.cheaters(members.size)]
    return Math.max(position, credible ?? 0)
  }
}
