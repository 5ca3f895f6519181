import { EMPTY_BYTES, isBcosError, type Logger } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import { P2pModule } from '@bcos-ts/protocol/ports'
import type { P2pFrame } from './frame.ts'
import {
  type Challenge,
  decodeTopicSeq,
  encodeTopicList,
  encodeTopicSeq,
  isVerified,
  NO_TOPICS,
  openChallenges,
  type PeerTopics,
  verifiedTopics,
  withTopicList,
  withVerification,
} from './peer-topics.ts'
import type { Session } from './session.ts'

/** Packet types of the topic module (protocol/p2p §12). */
const TopicPacket = { seq: 1, request: 2, list: 3 } as const
const LIST_TIMEOUT_MS = 5000
/** Number of changes announced immediately between two heartbeats. Later ones wait for the next heartbeat. */
const ANNOUNCEMENTS_MAX = 20
/** Maximum number of verifications per neighbour between two heartbeats. */
const CHALLENGES_MAX = 1000

interface Neighbour {
  topics: PeerTopics
  isAsking: boolean
  /** Private topics whose verification was requested since the last own heartbeat. */
  readonly challenged: Set<string>
  /** The neighbour's topic list that this node has already searched for challenges since its own last heartbeat. */
  searched?: PeerTopics | undefined
}

/**
 * Announces the number of this node's topic list after changes and with every heartbeat, and requests the lists of
 * neighbours when their number changes. The heartbeats also keep sessions alive.
 */
export class Topics {
  readonly #log: Logger
  readonly #onChallenge: (challenge: Challenge & { readonly nodeId: NodeId }) => void
  readonly #neighbours = new Map<Session, Neighbour>()
  #own: readonly string[] = []
  #ownSeq = 0
  #announcements = 0

  constructor(
    log: Logger,
    onChallenge: (challenge: Challenge & { readonly nodeId: NodeId }) => void,
  ) {
    this.#log = log
    this.#onChallenge = onChallenge
  }

  own(): readonly string[] {
    return this.#own
  }

  publish(topics: readonly string[]): void {
    this.#own = [...new Set(topics)]
    this.#ownSeq = (this.#ownSeq + 1) >>> 0
    if (this.#announcements >= ANNOUNCEMENTS_MAX) return
    this.#announcements += 1
    for (const session of this.#neighbours.keys()) this.#sendHeartbeat(session)
  }

  of(session: Session): readonly string[] {
    return verifiedTopics(this.#neighbours.get(session)?.topics ?? NO_TOPICS)
  }

  isSubscriber(session: Session, topic: string): boolean {
    const neighbour = this.#neighbours.get(session)
    return neighbour !== undefined && isVerified(neighbour.topics, topic)
  }

  setVerified(session: Session, topic: string, isGood: boolean): void {
    const neighbour = this.#neighbours.get(session)
    if (neighbour === undefined) return
    neighbour.topics = withVerification(neighbour.topics, topic, isGood)
  }

  opened(session: Session): void {
    const neighbour = this.#knownAs(session.peer.nodeId) ?? {
      topics: NO_TOPICS,
      isAsking: false,
      challenged: new Set(),
    }
    this.#neighbours.set(session, neighbour)
    this.#sendHeartbeat(session)
  }

  /**
   * What is known of a node from any of its sessions. Two nodes that dial each other have two sessions for a short time, and topics learned
   * from one apply to both.
   */
  #knownAs(nodeId: NodeId): Neighbour | undefined {
    for (const [session, neighbour] of this.#neighbours) {
      if (session.peer.nodeId === nodeId) return neighbour
    }
    return undefined
  }

  closed(session: Session): void {
    this.#neighbours.delete(session)
  }

  /** Sends a heartbeat to each neighbour, and resets the limits of announcements and challenges. Called every five seconds. */
  heartbeat(): void {
    this.#announcements = 0
    for (const [session, neighbour] of this.#neighbours) {
      neighbour.challenged.clear()
      neighbour.searched = undefined
      this.#sendHeartbeat(session)
    }
  }

  onRequest(frame: P2pFrame, session: Session): void {
    if (frame.packetType === TopicPacket.seq) this.#onSeq(frame.payload, session)
    else if (frame.packetType === TopicPacket.request) this.#sendList(frame.seq, session)
  }

  #sendHeartbeat(session: Session): void {
    session.send({
      protocolId: P2pModule.topic,
      packetType: TopicPacket.seq,
      seq: 0,
      payload: encodeTopicSeq(this.#ownSeq),
    })
  }

  #sendList(seq: number, session: Session): void {
    session.send({
      protocolId: -P2pModule.topic,
      packetType: TopicPacket.list,
      seq,
      payload: encodeTopicList(this.#ownSeq, this.#own),
    })
  }

  #onSeq(payload: Uint8Array, session: Session): void {
    const neighbour = this.#neighbours.get(session)
    const seq = decodeTopicSeq(payload)
    if (neighbour === undefined || seq === undefined) return
    if (seq !== neighbour.topics.seq) {
      if (!neighbour.isAsking) void this.#askForList(neighbour, session)
      return
    }
    this.#challenge(neighbour, session)
  }

  /** Requests the verification of a neighbour's private topics. Their rate is limited, because a peer may send heartbeats and lists at any rate. */
  #challenge(neighbour: Neighbour, { peer: { nodeId } }: Session): void {
    const { topics, challenged, searched } = neighbour
    if (topics === searched) return
    neighbour.searched = topics
    for (const challenge of openChallenges(topics)) {
      if (challenged.size >= CHALLENGES_MAX) return
      if (challenged.has(challenge.topic)) continue
      challenged.add(challenge.topic)
      this.#onChallenge({ ...challenge, nodeId })
    }
  }

  async #askForList(neighbour: Neighbour, session: Session): Promise<void> {
    neighbour.isAsking = true
    try {
      const request = {
        protocolId: P2pModule.topic,
        packetType: TopicPacket.request,
        payload: EMPTY_BYTES,
      }
      const answer = await session.request(request, LIST_TIMEOUT_MS)
      const topics = withTopicList(neighbour.topics, answer.payload)
      if (topics === undefined) {
        this.#log.warn('Topic list refused', { nodeID: session.peer.nodeId })
        return
      }
      neighbour.topics = topics
      this.#challenge(neighbour, session)
    } catch (error) {
      if (!isBcosError(error)) throw error
      this.#log.debug('Topic list not received', { nodeID: session.peer.nodeId })
    } finally {
      neighbour.isAsking = false
    }
  }
}
