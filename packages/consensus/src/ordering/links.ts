import { concatBytes, Emitter } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import type { P2pMessage } from '@bcos-ts/protocol/ports'
import { bindingOf } from '../pbft/binding.ts'
import { decodeBody, decodeEnvelope } from '../pbft/codec.ts'
import { PacketId, PbftPacketType } from '../pbft/messages.ts'
import type { OrdererInit } from './init.ts'
import { idOf, memberOf } from './suite.ts'

/** A member that is silent for so many heartbeats counts as disconnected. */
const SILENT_BEATS_MAX = 4

type Handler = (message: P2pMessage, from: NodeId) => void

interface LinkChange {
  readonly nodeId: NodeId
  readonly isConnected: boolean
}

/** The network of the engine, made of the user's `send`. The first byte of a message is its type. */
export class Links {
  readonly #init: OrdererInit
  /** Heartbeats of this member since the last message of each connected one. */
  readonly #silence = new Map<NodeId, number>()
  readonly #changes = new Emitter<LinkChange>()
  #handler: Handler | undefined

  constructor(init: OrdererInit) {
    this.#init = init
  }

  /** Sends to one member, or to all others. */
  post(to: number | 'all', type: number, payload: Uint8Array): void {
    const { members, self } = this.#init
    const message = concatBytes(Uint8Array.of(type), payload)
    const targets = to === 'all' ? [...members.keys()] : [to]
    for (const member of targets) if (member !== self) this.#init.send(member, message)
  }

  noteMessage(from: number): void {
    const nodeId = idOf(from)
    const isNew = !this.#silence.has(nodeId)
    this.#silence.set(nodeId, 0)
    if (isNew) this.#changes.emit({ nodeId, isConnected: true })
  }

  noteHeartbeat(): void {
    for (const [nodeId, beats] of this.#silence) {
      this.#silence.set(nodeId, beats + 1)
      if (beats < SILENT_BEATS_MAX) continue
      this.#silence.delete(nodeId)
      this.#changes.emit({ nodeId, isConnected: false })
    }
  }

  /** Passes a packet to the engine. Throws a typed error for malformed bytes. */
  dispatch(packetType: number, payload: Uint8Array, from: number): void {
    if (isUnboundVote(packetType, payload)) return
    this.#handler?.({ protocolId: 0, packetType, payload }, idOf(from))
  }

  isConnected(nodeId: NodeId): boolean {
    return this.#silence.has(nodeId)
  }

  send(to: NodeId, { packetType, payload }: P2pMessage): void {
    this.post(memberOf(to), packetType, payload)
  }

  multicast(to: readonly NodeId[], message: P2pMessage): void {
    for (const nodeId of to) this.send(nodeId, message)
  }

  register(_: number, handler: Handler): () => void {
    this.#handler = handler
    return () => (this.#handler = undefined)
  }

  onConnection(listener: (change: LinkChange) => void): () => void {
    return this.#changes.on(listener)
  }
}

/** The engine counts such votes for C++ nodes. Here one would leave a batch without the proof that late members need. */
function isUnboundVote(packetType: number, payload: Uint8Array): boolean {
  if (packetType > PbftPacketType.prepareWithHashes) return false
  const { packetId, data } = decodeEnvelope(payload)
  const isVote = packetId === PacketId.sign || packetId === PacketId.commit
  return isVote && bindingOf(decodeBody(data).timestamp) === undefined
}
