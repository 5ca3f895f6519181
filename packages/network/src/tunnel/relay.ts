import type { NodeId } from '@bcos-ts/protocol'
import type { Session } from '../session.ts'
import { costOf, encodeSegment, PacketType, type Segment, WINDOW_BYTES } from './messages.ts'

/**
 * Maximum size of one sender's segments in the queue of a session. It is more than a tunnel's window, because the queue also holds
 * receipts, and because sockets report sent bytes late.
 */
const BACKLOG_BYTES_MAX = 4 * WINDOW_BYTES

/** What one sender has in the queue of a session. `end` is the position in the session's outgoing stream at which a segment ends. */
interface Backlog {
  cost: number
  readonly segments: { readonly end: number; readonly cost: number }[]
}

/** Forwards the segments of other nodes' tunnels. It keeps no state about tunnels, only how many bytes of each sender are queued. */
export class Relay {
  readonly #backlogs = new WeakMap<Session, Map<NodeId, Backlog>>()

  /** Passes a segment on to its receiver. The segment of a sender that ignores its window is dropped, which breaks only that sender's tunnel. */
  forward(segment: Segment, from: NodeId, to: Session): void {
    const backlogs = this.#backlogs.get(to) ?? new Map<NodeId, Backlog>()
    const backlog = backlogs.get(from) ?? { cost: 0, segments: [] }
    this.#backlogs.set(to, backlogs.set(from, backlog))
    const { segments } = backlog
    const sent = to.writtenBytes - to.pendingBytes
    while (segments[0] !== undefined && segments[0].end <= sent) {
      backlog.cost -= segments[0].cost
      segments.shift()
    }
    const cost = costOf(segment.data)
    if (backlog.cost + cost > BACKLOG_BYTES_MAX) return
    to.sendEncoded(encodeSegment(PacketType.fromRelay, { ...segment, peer: from }))
    segments.push({ end: to.writtenBytes, cost })
    backlog.cost += cost
  }
}
