/**
 * Encodes and decodes PBFT packets (protocol/pbft §2, §3, §6). Decoders return a value or throw {@link
 * InvalidPacketError}.
 *
 * A number is signed exactly as it is decoded, and a signed message has no room for further items. So no forwarding node
 * can change what a receiver uses, stores or passes on (protocol/pbft §16).
 * @module
 */
import { bytesArgument, concatBytes, fromHex, messageOf, toHex } from '@bcos-ts/common/internal'
import {
  decodeList,
  encodeBytes,
  encodeInteger,
  encodeList,
  encodeTransactionList,
  type NodeId,
  type RlpList,
  splitTransactionList,
} from '@bcos-ts/protocol/internal'
import {
  BODY_ITEMS,
  encodeSignedFields,
  readBody,
  SEALERS_MAX,
  VIEW_BYTES,
} from '@bcos-ts/protocol/internal/quorum'
import { InvalidPacketError } from '../errors.ts'
import { type Pieces, safeInteger, stringOf, unwrap, wrap, wrapped } from '../wrapped.ts'
import type {
  Envelope,
  LockProof,
  MissingTransaction,
  PrepareBody,
  SignedBody,
  TransactionsAnswer,
  TransactionsRequest,
} from './messages.ts'

export { encodeSignedFields, verifiesBody } from '@bcos-ts/protocol/internal/quorum'

const EMPTY_BLOCK_FLAG = 0x80
const TTL_MASK = 0x7f
const HASH_BYTES = 32
const NODE_ID_BYTES = 64

/** Runs `read` and converts its errors to `CONSENSUS_INVALID_PACKET`. */
function reading<T>(part: string, read: () => T): T {
  try {
    return read()
  } catch (error) {
    throw new InvalidPacketError(part, messageOf(error), error)
  }
}

/** The payload of a P2P message. The flag for an empty block shares a byte with `ttl`. */
export function encodeEnvelope(envelope: Envelope): Uint8Array {
  const { packetId, ttl, isEmptyBlock, data, forward } = envelope
  const items = [
    encodeInteger(packetId),
    encodeInteger((ttl & TTL_MASK) | (isEmptyBlock ? EMPTY_BLOCK_FLAG : 0)),
    ...stringOf(bytesArgument(data, 'data')),
  ]
  if (forward !== undefined) items.push(encodeList(forward.map((id) => encodeBytes(fromHex(id)))))
  return wrap(...items)
}

/** Reads the outer layer of a PBFT packet, and leaves its `data` encoded. */
export function decodeEnvelope(bytes: Uint8Array): Envelope {
  return reading('envelope', () => {
    const list = unwrap(bytes, 4)
    const flags = list.number(1, 1)
    return {
      packetId: list.number(0, 1),
      ttl: flags & TTL_MASK,
      isEmptyBlock: (flags & EMPTY_BLOCK_FLAG) !== 0,
      data: list.bytes(2),
      forward: list.length > 3 ? nodeIds(list.list(3, SEALERS_MAX)) : undefined,
    }
  })
}

function nodeIds(list: RlpList): NodeId[] {
  return list.items.map((_, i) => toHex(list.fixed(i, NODE_ID_BYTES)))
}

function bodyItems(body: SignedBody): Uint8Array[] {
  return [
    encodeSignedFields(body),
    encodeBytes(fromHex(body.hash)),
    encodeBytes(body.signature),
    encodeBytes(body.signature2),
  ]
}

/** Encodes a sign vote, a commit vote or a view change. */
export function encodeBody(body: SignedBody): Uint8Array {
  return wrap(...bodyItems(body))
}

/** The signed fields followed by the block: the `data` of an envelope. */
export function encodePrepare(body: PrepareBody): Uint8Array {
  return wrap(...bodyItems(body), ...stringOf(bytesArgument(body.block, 'block')))
}

/** Reads the signed fields of a vote or view change. It verifies no signature. */
export function decodeBody(bytes: Uint8Array): SignedBody {
  return reading('body', () => readBody(unwrap(bytes, BODY_ITEMS)))
}

/** The view that was signed. A record of votes can have a view with further bits, which a forwarding node has added. */
export function signedView(stored: number): number {
  return stored % 2 ** (8 * VIEW_BYTES)
}

