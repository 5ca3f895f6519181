import { every, type Logger, type Timers } from '@bcos-ts/common'
import type { Thread } from '@bcos-ts/common/internal/threads'
import type { NodeId } from '@bcos-ts/protocol'
import type { P2pMessage, P2pNetwork, PeerInfo } from '@bcos-ts/protocol/ports'
import { type GroupThread, compacted } from './messages.ts'

/** Messages of one peer that wait for the thread. Later ones are lost, which the protocols of a group bear. */
const UNREAD_BYTES_MAX = 134_217_728
/** The thread confirms a message after this many bytes of a peer, and with it those before. */
const CONFIRMED_BYTES = 1_048_576
/** Memory of a message beside its payload. */
const MESSAGE_BYTES = 512
/** Interval at which the thread learns which peers are in the middle of a message. */
const RECEIVING_CHECK_MS = 100

type Network = Pick<P2pNetwork, 'peers' | 'register' | 'onConnection' | 'isReceiving'>

interface Receiver extends Pick<Thread<GroupThread>, 'send'> {
  call(name: 'receive', message: P2pMessage, from: NodeId): Promise<void>
}

/** The messages of one peer that the thread has not confirmed. */
interface Unread {
  bytes: number
  /** Those since the last request for a confirmation. */
  newBytes: number
  isDropping: boolean
}

/** Passes messages and connections of a node's network on to a group on another thread. */
export class NetworkRelay {
  readonly #network: Pick<P2pNetwork, keyof Network>
  readonly #thread: Receiver
  readonly #logger: Logger
  readonly #unread = new Map<NodeId, Unread>()
  readonly #handlers = new Map<number, () => void>()
  readonly #stops: readonly (() => void)[]
  #peers: readonly PeerInfo[]
  #receiving: readonly NodeId[] = []

  constructor(
    network: Network,
    thread: Receiver,
    { logger, timers }: { readonly logger: Logger; readonly timers: Timers },
  ) {
    this.#logger = logger
    this.#network = network
    this.#thread = thread
    this.#peers = network.peers()
    this.#stops = [
      network.onConnection((change) => {
        this.#peers = network.peers()
        thread.send('connection', change, this.#peers)
      }),
      every(timers, RECEIVING_CHECK_MS, () => this.#checkReceiving()),
    ]
  }

  register(protocolId: number): void {
    this.unregister(protocolId)
    const stop = this.#network.register(protocolId, (message, from) => this.#pass(message, from))
    this.#handlers.set(protocolId, stop)
  }

  unregister(protocolId: number): void {
    this.#handlers.get(protocolId)?.()
    this.#handlers.delete(protocolId)
  }

  close(): void {
    for (const stop of this.#stops) stop()
    for (const protocolId of this.#handlers.keys()) this.unregister(protocolId)
  }

  #checkReceiving(): void {
    const receiving = this.#peers
      .map(({ nodeId }) => nodeId)
      .filter((nodeId) => this.#network.isReceiving(nodeId))
    if (receiving.join() === this.#receiving.join()) return
    this.#receiving = receiving
    this.#thread.send('receiving', receiving)
  }

  #pass(message: P2pMessage, from: NodeId): void {
    const unread = this.#unread.get(from) ?? { bytes: 0, newBytes: 0, isDropping: false }
    this.#unread.set(from, unread)
    const isFull = unread.bytes >= UNREAD_BYTES_MAX
    if (isFull && !unread.isDropping) {
      this.#logger.warn('The group is busy, and messages of a peer are dropped', { nodeID: from })
    }
    unread.isDropping = isFull
    if (isFull) return
    unread.bytes += MESSAGE_BYTES + message.payload.length
    unread.newBytes += MESSAGE_BYTES + message.payload.length
    const { newBytes } = unread
    if (newBytes < CONFIRMED_BYTES) return this.#thread.send('receive', compacted(message), from)
    unread.newBytes = 0
    // The owner of the thread reports its end.
    const onRead = (): void => void (unread.bytes -= newBytes)
    this.#thread.call('receive', compacted(message), from).then(onRead, onRead)
  }
}
