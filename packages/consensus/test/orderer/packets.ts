/**
 * Reads the messages of an orderer with PBFT, for tests that delay or lose some of them.
 * @module
 */
import type { MessageKind } from '@bcos-ts/testing/simulator'
import { OrdererMessage, typeOf } from '../../src/ordering/messages.ts'
import { decodeBody, decodeEnvelope, decodePrepare } from '../../src/pbft/codec.ts'
import { PacketId, PbftPacketType, type SignedBody } from '../../src/pbft/messages.ts'

/** The type of a message and the tag of its log. */
const HEAD_BYTES = 9
const KINDS = ['proposal', 'sign', 'commit', 'viewChange'] as const
const VALUE_TYPES: ReadonlySet<number> = new Set([
  OrdererMessage.value,
  OrdererMessage.valueOffer,
  PbftPacketType.handOver,
])

export interface Packet extends Pick<SignedBody, 'height' | 'view' | 'index'> {
  readonly kind: (typeof KINDS)[number]
}

/** The proposal, vote or view change in a message, if there is one. */
export function packetIn(message: Uint8Array): Packet | undefined {
  if (typeOf(message) > PbftPacketType.prepareWithHashes) return undefined
  const { packetId, data } = decodeEnvelope(message.subarray(HEAD_BYTES))
  const kind = KINDS[packetId]
  return kind && { ...(packetId === PacketId.prepare ? decodePrepare : decodeBody)(data), kind }
}

export function kindOf(message: Uint8Array): MessageKind | undefined {
  const type = typeOf(message)
  if (VALUE_TYPES.has(type)) return 'value'
  const kind = packetIn(message)?.kind
  return kind === 'viewChange' ? undefined : kind
}
