/**
 * Encodes and decodes the packets of synchronisation, which is P2P module 9
 * (protocol/synchronisation §2). A packet is one byte with its type plus one, followed by one RLP
 * list. 2.x has six types. Types from 0x40 on exist only between bcos-ts nodes and are never sent
 * to C++ nodes.
 * @module
 */
import { concatBytes, fromHex, isBcosError, messageOf, toHex } from '@bcos-ts/common/internal'
import {
  countTransactionList,
  decodeSequence,
  DEFAULT_RULES,
  encodeBytes,
  encodeHexList,
  encodeInteger,
  encodeList,
  type HashText,
  type RlpList,
  RlpWriter,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type { Hazard } from '@bcos-ts/protocol/internal/ports'
import { decodeListedRow, encodeListedRow, type ListedRow } from './difference/row-list.ts'
import { InvalidSyncPacketError } from './errors.ts'

/** Maximum number of blocks per packet. Peers request at most a few dozen at a time. */
const PACKET_BLOCKS_MAX = 1024
/** Maximum number of hashes per packet. A round of gossip has at most 1000. */
const PACKET_HASHES_MAX = 10_000

/** First packet type that only bcos-ts has. The gap below leaves room for packet types of later 2.x releases. */
const ROWS_REQUEST = 0x40
const ROWS = 0x41
const SIGNED_TRANSACTIONS = 0x42
const PROOF_REQUEST = 0x43
const PROOF = 0x44
const SNAPSHOTS_REQUEST = 0x45
const SNAPSHOTS = 0x46
const PIECE_REQUEST = 0x47
const PIECE = 0x48
const TOO_MUCH_WORK = 0x49
/**
 * The kinds of unsafe behaviour (hazards) that a `tooMuchWork` packet can report, by their number
 * in the packet. That number follows the version field, and a packet without it says
 * that the transaction is too expensive.
 */
const HAZARDS: readonly Hazard[] = [
  'undoneWrites',
  'indirectAdministration',
  'endsCppNodes',
  'differentResults',
  'exception',
  'timeout',
  'foreignRow',
]
/** Format version of the packet types that only bcos-ts has. */
const VERSION = 1
/**
 * Format version of snapshot offers. Snapshots of version 2 contain headers instead of whole
 * blocks.
 */
const SNAPSHOTS_VERSION = 2
/** Maximum number of snapshots that a node offers. */
const PACKET_SNAPSHOTS_MAX = 16
/** Maximum number of rows per packet. */
const PACKET_ROWS_MAX = 65_536

const TYPE_BYTE_MAX = 0x7f
const WORD = 2 ** 32
const WIDE_BYTES = 8
/**
 * Length of an uncompressed public key without its prefix: X
 *
 * Y.
 */
const PUBLIC_KEY_BYTES = 64
/** Maximum number of fields in a packet that is not a list of blocks. */
const FIELDS_MAX = 16

/** Status of a node's chain. */
export interface NodeStatus {
  readonly number: number
  readonly genesisHash: HashText
  readonly latestHash: HashText
  /** Clock of the node, ms since the Unix epoch; 0 on chains without it. */
  readonly timeMs: number
}

/** Identifies a snapshot, which is the state of a group after a block. Equal states have equal digests on all nodes. */
export interface SnapshotPoint {
  readonly height: number
  /** Hash of the block. */
  readonly hash: HashText
  /** SHA-256 of the list of pieces. */
  readonly digest: HashText
}

/** A decoded message of block synchronisation or transaction gossip. */
export type SyncPacket =
  | { readonly type: 'status'; readonly status: NodeStatus }
  | {
      readonly type: 'transactions'
      /** The list of transactions, encoded as in protocol/blocks §3. */
      readonly list: Uint8Array
      /**
       * The index of the consensus node at which the packet entered the distribution tree
       * (protocol/synchronisation §8). Absent if the packet does not travel along a tree.
       */
      readonly startIndex: number | undefined
    }
  /** Transactions with the public keys of their signers: 64 bytes per transaction, zeros for an unknown key. */
  | {
      readonly type: 'signedTransactions'
      readonly list: Uint8Array
      readonly signers: Uint8Array
      readonly startIndex: number | undefined
    }
  /** Complete encoded blocks. */
  | { readonly type: 'blocks'; readonly blocks: readonly Uint8Array[] }
  | { readonly type: 'blocksRequest'; readonly from: number; readonly count: number }
  | {
      readonly type: 'transactionsStatus'
      readonly blockNumber: number
      readonly hashes: readonly HashText[]
    }
  | { readonly type: 'transactionsRequest'; readonly hashes: readonly HashText[] }
  /** Requests the list of rows that a block wrote, from position `start` on. */
  | {
      readonly type: 'rowsRequest'
      readonly number: number
      readonly hash: HashText
      readonly start: number
    }
  /** Part of the rows that a block wrote. `total` is the number of all rows, or 0 when they are no longer available. */
  | {
      readonly type: 'rows'
      readonly number: number
      readonly hash: HashText
      readonly start: number
      readonly total: number
      readonly rows: readonly ListedRow[]
    }
  /** Requests a proof that the block was committed. */
  | { readonly type: 'proofRequest'; readonly hash: HashText }
  /** A proof that the block was committed. The consensus engine verifies it. */
  | { readonly type: 'proof'; readonly hash: HashText; readonly proof: Uint8Array }
  /** The sending node has dropped this transaction, because it is too expensive to execute. */
  | { readonly type: 'tooMuchWork'; readonly hash: HashText }
  /** The sending node has dropped this transaction as unsafe, or has given up on it for a defect. `hazard` gives the reason. */
  | { readonly type: 'tooMuchWork'; readonly hash: HashText; readonly hazard: Hazard }
  /** Asks which snapshots the node has. */
  | { readonly type: 'snapshotsRequest' }
  | { readonly type: 'snapshots'; readonly points: readonly SnapshotPoint[] }
  /** Requests a piece of a snapshot, or its list of pieces, by the SHA-256 of its content. */
  | { readonly type: 'pieceRequest'; readonly hash: HashText }
  /** A piece of a snapshot, compressed. Empty if the sender no longer has it. */
  | { readonly type: 'piece'; readonly hash: HashText; readonly bytes: Uint8Array }

/** Packet types that are ignored from nodes outside of the group. */
export type MembersPacket = Exclude<
  SyncPacket,
  {
    readonly type: 'status' | 'blocks' | 'blocksRequest' | 'rows' | 'proofRequest' | 'proof'
  }
>

/** Encodes a packet. The hashes in a `transactionsStatus` packet are sorted, as C++ nodes do. */
export function encodeSyncPacket(
  packet: SyncPacket,
  rules: VersionRules = DEFAULT_RULES,
): Uint8Array {
  switch (packet.type) {
    case 'status':
      return envelope(1, encodeStatus(packet.status, rules))
    case 'transactions':
      return encodeTransactions(2, [packet.list], packet.startIndex)
    case 'signedTransactions':
      return encodeTransactions(
        SIGNED_TRANSACTIONS,
        [packet.list, packet.signers],
        packet.startIndex,
      )
    case 'blocks':
      return envelope(3, packet.blocks.map(encodeBytes))
    case 'blocksRequest':
      return envelope(4, [encodeWord(packet.from), encodeWord(packet.count)])
    case 'transactionsStatus': {
      const hashes = encodeHexList(packet.hashes.toSorted())
      return envelope(5, [encodeWord(packet.blockNumber), hashes])
    }
    case 'transactionsRequest':
      return envelope(6, [encodeHexList(packet.hashes)])
    case 'rowsRequest':
      return envelope(ROWS_REQUEST, encodePlace(packet))
    case 'rows': {
      const rows = encodeList(packet.rows.map(encodeListedRow))
      return envelope(ROWS, [...encodePlace(packet), encodeInteger(packet.total), rows])
    }
    case 'proofRequest':
      return envelope(PROOF_REQUEST, [encodeBytes(fromHex(packet.hash))])
    case 'proof':
      return envelope(PROOF, [encodeBytes(fromHex(packet.hash)), encodeBytes(packet.proof)])
    case 'tooMuchWork': {
      const more = 'hazard' in packet ? [1, HAZARDS.indexOf(packet.hazard)] : []
      const numbers = more.map((number) => encodeInteger(number))
      return envelope(TOO_MUCH_WORK, [encodeBytes(fromHex(packet.hash)), ...numbers])
    }
    default:
      return encodeSnapshotPacket(packet)
  }
}

type SnapshotPacket = Extract<
  SyncPacket,
  { readonly type: 'snapshotsRequest' | 'snapshots' | 'pieceRequest' | 'piece' }
>

function encodeSnapshotPacket(packet: SnapshotPacket): Uint8Array {
  switch (packet.type) {
    case 'snapshotsRequest':
      return envelope(SNAPSHOTS_REQUEST, [])
    case 'snapshots':
      return envelope(SNAPSHOTS, [
        encodeList(packet.points.map(encodeSnapshot)),
        encodeInteger(SNAPSHOTS_VERSION),
      ])
    case 'pieceRequest':
      return envelope(PIECE_REQUEST, [encodeBytes(fromHex(packet.hash))])
    case 'piece':
      return envelope(PIECE, [encodeBytes(fromHex(packet.hash)), encodeBytes(packet.bytes)])
  }
}

/** Decodes a packet. Byte strings are views of `payload`. Throws {@link InvalidSyncPacketError}. */
export function decodeSyncPacket(
  payload: Uint8Array,
  rules: VersionRules = DEFAULT_RULES,
): SyncPacket {
  const type = payload[0] ?? 0
  const reader = READERS[type]
  if (type > TYPE_BYTE_MAX || reader === undefined) {
    throw new InvalidSyncPacketError('unknown', `type byte ${type} in ${payload.length} bytes`)
  }
  try {
    const list = decodeSequence(payload.subarray(1), 1).list(0, reader.itemsMax)
    assertVersion(list, reader)
    return reader.read(list, rules)
  } catch (error) {
    if (!isBcosError(error)) throw error
    throw new InvalidSyncPacketError(reader.packet, messageOf(error), error)
  }
}

function assertVersion(list: RlpList, reader: PacketReader): void {
  const { packet, versionAt = list.length, versionMax = VERSION } = reader
  const version = versionOf(list, versionAt)
  if (version <= versionMax) return
  const reason = `version ${version} of a newer release: upgrade this node`
  throw new InvalidSyncPacketError(packet, reason)
}

const versionOf = (list: RlpList, at: number): number =>
  at < list.length ? list.number(at) : VERSION

interface PacketReader {
  readonly packet: SyncPacket['type']
  readonly itemsMax: number
  /** Index of the version field in a packet that only bcos-ts has. Version 1 omits the field. An unknown version is refused. */
  readonly versionAt?: number
  /** The newest version that this release reads. @default 1 */
  readonly versionMax?: number
  readonly read: (list: RlpList, rules: VersionRules) => SyncPacket
}

/** Decoders by the first byte of the packet. */
const READERS: Readonly<Record<number, PacketReader>> = {
  1: { packet: 'status', itemsMax: 4, read: readStatus },
  2: { packet: 'transactions', itemsMax: FIELDS_MAX, read: readTransactions },
  3: { packet: 'blocks', itemsMax: PACKET_BLOCKS_MAX, read: readBlocks },
  4: { packet: 'blocksRequest', itemsMax: 2, read: readBlocksRequest },
  5: { packet: 'transactionsStatus', itemsMax: FIELDS_MAX, read: readTransactionsStatus },
  6: { packet: 'transactionsRequest', itemsMax: FIELDS_MAX, read: readTransactionsRequest },
  [ROWS_REQUEST]: {
    packet: 'rowsRequest',
    itemsMax: FIELDS_MAX,
    versionAt: 3,
    read: readRowsRequest,
  },
  [ROWS]: { packet: 'rows', itemsMax: FIELDS_MAX, versionAt: 5, read: readRows },
  [SIGNED_TRANSACTIONS]: {
    packet: 'signedTransactions',
    itemsMax: FIELDS_MAX,
    versionAt: 3,
    read: readSignedTransactions,
  },
  [PROOF_REQUEST]: {
    packet: 'proofRequest',
    itemsMax: FIELDS_MAX,
    versionAt: 1,
    read: readProofRequest,
  },
  [PROOF]: { packet: 'proof', itemsMax: FIELDS_MAX, versionAt: 2, read: readProof },
  [TOO_MUCH_WORK]: {
    packet: 'tooMuchWork',
    itemsMax: FIELDS_MAX,
    versionAt: 1,
    read(list) {
      const hazard = list.length > 2 ? HAZARDS[list.number(2)] : undefined
      return { type: 'tooMuchWork', hash: toHex(list.fixed(0, 32)), ...(hazard && { hazard }) }
    },
  },
  [SNAPSHOTS_REQUEST]: {
    packet: 'snapshotsRequest',
    itemsMax: FIELDS_MAX,
    versionAt: 0,
    read: () => ({ type: 'snapshotsRequest' }),
  },
  [SNAPSHOTS]: {
    packet: 'snapshots',
    itemsMax: FIELDS_MAX,
    versionAt: 1,
    versionMax: SNAPSHOTS_VERSION,
    read: readSnapshots,
  },
  [PIECE_REQUEST]: {
    packet: 'pieceRequest',
    itemsMax: FIELDS_MAX,
    versionAt: 1,
    read: (list) => ({ type: 'pieceRequest', hash: toHex(list.fixed(0, 32)) }),
  },
  [PIECE]: {
    packet: 'piece',
    itemsMax: FIELDS_MAX,
    versionAt: 2,
    read: (list) => ({ type: 'piece', hash: toHex(list.fixed(0, 32)), bytes: list.bytes(1) }),
  },
}

function readStatus(list: RlpList, { statusHasTime }: VersionRules): SyncPacket {
  const status = {
    number: wideNumber(list, 0),
    genesisHash: toHex(list.fixed(1, 32)),
    latestHash: toHex(list.fixed(2, 32)),
    timeMs: statusHasTime ? wideNumber(list, 3) : 0,
  }
  return { type: 'status', status }
}

function readTransactions(list: RlpList): SyncPacket {
  return { type: 'transactions', list: list.bytes(0), startIndex: readStart(list, 1) }
}

function readSignedTransactions(items: RlpList): SyncPacket {
  const list = items.bytes(0)
  const signers = items.fixed(1, PUBLIC_KEY_BYTES * countTransactionList(list))
  return { type: 'signedTransactions', list, signers, startIndex: readStart(items, 2) }
}

const writer = new RlpWriter()

/** Encodes a packet of transactions. Such packets are large and frequent, so they are written without intermediate arrays. */
function encodeTransactions(
  type: number,
  strings: readonly Uint8Array[],
  startIndex: number | undefined,
): Uint8Array {
  writer.integer(type)
  const list = writer.beginList()
  for (const bytes of strings) writer.bytes(bytes)
  if (startIndex !== undefined) writer.integer(startIndex % WORD)
  writer.endList(list)
  return writer.take()
}

function readStart(list: RlpList, index: number): number | undefined {
  return list.length > index ? wideNumber(list, index) : undefined
}

function readBlocks(list: RlpList): SyncPacket {
  return { type: 'blocks', blocks: list.items.map((_, i) => list.bytes(i)) }
}

function readBlocksRequest(list: RlpList): SyncPacket {
  return { type: 'blocksRequest', from: wideNumber(list, 0), count: wideNumber(list, 1) }
}

function readTransactionsStatus(list: RlpList): SyncPacket {
  const blockNumber = wideNumber(list, 0)
  return { type: 'transactionsStatus', blockNumber, hashes: readHashes(list, 1) }
}

function readTransactionsRequest(list: RlpList): SyncPacket {
  return { type: 'transactionsRequest', hashes: readHashes(list, 0) }
}

interface RowsPlace {
  readonly number: number
  readonly hash: HashText
  readonly start: number
}

function encodePlace({ number, hash, start }: RowsPlace): readonly Uint8Array[] {
  return [encodeInteger(number), encodeBytes(fromHex(hash)), encodeInteger(start)]
}

function readPlace(list: RlpList): RowsPlace {
  const hash = toHex(list.fixed(1, 32))
  return { number: wideNumber(list, 0), hash, start: wideNumber(list, 2) }
}

function readRowsRequest(list: RlpList): SyncPacket {
  return { type: 'rowsRequest', ...readPlace(list) }
}

function readRows(list: RlpList): SyncPacket {
  const rows = list.list(4, PACKET_ROWS_MAX)
  return {
    type: 'rows',
    ...readPlace(list),
    total: wideNumber(list, 3),
    rows: rows.items.map((_, i) => decodeListedRow(rows, i)),
  }
}

function readProofRequest(list: RlpList): SyncPacket {
  return { type: 'proofRequest', hash: toHex(list.fixed(0, 32)) }
}

function readProof(list: RlpList): SyncPacket {
  return { type: 'proof', hash: toHex(list.fixed(0, 32)), proof: list.bytes(1) }
}

function encodeSnapshot({ height, hash, digest }: SnapshotPoint): Uint8Array {
  return encodeList([
    encodeInteger(height),
    encodeBytes(fromHex(hash)),
    encodeBytes(fromHex(digest)),
  ])
}

function readSnapshots(items: RlpList): SyncPacket {
  // Ignores the offers of version 1, whose snapshots contain no headers.
  if (versionOf(items, 1) < SNAPSHOTS_VERSION) return { type: 'snapshots', points: [] }
  const list = items.list(0, PACKET_SNAPSHOTS_MAX)
  const points = list.items.map((_, i): SnapshotPoint => {
    const point = list.list(i, FIELDS_MAX)
    return {
      height: wideNumber(point, 0),
      hash: toHex(point.fixed(1, 32)),
      digest: toHex(point.fixed(2, 32)),
    }
  })
  return { type: 'snapshots', points }
}

function readHashes(list: RlpList, index: number): readonly HashText[] {
  return list.list(index, PACKET_HASHES_MAX).hexItems(32)
}

/** Reads an integer of up to 8 bytes, in a field where C++ nodes write only the lower 4 (protocol/encodings §4). */
function wideNumber(list: RlpList, index: number): number {
  const value = list.bigint(index, WIDE_BYTES)
  if (value > BigInt(Number.MAX_SAFE_INTEGER)) {
    throw new InvalidSyncPacketError('number', `${value} is too large`)
  }
  return Number(value)
}

/** Encodes a status. Its number and time are the only integers that are not cut to 32 bits (protocol/encodings §4). */
function encodeStatus(status: NodeStatus, { statusHasTime }: VersionRules): readonly Uint8Array[] {
  return [
    encodeInteger(status.number),
    encodeBytes(fromHex(status.genesisHash)),
    encodeBytes(fromHex(status.latestHash)),
    ...(statusHasTime ? [encodeInteger(Math.floor(status.timeMs))] : []),
  ]
}

function encodeWord(value: number): Uint8Array {
  return encodeInteger(value % WORD)
}

function envelope(type: number, items: readonly Uint8Array[]): Uint8Array {
  return concatBytes(Uint8Array.of(type), encodeList(items))
}