/** A view change in a record of votes, without the bits and items that a forwarding node has added. */
export function decodeStoredRequest(bytes: Uint8Array): SignedBody {
  return reading('stored view change', () => {
    const list = unwrap(bytes)
    return readBody(list, signedView(safeInteger(list, 1)))
  })
}

/** Reads a leader's proposal, and leaves its block encoded. */
export function decodePrepare(bytes: Uint8Array): PrepareBody {
  return reading('prepare', () => {
    const list = unwrap(bytes, BODY_ITEMS + 1)
    return { ...readBody(list), block: list.bytes(7) }
  })
}

/** Encodes the request for missing transactions, GetMissedTxs (protocol/pbft §6). */
export function encodeTransactionsRequest(request: TransactionsRequest): Uint8Array {
  return encodeList([
    encodeInteger(request.height),
    encodeBytes(fromHex(request.hash)),
    encodeList(
      request.missing.map(({ hash, position }) =>
        encodeList([encodeBytes(fromHex(hash)), encodeInteger(position)]),
      ),
    ),
  ])
}

/** Reads which transactions of a proposal a peer lacks, by hash and position. */
export function decodeTransactionsRequest(bytes: Uint8Array): TransactionsRequest {
  return reading('transactions request', () => {
    const list = decodeList(bytes)
    const wanted = list.list(2)
    return {
      height: safeInteger(list, 0),
      hash: toHex(list.fixed(1, HASH_BYTES)),
      missing: wanted.items.map((_, i): MissingTransaction => {
        const pair = wanted.list(i)
        return { hash: toHex(pair.fixed(0, HASH_BYTES)), position: safeInteger(pair, 1) }
      }),
    }
  })
}

/** Encodes the answer with the requested transactions, MissedTxs (protocol/pbft §6). */
export function encodeTransactionsAnswer(answer: TransactionsAnswer): Uint8Array {
  return encodeList([
    encodeInteger(answer.height),
    encodeBytes(fromHex(answer.hash)),
    encodeBytes(encodeTransactionList(answer.transactions.map((raw) => ({ raw })))),
  ])
}

/** Splits the transactions without decoding them. */
export function decodeTransactionsAnswer(bytes: Uint8Array): TransactionsAnswer {
  return reading('transactions answer', () => {
    const list = decodeList(bytes)
    return {
      height: safeInteger(list, 0),
      hash: toHex(list.fixed(1, HASH_BYTES)),
      transactions: splitTransactionList(list.bytes(2)),
    }
  })
}

/** A block with the sign votes that locked it, as one array of bytes. */
export function encodeLockProof(proof: LockProof): Uint8Array {
  return concatBytes(...lockProofPieces(proof))
}

export function lockProofPieces(proof: LockProof): Pieces {
  return wrapped(
    encodeInteger(proof.height),
    encodeInteger(proof.view),
    encodeBytes(fromHex(proof.executedHash)),
    ...stringOf(bytesArgument(proof.block, 'block')),
    encodeList(
      proof.signs.map((sign) =>
        encodeList([
          encodeInteger(sign.index),
          encodeInteger(sign.timestamp),
          encodeBytes(sign.signature),
          encodeBytes(sign.signature2),
        ]),
      ),
    ),
  )
}

/** Reads a block with the sign votes that locked it. It verifies no signature. */
export function decodeLockProof(bytes: Uint8Array): LockProof {
  return reading('lock proof', () => {
    const list = unwrap(bytes, 5)
    const height = safeInteger(list, 0)
    const view = list.number(1, VIEW_BYTES)
    const hash = toHex(list.fixed(2, HASH_BYTES))
    const signs = list.list(4, SEALERS_MAX)
    return {
      height,
      view,
      executedHash: hash,
      block: list.bytes(3),
      signs: signs.items.map((_, i): SignedBody => {
        const one = signs.list(i, 4)
        return {
          height,
          view,
          index: safeInteger(one, 0),
          timestamp: one.bigint(1),
          hash,
          signature: one.bytes(2),
          signature2: one.bytes(3),
        }
      }),
    }
  })
}
