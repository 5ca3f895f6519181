import type { Clock, Timers } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import type { Session } from './session.ts'

/** Two connections between the same nodes within this time were dialled by both at once. */
const SIMULTANEOUS_MS = 5000
/** How long two simultaneous connections to a peer are both kept, and how long the dropped one is then still read. */
const SETTLE_MS = 2000
const DUPLICATE = 'duplicate session'

interface Peer {
  primary: Session
  spare: Session | undefined
}

/**
 * The session of each peer. A second session is closed, as in C++ nodes (protocol/p2p §4). When two nodes dial each other
 * at the same moment, that rule could close both connections. So both are kept for a short time. If the peer closes
 * one, the other is used. Otherwise both nodes keep the connection that the smaller node id dialled.
 */
export class PeerTable {
  readonly #self: NodeId
  readonly #clock: Clock
  readonly #timers: Timers
  readonly #peers = new Map<NodeId, Peer>()

  constructor(self: NodeId, parts: { readonly clock: Clock; readonly timers: Timers }) {
    this.#self = self
    this.#clock = parts.clock
    this.#timers = parts.timers
  }

  get size(): number {
    return this.#peers.size
  }

  has(nodeId: NodeId): boolean {
    return this.#peers.has(nodeId)
  }

  /** The active session of a peer. */
  get(nodeId: NodeId): Session | undefined {
    return this.#peers.get(nodeId)?.primary
  }

  /** Whether a message is arriving on one of the sessions of this peer. */
  isReceiving(nodeId: NodeId): boolean {
    const peer = this.#peers.get(nodeId)
    return peer !== undefined && (peer.primary.isReceiving || peer.spare?.isReceiving === true)
  }

  /** The active session of each peer. */
  *sessions(): Generator<Session> {
    for (const { primary } of this.#peers.values()) yield primary
  }

  /** All sessions, including the second one that a peer can have for a short time. */
  *allSessions(): Generator<Session> {
    for (const { primary, spare } of this.#peers.values()) {
      yield primary
      if (spare !== undefined) yield spare
    }
  }

  /** Adds a session as the `first` or `second` one of its peer. `refused`: the session is a duplicate and must be closed. */
  add(session: Session): 'first' | 'second' | 'refused' {
    const { nodeId } = session.peer
    const peer = this.#peers.get(nodeId)
    if (peer === undefined) {
      this.#peers.set(nodeId, { primary: session, spare: undefined })
      return 'first'
    }
    if (peer.spare !== undefined || !this.#isSimultaneous(peer.primary, session)) return 'refused'
    peer.spare = session
    this.#timers.after(SETTLE_MS, () => this.#settle(nodeId, peer))
    return 'second'
  }

  /** Removes a session. Returns `true` if it was the last session of its peer. */
  remove(session: Session): boolean {
    const { nodeId } = session.peer
    const peer = this.#peers.get(nodeId)
    if (peer === undefined) return false
    if (peer.spare === session) {
      peer.spare = undefined
      return false
    }
    if (peer.primary !== session) return false
    if (peer.spare !== undefined) {
      peer.primary = peer.spare
      peer.spare = undefined
      return false
    }
    this.#peers.delete(nodeId)
    return true
  }

  #isSimultaneous(first: Session, second: Session): boolean {
    if (second.relay !== undefined) return false
    const ageMs = this.#clock.nowMs() - first.openedAtMs
    return first.isInbound !== second.isInbound && ageMs < SIMULTANEOUS_MS
  }

  /**
   * Chooses between the two sessions of a peer: both nodes send on the one that the smaller node id dialled. The other session stays open
   * for data in transit.
   */
  #settle(nodeId: NodeId, peer: Peer): void {
    const { primary, spare } = peer
    if (spare === undefined) return
    const isDialledBySmaller = primary.isInbound === nodeId < this.#self
    const loser = isDialledBySmaller ? spare : primary
    peer.primary = isDialledBySmaller ? primary : spare
    peer.spare = loser
    this.#closeWhenQuiet(loser)
  }

  /** Closes a duplicate session once no data are in transit on it. A large message can need many seconds on a narrow link. */
  #closeWhenQuiet(session: Session): void {
    this.#timers.after(SETTLE_MS, () => {
      const isBusy = session.isOpen && (session.pendingBytes > 0 || session.isReceiving)
      if (isBusy) this.#closeWhenQuiet(session)
      else session.close(DUPLICATE)
    })
  }
}
