/**
 * Sends to the other sealers, and forwards messages to sealers that their author cannot reach (protocol/pbft §9).
 * @module
 */
import { LruMap, toHex } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import { P2pModule, protocolIdOf } from '@bcos-ts/protocol/ports'
import type { Committee } from '../committee.ts'
import { encodeEnvelope } from '../pbft/codec.ts'
import { type Envelope, PbftPacketType } from '../pbft/messages.ts'
import type { PbftHost, PbftOptions } from './host.ts'
import type { Passage, Spreading } from './variant.ts'

/** Number of forwarded messages to remember, for all targets together. */
const REMEMBERED_MAX = 16_384
/** Messages further than this from the current height are not forwarded. */
const RELAY_HEIGHTS = 10

export class Outgoing implements Spreading {
  readonly isRelayed = false
  readonly #host: Pick<PbftHost, 'network' | 'groupId' | 'self'>
  readonly #options: PbftOptions
  readonly #passedOn = new LruMap<string, true>(REMEMBERED_MAX)

  constructor(host: Pick<PbftHost, 'network' | 'groupId' | 'self'>, options: PbftOptions) {
    this.#host = host
    this.#options = options
  }

  get protocolId(): number {
    return protocolIdOf(this.#host.groupId, P2pModule.pbft)
  }

  send(to: NodeId, packetType: number, payload: Uint8Array): void {
    this.#host.network.send(to, { protocolId: this.protocolId, packetType, payload })
  }

  /** Sends to one sealer over a direct connection only. */
  sendPacket(
    to: NodeId,
    packetId: number,
    data: Uint8Array,
    packetType: number = PbftPacketType.packet,
  ): void {
    const forward = this.#options.isTtlOptimized ? [] : undefined
    const payload = encodeEnvelope({ packetId, ttl: 1, isEmptyBlock: false, data, forward })
    this.send(to, packetType, payload)
  }

  /** Sends to all working sealers and lists those without a connection, so that others forward the message. */
  broadcast(
    committee: Committee,
    packetType: number,
    packet: Pick<Envelope, 'packetId' | 'data' | 'isEmptyBlock'>,
  ): void {
    const { network, self } = this.#host
    const { ttl, isTtlOptimized } = this.#options
    const others = committee.workingIds.filter((id) => id !== self)
    const reachable = others.filter((id) => network.isConnected(id))
    const forward = isTtlOptimized ? others.filter((id) => !reachable.includes(id)) : undefined
    const payload = encodeEnvelope({ ...packet, ttl, forward })
    network.multicast(reachable, { protocolId: this.protocolId, packetType, payload })
  }

  /** Forwards a valid message of a peer in the mode in which it arrived. */
  passOn(passage: Passage, committee: Committee, height: number): void {
    const { envelope, body, packetType } = passage
    if (Math.abs(body.height - height) > RELAY_HEIGHTS) return
    const { targets, next } =
      envelope.forward === undefined
        ? this.#flood(passage, committee)
        : this.#relay(envelope, committee)
    // The message's second signature identifies it, because no two messages of a sealer have the same one.
    const identity = `${envelope.packetId} ${toHex(body.signature2.subarray(0, 32))}`
    const fresh = targets.filter((to) => this.#remember(`${to} ${identity}`))
    if (fresh.length === 0) return
    const payload = encodeEnvelope(next)
    this.#host.network.multicast(fresh, { protocolId: this.protocolId, packetType, payload })
  }

  /** Does nothing, because plain PBFT has no further types of messages. */
  hear(): void {}

  stop(): void {}

  /**
   * Time-to-live mode: sends to all sealers except those that have the message. A ttl of 0 would underflow, so it
   * counts as 1.
   */
  #flood(passage: Passage, committee: Committee): { targets: NodeId[]; next: Envelope } {
    const { envelope, from, owner } = passage
    const targets = committee.workingIds.filter((id) => id !== from && id !== owner)
    const ttl = Math.max(envelope.ttl, 1) - 1
    const next = { ...envelope, ttl }
    return { targets: ttl === 0 ? [] : this.#reachable(targets), next }
  }

  /** Optimised mode: sends to the listed sealers that are connected, and passes on the rest of the list. */
  #relay(envelope: Envelope, committee: Committee): { targets: NodeId[]; next: Envelope } {
    const named = committee.workingIds.filter((id) => envelope.forward?.includes(id))
    const targets = this.#reachable(named)
    const forward = named.filter((id) => id !== this.#host.self && !targets.includes(id))
    return { targets, next: { ...envelope, ttl: 1, forward } }
  }

  #reachable(ids: readonly NodeId[]): NodeId[] {
    const { network, self } = this.#host
    return ids.filter((id) => id !== self && network.isConnected(id))
  }

  #remember(key: string): boolean {
    if (this.#passedOn.has(key)) return false
    this.#passedOn.set(key, true)
    return true
  }
}
