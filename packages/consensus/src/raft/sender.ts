import type { NodeId } from '@bcos-ts/protocol'
import { P2pModule, protocolIdOf } from '@bcos-ts/protocol/ports'
import { encodeForPeers } from './codec.ts'
import { heartbeatsOf } from './heartbeats.ts'
import type { RaftHost } from './host.ts'
import { Keepalive } from './keepalive.ts'
import type { RaftMessage } from './messages.ts'
import type { RaftEffect, RaftState } from './state.ts'

export const PACKET_TYPE = 0

type Sending = Exclude<RaftEffect, { readonly type: 'persist' | 'commit' }>

/** The sealers without this node. */
export function othersOf({ committee: { sealers, self } }: RaftState): NodeId[] {
  return sealers.filter((_, index) => index !== self)
}

/** Sends the messages of a Raft node to the sealers that are connected. */
export class RaftSender {
  readonly protocolId: number
  readonly keepalive: Keepalive
  readonly #host: RaftHost
  readonly #sequences: () => Uint8Array

  /** `sequences` gives the known sequence numbers of votes, which every message of the protocol carries. */
  constructor(host: RaftHost, sequences: () => Uint8Array) {
    this.protocolId = protocolIdOf(host.groupId, P2pModule.raft)
    this.keepalive = new Keepalive(host.timers, (to, message) => this.send(to, message))
    this.#host = host
    this.#sequences = sequences
  }

  /** Sends the message of an effect, and keeps it as the sign of life if it is one. */
  carryOut(effect: Sending, state: RaftState): void {
    if (effect.type === 'sendHeartbeat') {
      const { whole, small } = heartbeatsOf(effect, state, this.#host.suite)
      if (whole !== undefined) this.send(whole.to, whole.message)
      this.keepalive.note(othersOf(state), small.message)
      return this.send(small.to, small.message)
    }
    const { message } = effect
    const { sealers } = state.committee
    const to = effect.type === 'answer' ? sealers.slice(effect.to, effect.to + 1) : othersOf(state)
    const isRequest = message.type === 'voteRequest' && !message.isTrial
    if (isRequest || message.type === 'heartbeatResponse') this.keepalive.note(to, message)
    this.send(to, message)
  }

  send(to: readonly NodeId[], message: RaftMessage): void {
    const readsPreviews = this.#host.pool.suspects !== undefined
    const whole = message.type === 'heartbeatResponse' ? { ...message, readsPreviews } : message
    this.post(to, () => encodeForPeers({ ...whole, sequences: this.#sequences() }))
  }

  /** Sends a payload, which is encoded only if a receiver is connected. */
  post(to: readonly NodeId[], encode: () => Uint8Array): void {
    const { network } = this.#host
    const connected = to.filter((id) => network.isConnected(id))
    if (connected.length === 0) return
    const { protocolId } = this
    network.multicast(connected, { protocolId, packetType: PACKET_TYPE, payload: encode() })
  }
}
