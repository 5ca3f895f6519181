import {
  type Clock,
  Emitter,
  every,
  isBcosError,
  type Logger,
  type Metrics,
  type RandomSource,
  type RateLimiter,
  SteadyClock,
  type Timers,
} from '@bcos-ts/common/internal'
import { FRAME_BYTES_MAX, type NodeId } from '@bcos-ts/protocol/internal'
import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'
import {
  type Amop,
  P2pModule,
  type P2pMessage,
  type P2pNetwork,
  type PeerInfo,
} from '@bcos-ts/protocol/ports'
import { P2pAmop } from './amop.ts'
import { containedTransport } from './contained-transport.ts'
import { Dialer } from './dialer.ts'
import { encodeFrame, type P2pFrame } from './frame.ts'
import { type NodeIdLists, NodeLists } from './node-lists.ts'
import { PeerTable } from './peer-table.ts'
import { Router } from './router.ts'
import { Session, type SessionOptions } from './session.ts'
import { Topics } from './topics.ts'
import { type TrafficCounter, trafficCounter } from './traffic.ts'
import type { Connection, Transport } from './transport.ts'
import { TUNNEL_PROTOCOL } from './tunnel/messages.ts'
import { TICK_MS } from './tunnel/tunnel.ts'
import { Tunnels } from './tunnel/tunnels.ts'

const HEARTBEAT_MS = 5000
const REPORT_MS = 10_000
/**
 * The time without traffic after which a session is closed, because a connection can break without notice to either node. By then both
 * kinds of nodes have missed four heartbeats. C++ nodes wait 60 s (protocol/p2p §4), during which a split group would not make progress.
 */
const SESSION_IDLE_MS = 20_000
/** The silence after which a session has missed a heartbeat. A peer that connects again after that time has lost its old session. */
const SESSION_DOUBTFUL_MS = 7000
/**
 * Largest step of the clock that counts as elapsed time. The time is read at every heartbeat, so a larger step means that the clock was
 * changed or the process was suspended.
 */
const LEAP_MAX_MS = 2 * HEARTBEAT_MS
const SEND_QUEUE_BYTES_MAX = 134_217_728
const FIRST_SEQ = 1
const NOT_ALLOWED = 'not in the allow list, or in the deny list'

/** Options of the caller. */
export interface P2pInit extends NodeIdLists {
  readonly transport: Transport
  /** Addresses to keep connected, `host:port`. The node's own address is ignored. */
  readonly peers: readonly string[]
  /**
   * Compresses payloads above 1024 bytes. C++ nodes read compressed payloads only when they compress too.
   * @default true
   */
  readonly isCompressing?: boolean
  /** @default 104_857_600 */
  readonly frameBytesMax?: number
  /** A peer with more unread data than this is disconnected. @default 134_217_728 */
  readonly sendQueueBytesMax?: number
  /**
   * Bandwidth limits per group. Consensus messages are never delayed, but they count, so that other traffic such as
   * block synchronisation waits (protocol/p2p §14).
   */
  readonly outgoing?: (groupId: number) => readonly RateLimiter[]
  /** Sessions without any traffic are closed after this time, ms. @default 20_000 */
  readonly idleMs?: number
  /** Reaches nodes through common neighbours, and relays for others. The transport needs `secure`. @default false */
  readonly hasTunnels?: boolean | undefined
}

/** Parts that the node provides. */
export interface P2pComponents {
  readonly clock: Clock
  readonly timers: Timers
  readonly random: RandomSource
  readonly logger: Logger
  readonly metrics: Metrics
  /** Receives an unexpected exception of a handler of messages or connections. @default it is thrown */
  readonly onFailure?: ((error: Error) => void) | undefined
}

