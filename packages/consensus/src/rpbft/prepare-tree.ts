import { isBcosError, LruMap, randomBelow } from '@bcos-ts/common/internal'
import { type HashText, type NodeId, placeInTree } from '@bcos-ts/protocol/internal'
import type { P2pMessage } from '@bcos-ts/protocol/ports'
import { type Committee, isSealer, leaderOf } from '../committee.ts'
import type { Passage, Spreading } from '../driver/variant.ts'
import { decodePrepare, encodeEnvelope, encodePrepare } from '../pbft/codec.ts'
import { type Envelope, PacketId, PbftPacketType, type SignedBody } from '../pbft/messages.ts'
import { encodeHashedProposal, encodeWholeProposal } from '../pbft/proposal.ts'
import { consensusHeight, type PbftState } from '../pbft/state.ts'
import { decodeAnnouncement, encodeAnnouncement, type Announcement } from './announcement.ts'
import type { RpbftHost, RpbftOptions } from './host.ts'

/** Number of prepares kept for requests, from the last few views. */
const HELD_MAX = 8
/** Number of forwarded or requested hashes to remember. */
const REMEMBERED_MAX = 1024
/** Number of announcements that wait for the tree. */
const WAITING_MAX = 32

type TreeHost = Pick<RpbftHost, 'network' | 'self' | 'suite' | 'timers' | 'random'> & {
  readonly isBcosTsPeer: (nodeId: NodeId) => boolean
}

/**
 * Distributes proposals along a tree of working sealers with the leader as root (protocol/rpbft §6), so that the leader of a
 * hundred sealers sends three packets. Every receiver announces the proposal to a few others, which request it if the
 * tree has not delivered it. All other packets are sent directly.
 */
export class PrepareTree implements Spreading {
  readonly isRelayed = true
  readonly #host: TreeHost
  readonly #options: RpbftOptions
  readonly #plain: Spreading
  /** By proposal hash: the part that the leader signed, without the block. */
  readonly #held = new LruMap<HashText, SignedBody>(HELD_MAX)
  readonly #passedOn = new LruMap<string, true>(REMEMBERED_MAX)
  readonly #requestedFor = new LruMap<string, true>(REMEMBERED_MAX)
  /** The sealers whose votes have come in time, for each of the last heights. */
  readonly #voters = new LruMap<number, Set<NodeId>>(HELD_MAX)
  readonly #waiting = new Set<() => void>()

  constructor(host: TreeHost, options: RpbftOptions, plain: Spreading) {
    this.#host = host
    this.#options = options
    this.#plain = plain
  }

  get protocolId(): number {
    return this.#plain.protocolId
  }

  send(to: NodeId, packetType: number, payload: Uint8Array): void {
    this.#plain.send(to, packetType, payload)
  }

  sendPacket(to: NodeId, packetId: number, data: Uint8Array, packetType?: number): void {
    this.#plain.sendPacket(to, packetId, data, packetType)
  }

  broadcast(
    committee: Committee,
    packetType: number,
    packet: Pick<Envelope, 'packetId' | 'data' | 'isEmptyBlock'>,
  ): void {
    if (packet.packetId !== PacketId.prepare) {
      this.#plain.broadcast(committee, packetType, packet)
      return
    }
    const { block: _, ...body } = decodePrepare(packet.data)
    this.#held.set(body.hash, body)
    const { ttl, isTtlOptimized } = this.#options
    const payload = encodeEnvelope({ ...packet, ttl, forward: isTtlOptimized ? [] : undefined })
    this.#sendToChildren({ committee, body, packetType, payload, from: undefined })
  }

  passOn(passage: Passage, committee: Committee, height: number): void {
    const { envelope, body, packetType, from } = passage
    if (envelope.packetId !== PacketId.prepare) {
      if (envelope.packetId !== PacketId.viewChange) this.#noteVote(body.height, passage.owner)
      this.#plain.passOn(passage, committee, height)
      return
    }
    const { hash, view, index } = body
    if (body.height !== height + 1 || !this.#isFirst(this.#passedOn, `${hash} ${view}`)) return
    const { height: number, timestamp, signature, signature2 } = body
    this.#held.set(hash, { height: number, view, index, hash, timestamp, signature, signature2 })
    // A proposal that came on request is not sent down the tree. The tree has failed to deliver it, so the nodes below this one have
    // received an announcement from others.
    if (packetType !== PbftPacketType.wantedPrepare) {
      const payload = encodeEnvelope(envelope)
      this.#sendToChildren({ committee, body, packetType, payload, from })
    }
    if (!envelope.isEmptyBlock) this.#announce(committee, { height: number, view, index, hash })
  }

  hear(message: P2pMessage, from: NodeId, now: () => PbftState | undefined): void {
    try {
      const announcement = decodeAnnouncement(message.payload)
      if (message.packetType === PbftPacketType.prepareWanted)
        this.#answer(announcement, from, now())
      else if (message.packetType === PbftPacketType.prepareMention)
        this.#onAnnouncement(announcement, from, now)
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }

  stop(): void {
    for (const cancel of this.#waiting) cancel()
    this.#waiting.clear()
  }

  #noteVote(height: number, voter: NodeId): void {
    this.#voters.set(height, (this.#voters.get(height) ?? new Set<NodeId>()).add(voter))
  }

  /** A child that has not voted on the last block may lag, and then forwards nothing yet. So its children get the proposal from here too. */
  #sendToChildren(message: {
    readonly committee: Committee
    readonly body: Pick<SignedBody, 'height' | 'index'>
    readonly packetType: number
    readonly payload: Uint8Array
    readonly from: NodeId | undefined
  }): void {
    const { committee, body, packetType, payload, from } = message
    const connected = this.#reachable(committee)
    const voters = this.#voters.get(body.height - 1)
    const inStep = connected.filter((id) => voters?.has(id) ?? true)
    const children = [connected, inStep].flatMap(
      (relays) => this.#place(committee, body.index, relays).children,
    )
    const targets = [...new Set(children)].filter((id) => id !== from)
    this.#host.network.multicast(targets, { protocolId: this.protocolId, packetType, payload })
  }

