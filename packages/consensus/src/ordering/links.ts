import { Emitter, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { decodeList, encodeInteger, encodeList, type NodeId } from '@bcos-ts/protocol/internal'
import { TransferWait } from '@bcos-ts/protocol/internal/parts'
import type { P2pMessage } from '@bcos-ts/protocol/ports'
import type { Context } from './context.ts'
import { Assembler, FRAGMENT_BYTES, Splitter } from './fragments.ts'
import { SILENT_BEATS_MAX } from './heartbeat.ts'
import { type Message, OrdererMessage } from './messages.ts'
import type { Transport } from './transport.ts'

/** The heartbeats after which an answer counts as lost without any evidence, unless a message is arriving. */
const ANSWER_BEATS_MAX = 16

type Handler = (message: P2pMessage, from: NodeId) => void

interface LinkChange {
  readonly nodeId: NodeId
  readonly isConnected: boolean
}

/** The link to a connected member. */
interface Link {
  readonly assembler: Assembler
  silentBeats: number
  /** `pong` is the last ping that the other member has answered. `pingBeforeRequest` is the last ping before this member requested fragments. */
  pong: number
  pingBeforeRequest: number
}

/**
 * The links to the other members, and the network of the engine.
 *
 * No timeout can tell a lost message from one that waits in a long queue. So a member that misses one sends a *ping*.
 * The *pong* takes the same queues, and what has not arrived before it is lost. If the transport reorders messages,
 * that conclusion only costs a further copy.
 */
export class Links {
  readonly #transport: Transport
  readonly #context: Context
  readonly #links = new Map<NodeId, Link>()
  /** The members for which the transport has refused the last message. */
  readonly #congested = new Set<NodeId>()
  readonly #splitter: Splitter
  readonly #transfers: TransferWait
  readonly #changes = new Emitter<LinkChange>()
  readonly #goodbyes = new Emitter<NodeId>()
  #handler: Handler | undefined
  #beat = 0
  #pings = 0

  constructor(transport: Transport, context: Context) {
    this.#transport = transport
    this.#context = context
    const firstId = context.random.bytes(4).reduce((id, byte) => 256 * id + byte, 0)
    this.#splitter = new Splitter(firstId, (...pieces) =>
      transport.encode(OrdererMessage.fragment, ...pieces),
    )
    this.#transfers = new TransferWait(this, context.clock)
  }

  /** Sends to those of these members that are not this one. */
  post(to: Iterable<NodeId>, type: number, payload: Uint8Array): void {
    const others = [...to].filter((id) => id !== this.#context.self)
    if (others.length === 0) return
    // The receiver of a change may not know this member yet, and keeps no fragments of a stranger.
    const messages =
      payload.length > FRAGMENT_BYTES && type !== OrdererMessage.change
        ? this.#splitter.split({ type, payload }, others)
        : [this.#transport.encode(type, payload)]
    // All fragments are sent even after `send` has returned `false`, because a stream that returns `false` still accepts the message.
    for (const id of others) for (const message of messages) this.postEncoded(id, message)
  }

  /** Sends a message that has its type and its tag. */
  postEncoded(id: NodeId, message: Uint8Array): void {
    const name = this.#transport.nameOf(id)
    if (name === undefined) return
    if (this.#transport.send(name, message)) this.#congested.delete(id)
    else this.#congested.add(id)
  }

  /**
   * Whether data that are not urgent may be sent to this member. If the transport has refused the last message, this sends a ping to test
   * it again.
   */
  hasRoomFor(id: NodeId): boolean {
    if (this.#congested.has(id)) this.#ping(id)
    return !this.#congested.has(id)
  }

  /**
   * Watches for the answer to a request that was just sent to a member. Call the returned function at each heartbeat until the answer has
   * come. It tells whether the answer is lost, or the member is too slow.
   */
  watchAnswer(id: NodeId): () => boolean {
    const [beat, ping] = [this.#beat, this.#pings]
    return () => {
      const link = this.#links.get(id)
      const isLate = this.#beat - beat >= ANSWER_BEATS_MAX
      if (link === undefined) return true
      if (isLate || link.pong > ping) return !this.#transfers.waitsFor(id)
      this.#ping(id)
      return false
    }
  }

  /** Whether a long message of any member is arriving, and worth a wait. */
  awaitsTransfer(): boolean {
    return this.#transfers.waitsForAny(this.#links.keys())
  }

  /** Notes a sign of life, and returns a whole message for the other parts. Throws a typed error for malformed bytes. */
  accept(message: Message, from: NodeId): Message | undefined {
    const link = this.#links.get(from) ?? this.#connect(from)
    const { type, payload } = message
    link.silentBeats = 0
    if (type === OrdererMessage.fragment) return link.assembler.add(payload)
    if (type === OrdererMessage.ping) this.#pong(from, decodeList(payload, 1).number(0))
    else if (type === OrdererMessage.pong)
      this.#onPong(from, link, decodeList(payload, 1).number(0))
    else if (type === OrdererMessage.fragmentRequest) this.#sendAgain(from, payload)
    else if (type === OrdererMessage.goodbye) this.#onGoodbye(from)
    else return message
    return undefined
  }

  onHeartbeat(): void {
    this.#beat++
    this.#transport.onHeartbeat()
    this.#splitter.onHeartbeat()
    for (const [nodeId, link] of this.#links) {
      link.assembler.onHeartbeat()
      if (link.silentBeats++ >= SILENT_BEATS_MAX) {
        this.#disconnect(nodeId)
      } else if (link.assembler.requests().length > 0) {
        this.#ping(nodeId)
      }
    }
  }

  /** Passes a packet to the engine. */
  dispatch({ type: packetType, payload }: Message, from: NodeId): void {
    this.#handler?.({ protocolId: 0, packetType, payload }, from)
  }

  connected(): NodeId[] {
    return [...this.#links.keys()]
  }

  isConnected(nodeId: NodeId): boolean {
    return this.#links.has(nodeId)
  }

  isReceiving(nodeId: NodeId): boolean {
    return this.#links.get(nodeId)?.assembler.isReceiving === true
  }

  send(to: NodeId, message: P2pMessage): void {
    this.multicast([to], message)
  }

  multicast(to: readonly NodeId[], { packetType, payload }: P2pMessage): void {
    this.post(to, packetType, payload)
  }

  register(_: number, handler: Handler): () => void {
    this.#handler = handler
    return () => (this.#handler = undefined)
  }

  onConnection(listener: (change: LinkChange) => void): () => void {
    return this.#changes.on(listener)
  }

  /** Tells the others that this member stops, so that they do not wait for it as their leader. */
  sayGoodbye(): void {
    this.post(this.connected(), OrdererMessage.goodbye, EMPTY_BYTES)
  }

  onGoodbye(listener: (id: NodeId) => void): () => void {
    return this.#goodbyes.on(listener)
  }

  #onGoodbye(nodeId: NodeId): void {
    this.#goodbyes.emit(nodeId)
    this.#disconnect(nodeId)
  }

  #disconnect(nodeId: NodeId): void {
    this.#links.delete(nodeId)
    this.#changes.emit({ nodeId, isConnected: false })
  }

  #connect(nodeId: NodeId): Link {
    const assembler = new Assembler()
    const link = { assembler, silentBeats: 0, pong: 0, pingBeforeRequest: 0 }
    this.#links.set(nodeId, link)
    this.#changes.emit({ nodeId, isConnected: true })
    return link
  }

  #ping(id: NodeId): void {
    this.post([id], OrdererMessage.ping, encodeList([encodeInteger(++this.#pings)]))
  }

  #pong(id: NodeId, ping: number): void {
    this.post([id], OrdererMessage.pong, encodeList([encodeInteger(ping)]))
  }

  #onPong(id: NodeId, link: Link, ping: number): void {
    link.pong = ping
    if (ping <= link.pingBeforeRequest) return
    link.pingBeforeRequest = this.#pings
    for (const request of link.assembler.requests())
      this.post([id], OrdererMessage.fragmentRequest, request)
  }

  #sendAgain(id: NodeId, request: Uint8Array): void {
    for (const fragment of this.#splitter.requested(request, id)) {
      if (!this.hasRoomFor(id)) return
      this.postEncoded(id, fragment)
    }
  }
}
