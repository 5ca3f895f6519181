/**
 * The messages of tunnels (protocol/p2p §19).
 * @module
 */
import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import type { NodeId } from '@bcos-ts/protocol'
import { InvalidFrameError } from '../errors.ts'
import { encodeFrame, type P2pFrame } from '../frame.ts'

export const TUNNEL_PROTOCOL = 65
export const PacketType = { neighbours: 1, toRelay: 2, fromRelay: 3, ping: 4 } as const
export const Kind = { open: 1, data: 2, receipt: 3, close: 4 } as const

export const PIECE_BYTES = 65_536
/** The window of a tunnel: the maximum cost, in bytes, of the pieces that a sender may have in transit. */
export const WINDOW_BYTES = 524_288
const OVERHEAD_BYTES = 256
const NEIGHBOURS_MAX = 256
const ID_BYTES = 64

export interface Segment {
  /** The node at the other end of the tunnel: the receiver on the way to the relay, and the sender on the way from the relay. */
  readonly peer: NodeId
  /** The number of the tunnel, which distinguishes it from an earlier tunnel between the same nodes. */
  readonly number: number
  readonly kind: number
  readonly data: Uint8Array
}

/** What a piece counts against the window of a tunnel: its length plus an overhead, because small pieces need memory too. */
export const costOf = (data: Uint8Array): number => data.length + OVERHEAD_BYTES

export function encodeSegment(
  packetType: number,
  { peer, number, kind, data }: Segment,
): Uint8Array {
  return encode(packetType, number, concatBytes(fromHex(peer), Uint8Array.of(kind), data))
}

/** Decodes the segment of a tunnel from a frame. Throws `NETWORK_INVALID_FRAME`. */
export function decodeSegment({ seq, payload }: P2pFrame): Segment {
  const [kind, data] = [payload[ID_BYTES], payload.subarray(ID_BYTES + 1)]
  if (kind === undefined || data.length > PIECE_BYTES) {
    throw new InvalidFrameError(`a segment of ${payload.length} bytes in a tunnel`)
  }
  return { peer: toHex(payload.subarray(0, ID_BYTES)), number: seq, kind, data }
}

export function encodeNeighbours(nodeIds: readonly NodeId[]): Uint8Array {
  return encode(PacketType.neighbours, 0, fromHex(nodeIds.slice(0, NEIGHBOURS_MAX).join('')))
}

/** Decodes the ids of the nodes that a neighbour says it reaches. Throws `NETWORK_INVALID_FRAME`. */
export function decodeNeighbours({ payload }: P2pFrame): ReadonlySet<NodeId> {
  const length = payload.length / ID_BYTES
  if (!Number.isInteger(length) || length > NEIGHBOURS_MAX) {
    throw new InvalidFrameError(`a list of neighbours of ${payload.length} bytes`)
  }
  return new Set(
    Array.from({ length }, (_, i) => toHex(payload.subarray(i * ID_BYTES, (i + 1) * ID_BYTES))),
  )
}

/** Encodes a frame of the tunnel protocol without compression, because keys and encrypted data do not shrink. */
function encode(packetType: number, seq: number, payload: Uint8Array): Uint8Array {
  return encodeFrame(
    { protocolId: TUNNEL_PROTOCOL, packetType, seq, payload },
    { isCompressing: false },
  )
}
