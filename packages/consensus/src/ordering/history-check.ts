import { equalBytes } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import { HistoryDiffersError } from '../errors.ts'
import type { BatchLog } from './batch-log.ts'
import type { Context } from './context.ts'
import { type Heartbeat, SILENT_BEATS_MAX } from './heartbeat.ts'
import type { Links } from './links.ts'

/**
 * Finds the members that have committed other batches than this one. That takes lost votes, or more cheating members
 * than the protocol allows. A quorum that agrees ignores such a member. A member without one stops, but only on the word
 * of more members than may cheat.
 */
export class HistoryCheck {
  readonly #context: Context
  readonly #log: BatchLog
  readonly #links: Links
  /** The members whose other history this member has seen, and the members that say that they have seen such a difference. */
  readonly #seen = new Set<NodeId>()
  readonly #told = new Set<NodeId>()
  /** The hash of the batch at the head of each member, because the store is slow to give it. */
  readonly #hashes = new Map<NodeId, { head: number; hash: Uint8Array | undefined }>()
  #outvotedBeats = 0

  constructor(context: Context, log: BatchLog, links: Links) {
    this.#context = context
    this.#log = log
    this.#links = links
    links.onConnection(({ nodeId }) => {
      this.#seen.delete(nodeId)
      this.#told.delete(nodeId)
    })
  }

  differs(id: NodeId): boolean {
    return this.#seen.has(id) || this.#told.has(id)
  }

  hasSeenDifference(id: NodeId): boolean {
    return this.#seen.has(id)
  }

  /** Notes that a member has sent a committed batch that does not continue this log. */
  noteOtherParent(id: NodeId): void {
    this.#seen.add(id)
  }

  compare({ head, headHash, seesOtherHistory }: Heartbeat, from: NodeId): void {
    const known = this.#hashes.get(from)
    const hash = (known?.head === head ? known.hash : undefined) ?? this.#log.hashOf(head)
    this.#hashes.set(from, { head, hash })
    this.#seen[hash !== undefined && !equalBytes(hash, headHash) ? 'add' : 'delete'](from)
    this.#told[seesOtherHistory ? 'add' : 'delete'](from)
  }

  /** Throws `CONSENSUS_HISTORY_DIFFERS` when this member stays outvoted, after a time in which the members that agree with it can connect. */
  onHeartbeat(): void {
    const { protocol, keyring, self, warnOnce } = this.#context
    const members = [...this.#log.state.members.keys()]
    const running = members.filter((id) => id === self || this.#links.isConnected(id))
    const differing = running.filter((id) => this.differs(id))
    const positions = differing.map((id) => keyring.get(id)!.position)
    for (const position of positions) {
      warnOnce(
        `Member ${position} has another history than this member, and is ignored. Keep all stores, and see CONSENSUS_HISTORY_DIFFERS`,
      )
    }
    const isOutvoted =
      differing.length > protocol.cheaters(members.length) &&
      running.length - differing.length < protocol.quorum(members.length)
    this.#outvotedBeats = isOutvoted ? this.#outvotedBeats + 1 : 0
    if (this.#outvotedBeats > SILENT_BEATS_MAX)
      throw new HistoryDiffersError(this.#log.head, `member ${positions.join(' and member ')}`)
  }
}
