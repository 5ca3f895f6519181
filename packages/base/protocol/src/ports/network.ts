import type { Startable } from '@bcos-ts/common'
import type { NodeId } from '../primitives.ts'

/** Module ids of P2P messages (protocol/p2p §8). */
export const P2pModule = {
  amop: 1,
  topic: 2,
  pbft: 8,
  sync: 9,
  txPool: 10,
  raft: 11,
  idle: 64,
  documents: 65,
  forwarding: 66,
  /** The versions of custom native contracts. */
  contractVersions: 67,
} as const

/** `(groupId << 16) | moduleId`. Modules of the node use group 0. */
export function protocolIdOf(groupId: number, moduleId: number): number {
  return ((groupId << 16) | moduleId) >>> 0
}

/** What a module sends to a peer. `protocolId` selects the handler that receives it. */
export interface P2pMessage {
  readonly protocolId: number
  readonly packetType: number
  readonly payload: Uint8Array
}

/** A connected node, with the AMOP topics that it has announced. */
export interface PeerInfo {
  readonly nodeId: NodeId
  /** Remote end, `host:port`. */
  readonly endpoint: string
  /** Common names of the issuer and the subject of its certificate. */
  readonly agency: string
  readonly nodeName: string
  readonly topics: readonly string[]
}

/** The network of one node: authenticated sessions with its neighbours, without routing. */
export interface P2pNetwork extends Startable {
  readonly self: NodeId
  peers(): readonly PeerInfo[]
  isConnected(nodeId: NodeId): boolean
  /**
   * Whether a part of a message of this node has just arrived, and the rest has not. Its later messages wait behind that
   * one, so its silence is no failure. Without this method, large blocks on narrow links are sent more often.
   */
  isReceiving(nodeId: NodeId): boolean
  /**
   * Registers the only handler of a protocol id. Messages of one peer arrive in order. The returned function removes
   * it.
   */
  register(protocolId: number, handler: (message: P2pMessage, from: NodeId) => void): () => void
  /** Sends a message. Drops it when there is no session. Never throws and never waits. */
  send(to: NodeId, message: P2pMessage): void
  multicast(to: readonly NodeId[], message: P2pMessage): void
  /** Addresses that this node dials, `host:port` or `[v6]:port`, in the order of the configuration. */
  configuredPeers(): readonly string[]
  /** Replaces them. Existing sessions stay open. Throws `NETWORK_INVALID_ENDPOINT`. */
  configurePeers(endpoints: readonly string[]): void
  onConnection(
    listener: (event: { readonly nodeId: NodeId; readonly isConnected: boolean }) => void,
  ): () => void
}
