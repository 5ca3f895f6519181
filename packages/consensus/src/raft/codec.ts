/**
 * Encodes and decodes Raft packets (protocol/raft §2). Decoding returns a message or throws {@link InvalidPacketError}.
 * @module
 */
import { concatBytes, fromHex, messageOf, toHex } from '@bcos-ts/common/internal'
import {
  decodeSequence,
  encodeBytes,
  encodeInteger,
  type HashText,
  type RlpList,
} from '@bcos-ts/protocol/internal'
import { InvalidPacketError } from '../errors.ts'
import { encodeLow32, unwrap, wrap } from '../wrapped.ts'
import { SEQUENCE_ENTRY_BYTES } from './known-sequences.ts'
import { TERM_MAX } from './limits.ts'
import { type Common, NO_HASH, type RaftMessage, RaftMessageType, VoteFlag } from './messages.ts'

const HASH_BYTES = 32
/** All nodes write only the low 32 bits of a number. */
const NUMBER_BYTES = 4
/** The hash that a follower sends when it has accepted no block. On zero, a C++ leader commits a block that no follower has (protocol/raft §4). */
const NOTHING_ACCEPTED: HashText = 'ff'.repeat(HASH_BYTES)

/** The position of `sequences` in each message, after all other items that a C++ node does not send. */
const SEQUENCES_AT = { voteRequest: 9, voteResponse: 6, heartbeat: 9, heartbeatResponse: 6 }

/** The bytes that a node sends. */
export function encodeForPeers(message: RaftMessage): Uint8Array {
  const hasNothing = message.type === 'heartbeatResponse' && message.acceptedHash === NO_HASH
  return encodeRaftMessage(hasNothing ? { ...message, acceptedHash: NOTHING_ACCEPTED } : message)
}

/** Encodes a Raft message: the type, then the record as a byte string, without a list around them. */
export function encodeRaftMessage(message: RaftMessage): Uint8Array {
  const { index, term, height, blockHash, sequences } = message
  const common = [encodeLow32(index), encodeLow32(term), encodeLow32(height), hashItem(blockHash)]
  const own = ownItems(message)
  const hasSequences =
    sequences !== undefined && common.length + own.length === SEQUENCES_AT[message.type]
  const added = hasSequences ? [encodeBytes(sequences)] : []
  if (hasSequences && 'readsPreviews' in message && message.readsPreviews)
    added.push(encodeLow32(1))
  const record = wrap(...common, ...own, ...added)
  return concatBytes(encodeInteger(RaftMessageType[message.type]), encodeBytes(record))
}

function hashItem(hash: HashText): Uint8Array {
  return encodeBytes(fromHex(hash))
}

function ownItems(message: RaftMessage): readonly Uint8Array[] {
  switch (message.type) {
    case 'voteRequest': {
      const { candidate, lastLeaderTerm, lastBlockNumber, acceptedTerm, isTrial } = message
      const numbers = [candidate, lastLeaderTerm, lastBlockNumber, acceptedTerm, isTrial ? 1 : 0]
      return numbers.map(encodeLow32)
    }
    case 'voteResponse':
      return [encodeLow32(message.flag), encodeLow32(message.lastLeaderTerm)]
    case 'heartbeat': {
      const { leader, block, blockNumber, beat, entryHash = NO_HASH } = message
      const added = beat === undefined ? [] : [encodeLow32(beat), hashItem(entryHash)]
      return [encodeLow32(leader), encodeBytes(block), encodeLow32(blockNumber), ...added]
    }
    case 'heartbeatResponse': {
      const { acceptedHash, beat } = message
      return [hashItem(acceptedHash), ...(beat === undefined ? [] : [encodeLow32(beat)])]
    }
  }
}

