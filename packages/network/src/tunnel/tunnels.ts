import { EMPTY_BYTES, isBcosError, type Logger } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { P2pFrame } from '../frame.ts'
import type { Session } from '../session.ts'
import type { Connection, Transport } from '../transport.ts'
import {
  decodeNeighbours,
  decodeSegment,
  encodeNeighbours,
  encodeSegment,
  Kind,
  PacketType,
  type Segment,
  TUNNEL_PROTOCOL,
} from './messages.ts'
import { Relay } from './relay.ts'
import { Tunnel } from './tunnel.ts'

/** Number of ticks to wait for a direct connection to a node before a tunnel is tried. */
const GRACE_TICKS = 2
/** Number of ticks between two attempts to reach a node through the same relay. */
const RETRY_TICKS = 5
/** Maximum number of handshakes that one relay can cause in a tick. */
const HANDSHAKES_MAX = 8

export interface TunnelsInit {
  readonly self: NodeId
  readonly log: Logger
  readonly secure: NonNullable<Transport['secure']>
  readonly nextSeq: () => number
  readonly isAllowed: (nodeId: NodeId) => boolean
  readonly sessionOf: (nodeId: NodeId) => Session | undefined
  /** Opens a session on a tunnelled connection. Returns `undefined` when the connection is refused. */
  readonly accept: (
    connection: Connection,
    direction: 'inbound' | 'outbound',
    relay: NodeId,
  ) => Session | undefined
}

/** A direct peer that takes part in tunnels. */
interface Neighbour {
  reaches: ReadonlySet<NodeId>
  /** The nodes with which a handshake through this neighbour has begun in the current tick. */
  readonly handshakes: Set<NodeId>
}

/** A node that neighbours reach. */
interface Target {
  /** The last tick with a direct connection, or that in which the node became known. */
  directTick: number
  /** The tick of the last attempt through each relay. */
  readonly attempts: Map<NodeId, number>
}

/** Connects this node to the nodes that only its neighbours reach, and is a relay for them (protocol/p2p §19). */
export class Tunnels {
  readonly #init: TunnelsInit
  readonly #relay = new Relay()
  readonly #neighbours = new Map<NodeId, Neighbour>()
  readonly #targets = new Map<NodeId, Target>()
  /** The open tunnels by relay and peer, the oldest first. */
  readonly #tunnels = new Map<string, Tunnel>()
  #tick = 0
  #hasNews = false

  constructor(init: TunnelsInit) {
    this.#init = init
  }

