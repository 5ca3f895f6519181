import { concatBytes, Emitter, messageOf } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import type { P2pMessage } from '@bcos-ts/protocol/ports'
import type { Context } from './context.ts'
import type { MemberName, OrdererInit } from './init.ts'

/** Types of messages beside those of the engine. A request for the next batch is also the heartbeat. */
export const OrdererMessage = {
  value: 0x10,
  request: 0x11,
  batch: 0x12,
  change: 0x13,
  snapshotVote: 0x14,
  snapshotOffer: 0x15,
  partRequest: 0x16,
  part: 0x17,
} as const

/**
 * A member that uses bundles sets this bit in the type of every message. Release 0.3.0 would deliver a bundle as one
 * value, and it ignores such types.
 */
export const USES_BUNDLES = 0x80

export const HEARTBEAT_MS = 500
/** A member that is silent for so many heartbeats counts as disconnected. */
export const SILENT_BEATS_MAX = 4

type Handler = (message: P2pMessage, from: NodeId) => void

interface LinkChange {
  readonly nodeId: NodeId
  readonly isConnected: boolean
}

/** The network of the engine, made of the user's `send`. The first byte of a message is its type. */
export class Links {
  /** Set when this member, its log or another member needs bundles. It is never cleared. */
  usesBundles: boolean
  readonly #init: OrdererInit<MemberName>
  readonly #context: Context
  /** Heartbeats of this member since the last message of each connected one. */
  readonly #silence = new Map<NodeId, number>()
  readonly #changes = new Emitter<LinkChange>()
  #handler: Handler | undefined
  #hasSendFailed = false

  constructor(init: OrdererInit<MemberName>, context: Context) {
    this.#init = init
    this.#context = context
    this.usesBundles = init.snapshots !== undefined || init.protocol === 'raft'
  }

  /** Sends to those of these members that are not this one. */
  post(to: Iterable<NodeId>, type: number, payload: Uint8Array): void {
    const { keyring, self } = this.#context
    const message = this.#messageOf(type, payload)
    for (const id of to) {
      const member = id === self ? undefined : keyring.get(id)
      if (member === undefined) continue
      this.#send(typeof this.#init.self === 'number' ? member.position : member.key, message)
    }
  }

  /** Answers a sender, whose key this member need not know. */
  reply(to: MemberName, type: number, payload: Uint8Array): void {
    this.#send(to, this.#messageOf(type, payload))
  }

  noteMessage(nodeId: NodeId, type: number): void {
    if (type >= USES_BUNDLES) this.usesBundles = true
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
  dispatch(packetType: number, payload: Uint8Array, from: NodeId): void {
    if (!this.#context.protocol.admits(packetType, payload)) return
    this.#handler?.({ protocolId: 0, packetType, payload }, from)
  }

  connected(): NodeId[] {
    return [...this.#silence.keys()]
  }

  isConnected(nodeId: NodeId): boolean {
    return this.#silence.has(nodeId)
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

  /** An exception counts as a lost message. Otherwise a member that the transport refuses would stop the group for good. */
  #send(to: MemberName, message: Uint8Array): void {
    try {
      this.#init.send(to, message)
    } catch (error) {
      if (!this.#hasSendFailed)
        this.#context.warn(`send has thrown, so a member gets no messages: ${messageOf(error)}`)
      this.#hasSendFailed = true
    }
  }

  #messageOf(type: number, payload: Uint8Array): Uint8Array {
    return concatBytes(Uint8Array.of(this.usesBundles ? type | USES_BUNDLES : type), payload)
  }
}
