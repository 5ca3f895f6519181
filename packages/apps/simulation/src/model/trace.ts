import { isBcosError } from '@bcos-ts/common'
import {
  decodeBody,
  decodeEnvelope,
  decodeLockProof,
  decodePrepare,
  decodeRaftMessage,
  type Envelope,
  PacketId,
  PbftPacketType,
  type VoteKind,
} from '@bcos-ts/consensus/internal'
import { decodeSyncPacket } from '@bcos-ts/ledger/internal'
import { P2pModule } from '@bcos-ts/protocol/ports'
import type { MessageKind } from '@bcos-ts/testing/simulator'
import type { FrameMessage, ModelMessage } from './message.ts'

const NAMES = new Map<number, string>([
  [PacketId.prepare, 'prepare'],
  [PacketId.sign, 'sign'],
  [PacketId.commit, 'commit'],
  [PacketId.viewChange, 'view-change'],
])

/** Readable description of a message. */
export function describeMessage(message: ModelMessage, isRaft = false): string {
  if (message.kind === 'status') return `status h${message.height}`
  if (message.kind === 'request') return `request blocks from ${message.first}`
  if (message.kind === 'blocks') return `${message.blocks.length} blocks`
  const { packetType, payload } = message
  const isRaftFrame = (message.protocolId & 0xffff) === P2pModule.raft
  if (!isConsensusFrame(message) && !isRaftFrame) return describeSync(payload)
  if (packetType === PbftPacketType.requestTransactions) return 'request transactions'
  if (packetType === PbftPacketType.transactions) return 'transactions'
  if (packetType === PbftPacketType.handOver) return 'waiting transactions'
  try {
    return isRaft || isRaftFrame ? describeRaft(payload) : describePacket(payload)
  } catch (error) {
    if (!isBcosError(error)) throw error
    return `garbage of ${payload.length} bytes`
  }
}

function describeSync(payload: Uint8Array): string {
  try {
    const packet = decodeSyncPacket(payload)
    switch (packet.type) {
      case 'status':
        return `sync status h${packet.status.number}`
      case 'blocksRequest':
        return `sync request of ${packet.count} blocks from ${packet.from}`
      case 'blocks':
        return `sync ${packet.blocks.length} blocks`
      default:
        return `sync ${packet.type}`
    }
  } catch (error) {
    if (!isBcosError(error)) throw error
    return `sync garbage of ${payload.length} bytes`
  }
}

/** The first byte of a packet of blocks. */
const BLOCKS_TYPE = 3

/** Whether a frame has blocks that its receiver downloads. */
export function hasBlocks({ protocolId, payload }: FrameMessage): boolean {
  return (protocolId & 0xffff) === P2pModule.sync && payload[0] === BLOCKS_TYPE
}

/** The first bytes of the packets that bring transactions, and that offer them. */
const TRANSACTION_TYPES: ReadonlySet<number | undefined> = new Set([2, 5])

/** What a message of a PBFT group carries. */
export function kindOf(message: ModelMessage): MessageKind | undefined {
  if (message.kind !== 'p2p') return undefined
  if ((message.protocolId & 0xffff) === P2pModule.sync)
    return TRANSACTION_TYPES.has(message.payload[0]) ? 'value' : undefined
  if (isConsensusFrame(message) && message.packetType === PbftPacketType.handOver) return 'value'
  if (isConsensusFrame(message) && message.packetType >= PbftPacketType.prepareMention)
    return 'proposal'
  return envelopeOf(message)?.packetId === PacketId.prepare ? 'proposal' : voteKindOf(message)
}

/** Whether a frame belongs to consensus, of any group. */
export function isConsensusFrame({ protocolId }: FrameMessage): boolean {
  return (protocolId & 0xffff) === P2pModule.pbft
}

/** The packets of Raft from type 4 on, which cast no vote. */
const SIDE_PACKETS = { first: 4, names: ['question', 'report', 'resignation', 'preview', 'result'] }

/** The name of a packet of Raft that casts no vote; `undefined` for every other one. Its first byte is its type. */
export const sidePacketOf = ([type = 0]: Uint8Array): string | undefined =>
  SIDE_PACKETS.names[type - SIDE_PACKETS.first]

function describeRaft(payload: Uint8Array): string {
  const name = sidePacketOf(payload)
  if (name !== undefined) return `${name} of ${payload.length} bytes`
  const message = decodeRaftMessage(payload)
  const { type, term, height } = message
  switch (message.type) {
    case 'voteRequest':
      return `${type} t${term} h${height} accepted t${message.acceptedTerm}${message.isTrial ? ', trial' : ''}`
    case 'voteResponse':
      return `${type} t${term} h${height} flag ${message.flag}`
    case 'heartbeat':
      return `${type} t${term} h${height} ${message.block.length} bytes`
    case 'heartbeatResponse':
      return `${type} t${term} h${height} ${message.acceptedHash.slice(0, 8)}`
  }
}

function describePacket(payload: Uint8Array): string {
  const envelope = decodeEnvelope(payload)
  if (isLockProof(envelope)) {
    const { height, view, executedHash } = decodeLockProof(envelope.data)
    const form = envelope.packetId === PacketId.lockProofByHashes ? ' by hashes' : ''
    return `lock proof${form} h${height} v${view} ${executedHash.slice(0, 8)}`
  }
  const decode = envelope.packetId === PacketId.prepare ? decodePrepare : decodeBody
  const { height, view, index, hash } = decode(envelope.data)
  const name = NAMES.get(envelope.packetId) ?? `packet ${envelope.packetId}`
  const empty = envelope.isEmptyBlock ? ', empty' : ''
  return `${name} h${height} v${view} of ${index} ${hash.slice(0, 8)}${empty}`
}

export function isLockProof({ packetId }: Pick<Envelope, 'packetId'>): boolean {
  return packetId === PacketId.lockProof || packetId === PacketId.lockProofByHashes
}

/** The envelope in a message, if there is one. */
export function envelopeOf(message: ModelMessage): Envelope | undefined {
  if (message.kind !== 'p2p' || !isConsensusFrame(message)) return undefined
  if (message.packetType > PbftPacketType.prepareWithHashes) {
    return undefined
  }
  try {
    return decodeEnvelope(message.payload)
  } catch (error) {
    if (!isBcosError(error)) throw error
    return undefined
  }
}

/** Raft: a hash of the accepted block corresponds to a sign vote in PBFT. */
export function blockKindOf(message: ModelMessage): VoteKind | undefined {
  if (message.kind !== 'p2p' || sidePacketOf(message.payload) !== undefined) return undefined
  const read = decodeRaftMessage(message.payload)
  return read.type === 'heartbeat' && read.block.length > 0 ? 'sign' : undefined
}

/** The round of a PBFT vote; `undefined` for every other message. */
export function voteKindOf(message: ModelMessage): VoteKind | undefined {
  const packetId = envelopeOf(message)?.packetId
  if (packetId === PacketId.sign) return 'sign'
  return packetId === PacketId.commit ? 'commit' : undefined
}
