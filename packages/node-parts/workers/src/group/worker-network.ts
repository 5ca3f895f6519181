import { Emitter, type WorkerChannel } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { P2pMessage, P2pNetwork, PeerInfo } from '@bcos-ts/protocol/ports'
import { type ConnectionChange, type GroupOwner, compacted } from './messages.ts'

type Handler = (message: P2pMessage, from: NodeId) => void

/** The network of a node for a group on another thread. */
export class WorkerNetwork implements P2pNetwork {
  readonly self: NodeId
  readonly #owner: WorkerChannel<GroupOwner>
  readonly #handlers = new Map<number, Handler>()
  readonly #connections = new Emitter<ConnectionChange>()
  #peers: readonly PeerInfo[] = []
  #connected: ReadonlySet<NodeId> = new Set()
  #receiving: readonly NodeId[] = []

  constructor(self: NodeId, peers: readonly PeerInfo[], owner: WorkerChannel<GroupOwner>) {
    this.self = self
    this.#owner = owner
    this.#setPeers(peers)
  }

  start(): void {}

  stop(): void {}

  receive(message: P2pMessage, from: NodeId): void {
    this.#handlers.get(message.protocolId)?.(message, from)
  }

  connection(change: ConnectionChange, peers: readonly PeerInfo[]): void {
    this.#setPeers(peers)
    this.#connections.emit(change)
  }

  #setPeers(peers: readonly PeerInfo[]): void {
    this.#peers = peers
    this.#connected = new Set(peers.map(({ nodeId }) => nodeId))
  }

  peers(): readonly PeerInfo[] {
    return this.#peers
  }

  isConnected(nodeId: NodeId): boolean {
    return this.#connected.has(nodeId)
  }

  setReceiving(peers: readonly NodeId[]): void {
    this.#receiving = peers
  }

  isReceiving(nodeId: NodeId): boolean {
    return this.#receiving.includes(nodeId)
  }

  register(protocolId: number, handler: Handler): () => void {
    this.#handlers.set(protocolId, handler)
    this.#owner.send('register', protocolId)
    return () => {
      if (this.#handlers.get(protocolId) !== handler) return
      this.#handlers.delete(protocolId)
      this.#owner.send('unregister', protocolId)
    }
  }

  send(to: NodeId, message: P2pMessage): void {
    this.multicast([to], message)
  }

  multicast(to: readonly NodeId[], message: P2pMessage): void {
    const reached = to.filter((nodeId) => this.#connected.has(nodeId))
    if (reached.length > 0) this.#owner.send('multicast', reached, compacted(message))
  }

  /** The thread of the node has the addresses. No part of a group uses them. */
  configuredPeers(): readonly string[] {
    return []
  }

  configurePeers(): void {}

  onConnection(listener: (event: ConnectionChange) => void): () => void {
    return this.#connections.on(listener)
  }
}