/** Decodes a Raft message. Throws an `InvalidPacketError` for anything malformed, and for values that no working sealer sends. */
export function decodeRaftMessage(bytes: Uint8Array): RaftMessage {
  try {
    const packet = decodeSequence(bytes)
    const record = unwrap(packet.bytes(1))
    const message = readRecord(packet.number(0, 1), record)
    const at = SEQUENCES_AT[message.type]
    const whole = record.length > at ? { ...message, sequences: record.bytes(at) } : message
    const fault = faultOf(whole)
    if (fault !== undefined) throw new RangeError(fault)
    return whole
  } catch (error) {
    throw new InvalidPacketError('Raft message', messageOf(error), error)
  }
}

/** What makes a message impossible for every receiver. `incoming.ts` has the checks that need the receiver's state. */
function faultOf(message: RaftMessage): string | undefined {
  const { index, term, sequences } = message
  if (term > TERM_MAX) return `no group reaches term ${term}`
  if ((sequences?.length ?? 0) % SEQUENCE_ENTRY_BYTES !== 0) return 'a sequence number is cut'
  switch (message.type) {
    case 'voteRequest':
      if (message.candidate !== index) return 'the candidate is not the sender'
      return message.acceptedTerm > term ? 'the block was accepted in a later term' : undefined
    case 'voteResponse':
      return message.flag > VoteFlag.granted ? `there is no vote ${message.flag}` : undefined
    case 'heartbeat':
      return message.leader === index ? undefined : 'the leader is not the sender'
    case 'heartbeatResponse':
      return undefined
  }
}

function readRecord(type: number, record: RlpList): RaftMessage {
  const common = {
    index: numberAt(record, 0),
    term: numberAt(record, 1),
    height: numberAt(record, 2),
    blockHash: hashAt(record, 3),
  }
  switch (type) {
    case RaftMessageType.voteRequest:
      return { type: 'voteRequest', ...common, ...readRequest(record, common) }
    case RaftMessageType.voteResponse:
      return {
        type: 'voteResponse',
        ...common,
        flag: numberAt(record, 4),
        lastLeaderTerm: numberAt(record, 5),
      }
    case RaftMessageType.heartbeat:
      return {
        type: 'heartbeat',
        ...common,
        leader: numberAt(record, 4),
        block: record.bytes(5),
        blockNumber: numberAt(record, 6),
        ...(record.length > 8 && { beat: numberAt(record, 7), entryHash: hashAt(record, 8) }),
      }
    case RaftMessageType.heartbeatResponse:
      return {
        type: 'heartbeatResponse',
        ...common,
        acceptedHash: readAccepted(record),
        ...(record.length > 5 && { beat: numberAt(record, 5) }),
        ...(record.length > 7 && { readsPreviews: numberAt(record, 7) === 1 }),
      }
    default:
      throw new RangeError(`there is no message of type ${type}`)
  }
}

/**
 * Reads a vote request. C++ candidates do not say in which term they accepted their block. The latest possible term is that of their last
 * leader, or that of the request if their term has gone down since.
 */
function readRequest(record: RlpList, { height, term }: Pick<Common, 'height' | 'term'>) {
  const lastLeaderTerm = numberAt(record, 5)
  const lastBlockNumber = numberAt(record, 6)
  const isOurs = record.length > 8
  const impliedTerm = lastBlockNumber > height ? Math.min(lastLeaderTerm, term) : 0
  return {
    candidate: numberAt(record, 4),
    lastLeaderTerm,
    lastBlockNumber,
    acceptedTerm: isOurs ? numberAt(record, 7) : impliedTerm,
    isTrial: isOurs && numberAt(record, 8) === 1,
  }
}

function readAccepted(record: RlpList): HashText {
  const hash = hashAt(record, 4)
  return hash === NOTHING_ACCEPTED ? NO_HASH : hash
}

function numberAt(record: RlpList, index: number): number {
  return record.number(index, NUMBER_BYTES)
}

function hashAt(record: RlpList, index: number): HashText {
  return toHex(record.fixed(index, HASH_BYTES))
}
