import type { NodeId } from '@bcos-ts/protocol'
import type { Session } from '../session.ts'
import { costOf, encodeSegment, PacketType, type Segment, WINDOW_BYTES } from './messages.ts'

/**
 * Maximum size of one sender's segments in the queue of a session. It is more than a window, because of receipts, and because sockets
 * report late what they have sent.
 */
const BACKLOG_BYTES_MAX = 4 * WINDOW_BYTES

/** What one sender has in the queue of a session. `end` is a position in its stream. */
interface Backlog {
  cost: number
  readonly segments: { readonly end: number; readonly cost: number }[]
}

/** Passes on the segments of other nodes. It knows no tunnels, only how much of each sender waits. */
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