  /** Announces this node's neighbours on a new direct session. A peer without tunnels ignores that message, and gets no other. */
  opened(session: Session): void {
    if (session.relay === undefined) session.sendEncoded(this.#announcement())
  }

  /** Closes the tunnels that depend on a closed session. Call it when the table of peers no longer has the session. */
  closed(session: Session, reason: string): void {
    const { nodeId } = session.peer
    if (this.#direct(nodeId) === undefined && this.#neighbours.delete(nodeId)) this.#hasNews = true
    for (const tunnel of this.#tunnels.values()) {
      if (tunnel.session === session) tunnel.close(reason)
      else if (tunnel.relay === session) tunnel.close('the connection to the relay has closed')
    }
  }

  /** Handles a frame of the tunnel protocol. A tunnel carries no other tunnels. Throws `NETWORK_INVALID_FRAME`. */
  onRequest(frame: P2pFrame, from: Session): void {
    const { packetType } = frame
    if (from.relay !== undefined) {
      if (packetType === PacketType.ping)
        from.send({ ...frame, protocolId: -TUNNEL_PROTOCOL, payload: EMPTY_BYTES })
    } else if (packetType === PacketType.neighbours) {
      this.#onNeighbours(decodeNeighbours(frame), from.peer.nodeId)
    } else if (packetType === PacketType.fromRelay) {
      this.#onSegment(decodeSegment(frame), from)
    } else if (packetType === PacketType.toRelay) {
      const segment = decodeSegment(frame)
      const to = this.#neighbours.has(segment.peer) ? this.#direct(segment.peer) : undefined
      if (to !== undefined) this.#relay.forward(segment, from.peer.nodeId, to)
    }
  }

  tick(): void {
    this.#tick++
    const news = this.#hasNews ? this.#announcement() : undefined
    this.#hasNews = false
    const offered = new Set<NodeId>()
    for (const [relay, { reaches, handshakes }] of this.#neighbours) {
      handshakes.clear()
      if (news !== undefined) this.#direct(relay)?.sendEncoded(news)
      // The smaller node id opens the tunnel.
      for (const peer of reaches) if (this.#init.self < peer) offered.add(peer)
    }
    for (const peer of this.#targets.keys()) if (!offered.has(peer)) this.#targets.delete(peer)
    for (const tunnel of this.#tunnels.values()) tunnel.tick()
    for (const { peer } of this.#tunnels.values()) offered.delete(peer)
    for (const peer of offered) if (this.#init.isAllowed(peer)) this.#reach(peer)
  }

  #announcement(): Uint8Array {
    return encodeNeighbours([...this.#neighbours.keys()])
  }

  #direct(nodeId: NodeId): Session | undefined {
    const session = this.#init.sessionOf(nodeId)
    return session?.relay === undefined ? session : undefined
  }

  #onNeighbours(reaches: ReadonlySet<NodeId>, relay: NodeId): void {
    const known = this.#neighbours.get(relay)
    if (known === undefined) {
      this.#neighbours.set(relay, { reaches, handshakes: new Set() })
      this.#hasNews = true
      return
    }
    for (const peer of known.reaches) {
      if (!reaches.has(peer)) this.#tunnels.get(relay + peer)?.close('the relay has lost the peer')
    }
    known.reaches = reaches
  }

  /**
   * Opens a tunnel to a peer without a direct connection, if that is due. Relays take turns, so that one that fails or lies cannot keep an
   * honest one from being tried.
   */
  #reach(peer: NodeId): void {
    const target: Target = this.#targets.get(peer) ?? {
      directTick: this.#tick,
      attempts: new Map(),
    }
    this.#targets.set(peer, target)
    if (this.#direct(peer) !== undefined) target.directTick = this.#tick
    if (this.#tick - target.directTick < GRACE_TICKS) return
    const lastAttempt = (relay: NodeId): number => target.attempts.get(relay) ?? -RETRY_TICKS
    const [next] = [...this.#neighbours]
      .flatMap(([relay, { reaches }]) =>
        reaches.has(peer) && this.#hasRoom(relay, peer) ? [relay] : [],
      )
      .toSorted((a, b) => lastAttempt(a) - lastAttempt(b))
    if (next === undefined || this.#tick - lastAttempt(next) < RETRY_TICKS) return
    target.attempts.set(next, this.#tick)
    const relay = this.#direct(next)
    const segment = { peer, number: this.#init.nextSeq(), kind: Kind.open, data: EMPTY_BYTES }
    relay?.sendEncoded(encodeSegment(PacketType.toRelay, segment))
    if (relay?.isOpen === true) void this.#open(relay, segment, 'outbound')
  }

  #hasRoom(relay: NodeId, peer: NodeId): boolean {
    const begun = this.#neighbours.get(relay)?.handshakes
    return begun !== undefined && begun.size < HANDSHAKES_MAX && !begun.has(peer)
  }

  #onSegment(segment: Segment, relay: Session): void {
    const { self, isAllowed } = this.#init
    const { peer, number, kind } = segment
    const tunnel = this.#tunnels.get(relay.peer.nodeId + peer)
    if (kind !== Kind.open) {
      if (tunnel?.number === number) tunnel.receive(segment)
    } else if (peer < self && isAllowed(peer) && this.#hasRoom(relay.peer.nodeId, peer)) {
      tunnel?.close('the peer opens another tunnel')
      void this.#open(relay, segment, 'inbound')
    }
  }

  async #open(
    relay: Session,
    { peer, number }: Segment,
    direction: 'inbound' | 'outbound',
  ): Promise<void> {
    const { secure, accept, log } = this.#init
    const { nodeId: relayId } = relay.peer
    const key = relayId + peer
    const onClose = (reason: string): void => {
      this.#tunnels.delete(key)
      log.debug('Tunnel closed', { nodeID: peer, relay: relayId, reason })
    }
    const tunnel = new Tunnel({ relay, peer, number, onClose })
    this.#tunnels.set(key, tunnel)
    this.#neighbours.get(relayId)?.handshakes.add(peer)
    try {
      const connection = await secure(tunnel, direction === 'outbound' ? 'client' : 'server')
      if (this.#tunnels.get(key) !== tunnel) return
      if (connection.peer.nodeId !== peer)
        return tunnel.close('the relay has connected another node')
      this.#closeOlder(tunnel)
      tunnel.session = accept(connection, direction, relayId)
      if (tunnel.session === undefined) tunnel.close('the session is refused')
    } catch (error) {
      if (!isBcosError(error)) throw error
      tunnel.close(error.message)
    }
  }

  /**
   * Closes the older tunnels to the same peer, which has given them up. Their relays must not be able to finish a handshake later and
   * displace the proven tunnel.
   */
  #closeOlder(proven: Tunnel): void {
    for (const tunnel of this.#tunnels.values()) {
      if (tunnel === proven) return
      if (tunnel.peer === proven.peer) tunnel.close('the peer uses another relay')
    }
  }
}
