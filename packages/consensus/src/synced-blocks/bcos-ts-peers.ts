import { isBcosError } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import type { P2pMessage } from '@bcos-ts/protocol/ports'
import { bindingOf } from '../pbft/binding.ts'
import { decodeBody, decodeEnvelope } from '../pbft/codec.ts'
import { PacketId, PbftPacketType } from '../pbft/messages.ts'

/**
 * Detects nodes of this implementation by the bindings in their messages. They can receive packets that 2.x does not have.
 * The bindings are not verified: a node that pretends only receives packets that it cannot use.
 */
export class BcosTsPeers {
  readonly #ids = new Set<NodeId>()

  has(nodeId: NodeId): boolean {
    return this.#ids.has(nodeId)
  }

  /** Notes whether a message shows that its sender runs bcos-ts. `index` is the index of the sender. Forwarded messages do not count. */
  note({ packetType, payload }: P2pMessage, from: NodeId, index: number): void {
    if (this.#ids.has(from) || packetType !== PbftPacketType.packet) return
    try {
      const { packetId, data } = decodeEnvelope(payload)
      if (!VOTES.has(packetId)) return
      const body = decodeBody(data)
      if (body.index === index && bindingOf(body.timestamp) !== undefined) this.#ids.add(from)
    } catch (error) {
      if (!isBcosError(error)) throw error
    }
  }
}

const VOTES: ReadonlySet<number> = new Set([PacketId.sign, PacketId.commit, PacketId.viewChange])
