import type { NodeId } from '../primitives.ts'

/**
 * Messages between applications through the nodes they are connected to (protocol/p2p §13, protocol/amop). Frames are complete
 * channel frames, which nodes do not interpret. Topics are text.
 */
export interface Amop {
  /** Topics of the applications connected to this node. */
  topics(): readonly string[]
  /** Replaces {@link Amop.topics} and announces a change to the neighbours, even for the same list. */
  publish(topics: readonly string[]): void
  /** Sets the handler for this node's applications. The returned function removes it. */
  attach(local: AmopLocal): () => void
  /** Number of nodes, including this one, with a subscriber that may receive the topic. */
  countSubscribers(topic: string): number
  /**
   * Sends to one random subscriber, and after a failure to the next. Resolves with the answer frame, or `undefined`
   * when there is no subscriber or none was reachable. Never rejects.
   */
  unicast(topic: string, frame: Uint8Array): Promise<Uint8Array | undefined>
  /** Sends to all subscribers, including those of this node, without an answer. */
  multicast(topic: string, frame: Uint8Array): void
  /** Reports the verification result of a neighbour's private topic (protocol/amop §5). */
  setVerified(nodeId: NodeId, topic: string, isVerified: boolean): void
}

/** Implemented by the channel server for its node's {@link Amop}. */
export interface AmopLocal {
  /**
   * Passes a request to one subscriber and resolves with the answer frame. Without a subscriber, the result field of
   * the frame contains the error. Never rejects.
   */
  deliver(frame: Uint8Array): Promise<Uint8Array>
  /** Passes a message to every subscriber. */
  deliverAll(frame: Uint8Array): void
  /** Asks a publisher to verify a neighbour's access to a private topic. */
  requestCertificate(request: TopicCertificateRequest): void
}

/** A neighbour that claims a private topic and has not proved its key yet. */
export interface TopicCertificateRequest {
  readonly nodeId: NodeId
  /** The private topic. */
  readonly topic: string
  /** Topic on which the neighbour answers challenges. */
  readonly topicForCertificate: string
}