  #place(
    committee: Committee,
    root: number,
    relays: readonly NodeId[] = this.#reachable(committee),
  ): ReturnType<typeof placeInTree> {
    const { self } = this.#host
    const { workingIds: consensusNodes } = committee
    return placeInTree(
      { self, consensusNodes, reachable: new Set(relays) },
      committee.working.indexOf(root),
    )
  }

  #reachable({ workingIds }: Committee): NodeId[] {
    const { network, self } = this.#host
    return workingIds.filter((id) => id !== self && network.isConnected(id))
  }

  /** Announces the proposal to randomly chosen sealers, so that those that the tree missed learn of it. */
  #announce(committee: Committee, announcement: Announcement): void {
    const others = this.#reachable(committee)
    const wanted = Math.ceil((committee.working.length * this.#options.mentionPercent) / 100)
    const payload = encodeAnnouncement(announcement)
    for (let left = Math.min(wanted, others.length); left > 0; left--) {
      const [chosen] = others.splice(randomBelow(this.#host.random, others.length), 1)
      if (chosen !== undefined) this.send(chosen, PbftPacketType.prepareMention, payload)
    }
  }

  /** Requests an announced proposal that the tree has not delivered. */
  #onAnnouncement(
    announcement: Announcement,
    from: NodeId,
    now: () => PbftState | undefined,
  ): void {
    const state = now()
    if (state === undefined || !isUnknown(state, announcement)) return
    const { committee } = state
    const { index } = announcement
    if (
      index === committee.self ||
      index !== leaderOf(committee, announcement.view, state.head.number)
    ) {
      return
    }
    const [parent] = this.#place(committee, index).ancestors
    if (parent === undefined) {
      this.#request(announcement, from)
      return
    }
    if (this.#waiting.size >= WAITING_MAX) return
    const cancel = this.#host.timers.after(this.#options.prepareWaitMs, () => {
      this.#waiting.delete(cancel)
      const later = now()
      if (later !== undefined && isUnknown(later, announcement)) this.#request(announcement, from)
    })
    this.#waiting.add(cancel)
  }

  #request(announcement: Announcement, from: NodeId): void {
    const { hash, view } = announcement
    if (!this.#isFirst(this.#requestedFor, `${from} ${hash} ${view}`)) return
    this.send(from, PbftPacketType.prepareWanted, encodeAnnouncement(announcement))
  }

  #answer({ hash, view }: Announcement, to: NodeId, state: PbftState | undefined): void {
    const body = this.#held.get(hash)
    const proposal = state?.round?.proposal
    if (body?.view !== view || proposal?.hash !== hash || proposal.block === undefined) return
    // A bcos-ts peer gets only hashes: several sealers may be asked at once, and the requester may have the transactions.
    const block = this.#host.isBcosTsPeer(to)
      ? encodeHashedProposal(proposal)
      : encodeWholeProposal(proposal.block, this.#host.suite)
    const data = encodePrepare({ ...body, block })
    const packet = { packetId: PacketId.prepare, ttl: 1, isEmptyBlock: false, data }
    const forward = this.#options.isTtlOptimized ? [] : undefined
    this.send(to, PbftPacketType.wantedPrepare, encodeEnvelope({ ...packet, forward }))
  }

  #isFirst(remembered: LruMap<string, true>, key: string): boolean {
    if (remembered.has(key)) return false
    remembered.set(key, true)
    return true
  }
}

/** A proposal of the current height and view, or a later view, that this node does not have. */
function isUnknown(state: PbftState, { height, view, hash }: Announcement): boolean {
  const { round, future } = state
  if (!isSealer(state.committee) || height !== consensusHeight(state) || view < state.view) {
    return false
  }
  if (round?.proposal.hash === hash && round.view >= view) return false
  return !future.some((one) => one.proposal.hash === hash && one.view >= view)
}