/** The network of one node: sessions over a transport, routing by protocol id, topics, AMOP. */
export class P2pHost implements P2pNetwork {
  readonly self: NodeId
  readonly amop: Amop
  readonly #transport: Transport
  readonly #parts: P2pComponents
  readonly #log: Logger
  readonly #options: SessionOptions
  readonly #outgoing: (groupId: number) => readonly RateLimiter[]
  readonly #lists: NodeLists
  readonly #table: PeerTable
  readonly #router: Router
  readonly #topics: Topics
  readonly #dialer: Dialer
  readonly #tunnels: Tunnels | undefined
  readonly #countIn: TrafficCounter
  readonly #countOut: TrafficCounter
  readonly #connections = new Emitter<{ nodeId: NodeId; isConnected: boolean }>()
  #lastSeq = FIRST_SEQ
  #stops: (() => void)[] = []
  #endpoint = ''
  #starting: Promise<void> | undefined

  /** Throws `NETWORK_INVALID_ENDPOINT` for an invalid address of a peer, and `NETWORK_INVALID_NODE_ID` for an invalid entry of a list. */
  constructor(init: P2pInit, components: P2pComponents) {
    // A change of the system clock must not close sessions or keep dead ones.
    const clock = new SteadyClock(components.clock, { leapMaxMs: LEAP_MAX_MS })
    const parts = { ...components, clock }
    this.#transport = containedTransport(init.transport, components.onFailure)
    this.self = init.transport.self.nodeId
    this.#parts = parts
    this.#log = parts.logger.child('P2P', 'Service')
    this.#options = {
      isCompressing: init.isCompressing ?? true,
      frameBytesMax: init.frameBytesMax ?? FRAME_BYTES_MAX,
      sendQueueBytesMax: init.sendQueueBytesMax ?? SEND_QUEUE_BYTES_MAX,
      idleMs: init.idleMs ?? SESSION_IDLE_MS,
    }
    this.#countIn = trafficCounter(parts.metrics, 'in', (id) => this.#router.has(id))
    this.#countOut = trafficCounter(parts.metrics, 'out', () => true)
    this.#outgoing = init.outgoing ?? (() => [])
    this.#lists = new NodeLists(init)
    this.#table = new PeerTable(this.self, parts)
    this.#router = new Router(this.#log)
    this.#topics = new Topics(this.#log, (challenge) => amop.challenge(challenge))
    const amop = new P2pAmop({
      topics: this.#topics,
      sessions: () => this.#table.sessions(),
      sessionOf: (nodeId) => this.#table.get(nodeId),
      random: parts.random,
      log: this.#log,
    })
    this.amop = amop
    this.#dialer = new Dialer({
      ...parts,
      transport: this.#transport,
      log: this.#log,
      isConnected: (nodeId) =>
        this.isConnected(nodeId) && this.#table.get(nodeId)?.relay === undefined,
      onConnection: (connection) => this.#accept(connection, 'outbound'),
    })
    this.#dialer.configure(init.peers)
    this.#router.register(P2pModule.topic, (frame, from) => this.#topics.onRequest(frame, from))
    this.#router.register(P2pModule.amop, (frame, from) => amop.onRequest(frame, from))
    this.#tunnels = init.hasTunnels === true ? this.#createTunnels() : undefined
  }

  /** The address on which this node listens, once started. */
  get endpoint(): string {
    return this.#endpoint
  }

  /** Starts to listen and to dial. A second call waits for the first one, and has no other effect. A stopped host cannot start again. */
  start(): Promise<void> {
    this.#starting ??= this.#start().catch((error: unknown) => {
      this.#starting = undefined
      throw error
    })
    return this.#starting
  }

  async #start(): Promise<void> {
    const { timers } = this.#parts
    this.#endpoint = await this.#transport.listen((connection) =>
      this.#accept(connection, 'inbound'),
    )
    this.#stops = [
      every(timers, HEARTBEAT_MS, () => this.#heartbeat()),
      every(timers, REPORT_MS, () => this.#report()),
    ]
    const tunnels = this.#tunnels
    if (tunnels !== undefined) this.#stops.push(every(timers, TICK_MS, () => tunnels.tick()))
    this.#dialer.start()
  }

  async stop(): Promise<void> {
    // Waits for a start that is under way, which would otherwise listen and dial after the stop.
    if (this.#starting !== undefined && this.#stops.length === 0)
      await this.#starting.catch(() => {})
    this.#starting = undefined
    for (const stop of this.#stops) stop()
    this.#stops = []
    this.#dialer.stop()
    for (const session of this.#table.allSessions()) session.close('the node is stopping')
    await this.#transport.close()
  }

  peers(): readonly PeerInfo[] {
    return Array.from(this.#table.sessions(), (session) => ({
      ...session.peer,
      endpoint: session.remote,
      topics: this.#topics.of(session),
    }))
  }

  isConnected(nodeId: NodeId): boolean {
    return this.#table.has(nodeId)
  }

  isReceiving(nodeId: NodeId): boolean {
    return this.#table.isReceiving(nodeId)
  }

  /** The bytes that wait to be sent to a node; 0 if it is not connected. */
  pendingBytes(nodeId: NodeId): number {
    return this.#table.get(nodeId)?.pendingBytes ?? 0
  }

  /** Closes the connection to a node. Either side can dial again. */
  disconnect(nodeId: NodeId): void {
    for (const session of Array.from(this.#table.allSessions())) {
      if (session.peer.nodeId === nodeId) session.close('the program has closed the connection')
    }
  }

  /** Registers the only handler of a protocol id. The ids of `protocolIdOf` with a module id from 1024 to 65535 are free for programs. */
  register(protocolId: number, handler: (message: P2pMessage, from: NodeId) => void): () => void {
    return this.#router.register(protocolId, (frame, session) =>
      handler(frame, session.peer.nodeId),
    )
  }

  send(to: NodeId, message: P2pMessage): void {
    this.multicast([to], message)
  }

  multicast(to: readonly NodeId[], message: P2pMessage): void {
    const sessions: Session[] = []
    for (const nodeId of to) {
      const session = this.#table.get(nodeId)
      if (session !== undefined) sessions.push(session)
      else if (nodeId !== this.self) this.#onUnreachable(nodeId, message)
    }
    if (sessions.length === 0) return
    const { protocolId, packetType, payload } = message
    const bytes = this.#encode({ protocolId, packetType, payload, seq: this.#nextSeq() })
    if (bytes === undefined) return
    for (const session of sessions) session.sendEncoded(bytes)
    const sent = bytes.length * sessions.length
    this.#countOut(protocolId, sent)
    for (const limiter of this.#outgoing(protocolId >>> 16)) limiter.acquire(sent)
  }

  configuredPeers(): readonly string[] {
    return this.#dialer.endpoints()
  }

  configurePeers(endpoints: readonly string[]): void {
    this.#dialer.configure(endpoints)
  }

  /**
   * Replaces the allow list and the deny list, and closes sessions that they do not allow. Throws `NETWORK_INVALID_NODE_ID` for an invalid
   * entry, without any change.
   */
  setLists(lists: NodeIdLists): void {
    this.#lists.replace(lists)
    for (const session of Array.from(this.#table.allSessions())) {
      if (!this.#lists.isAllowed(session.peer.nodeId)) session.close(NOT_ALLOWED)
    }
  }

  onConnection(
    listener: (event: { readonly nodeId: NodeId; readonly isConnected: boolean }) => void,
  ): () => void {
    return this.#connections.on(listener)
  }

  #createTunnels(): Tunnels {
    const secure = this.#transport.secure?.bind(this.#transport)
    if (secure === undefined)
      throw new InvalidOptionError('hasTunnels', 'false for a transport without secure', 'true')
    const tunnels = new Tunnels({
      self: this.self,
      log: this.#log,
      secure,
      nextSeq: () => this.#nextSeq(),
      isAllowed: (nodeId) => this.#lists.isAllowed(nodeId),
      sessionOf: (nodeId) => this.#table.get(nodeId),
      accept: (connection, direction, relay) => this.#accept(connection, direction, relay),
    })
    this.#router.register(TUNNEL_PROTOCOL, (frame, from) => tunnels.onRequest(frame, from))
    return tunnels
  }

  #nextSeq(): number {
    this.#lastSeq = this.#lastSeq === 0xffff_ffff ? FIRST_SEQ + 1 : this.#lastSeq + 1
    return this.#lastSeq
  }

  #encode(frame: P2pFrame): Uint8Array | undefined {
    try {
      return encodeFrame(frame, this.#options)
    } catch (error) {
      if (!isBcosError(error, 'NETWORK_INVALID_FRAME')) throw error
      this.#log.warn('Message is too long to be sent', { bytes: frame.payload.length })
      return undefined
    }
  }

  #onUnreachable(nodeId: NodeId, message: P2pMessage): void {
    this.#log.debug('Not connected, message dropped', {
      nodeID: nodeId,
      protocolID: message.protocolId,
    })
  }

  #accept(
    connection: Connection,
    direction: 'inbound' | 'outbound',
    relay?: NodeId,
  ): Session | undefined {
    const { nodeId } = connection.peer
    const refusal = this.#refusal(nodeId)
    if (refusal !== undefined) {
      this.#log.debug('Connection refused', {
        nodeID: nodeId,
        endpoint: connection.remote,
        refusal,
      })
      connection.close(refusal)
      return undefined
    }
    const session = new Session(
      connection,
      direction,
      { ...this.#options, relay },
      {
        ...this.#parts,
        log: this.#log,
        nextSeq: () => this.#nextSeq(),
      },
    )
    this.#giveUpDoubtful(nodeId)
    const current = this.#table.get(nodeId)
    if (current?.relay !== undefined) current.close('a direct connection replaces the tunnel')
    const place = this.#table.add(session)
    if (place === 'refused') {
      connection.close('duplicate session')
      return undefined
    }
    session.start({
      onRequest: (frame, from) => this.#onRequest(frame, from),
      onClose: (closed, reason) => this.#onClose(closed, reason),
    })
    this.#topics.opened(session)
    this.#tunnels?.opened(session)
    if (place === 'second') return session
    this.#log.info('Connection established', {
      nodeID: nodeId,
      endpoint: connection.remote,
      ...(relay !== undefined && { relay }),
    })
    this.#connections.emit({ nodeId, isConnected: true })
    return session
  }

  /**
   * Closes the silent session of a peer that connects again. The peer may have been killed without closing it, and it must not block the
   * new session.
   */
  #giveUpDoubtful(nodeId: NodeId): void {
    const current = this.#table.get(nodeId)
    if (current === undefined || current.silentMs < SESSION_DOUBTFUL_MS) return
    current.close(`silent for ${current.silentMs} ms, and the peer connects again`)
  }

  #refusal(nodeId: NodeId): string | undefined {
    if (nodeId === this.self) return 'connected to itself'
    return this.#lists.isAllowed(nodeId) ? undefined : NOT_ALLOWED
  }

  #onRequest(frame: P2pFrame, session: Session): void {
    this.#countIn(frame.protocolId, frame.payload.length)
    this.#router.dispatch(frame, session)
  }

  #onClose(session: Session, reason: string): void {
    this.#topics.closed(session)
    const isLast = this.#table.remove(session)
    this.#tunnels?.closed(session, reason)
    if (!isLast) return
    const { nodeId } = session.peer
    this.#log.info('Connection closed', { nodeID: nodeId, endpoint: session.remote, reason })
    if (session.relay === undefined) this.#dialer.onDisconnected(nodeId)
    this.#connections.emit({ nodeId, isConnected: false })
  }

  #heartbeat(): void {
    for (const session of this.#table.allSessions()) session.checkIdle()
    this.#topics.heartbeat()
  }

  #report(): void {
    this.#log.info('heartBeat', { 'connected count': this.#table.size })
    this.#parts.metrics.gauge('p2p_sessions', this.#table.size)
  }
}
