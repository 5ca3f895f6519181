/**
 * The messages by which bcos-ts sealers compare their speed (protocol/raft §7). They cast no vote and carry no block.
 * @module
 */
import { concatBytes, messageOf } from '@bcos-ts/common/internal'
import { decodeSequence, encodeBytes, encodeInteger } from '@bcos-ts/protocol/internal'
import { InvalidPacketError } from '../errors.ts'
import { encodeLow32, unwrap, wrap } from '../wrapped.ts'

/** What makes a sealer slow: the writing of its votes, the execution or the storing of blocks, the way of its messages, or pauses of its process. */
export const SLOW_CAUSES = ['votes', 'execution', 'commits', 'messages', 'pauses'] as const
export type SlowCause = (typeof SLOW_CAUSES)[number]

/** The most blocks that one question or report names. */
export const REPORTED_BLOCKS_MAX = 32

/** The id of a report that answers no question, and only says that the sender's cause has changed. Questions count from 1. */
export const UNASKED = 0

const TYPES = { question: 4, report: 5, resignation: 6 } as const
const NUMBER_BYTES = 4

/** Asks a sealer how long it has needed for some blocks. The time until its report is a round trip. */
export interface Question {
  readonly type: 'question'
  readonly id: number
  readonly blocks: readonly number[]
}

/** The best and the worst recent round trip in which a sealer has reached a majority. */
export interface Trip {
  readonly bestMs: number
  readonly worstMs: number
}

export interface Report {
  readonly type: 'report'
  /** The id of the question, or {@link UNASKED}. */
  readonly id: number
  /** Set while the sender counts as slow. */
  readonly cause: SlowCause | undefined
  readonly trip: Trip
  /** The sender's time for each block of the question that it has accepted, executed and stored. */
  readonly work: readonly (readonly [block: number, ms: number])[]
}

/** Says that the leader of a term has given up its office, and which sealer should stand first. */
export interface Resignation {
  readonly type: 'resignation'
  readonly term: number
  readonly successor: number
}

export type PaceMessage = Question | Report | Resignation

export function encodePaceMessage(message: PaceMessage): Uint8Array {
  const record = wrap(...numbersOf(message).map((number) => encodeLow32(Math.round(number))))
  return concatBytes(encodeInteger(TYPES[message.type]), encodeBytes(record))
}

function numbersOf(message: PaceMessage): readonly number[] {
  if (message.type === 'question') return [message.id, ...message.blocks]
  if (message.type === 'resignation') return [message.term, message.successor]
  const { id, cause, trip, work } = message
  const code = cause === undefined ? 0 : SLOW_CAUSES.indexOf(cause) + 1
  return [id, code, trip.bestMs, trip.worstMs, ...work.flat()]
}

/** Decodes a packet of these types, and gives `undefined` for any other. Throws an `InvalidPacketError` for a malformed one. */
export function decodePaceMessage(bytes: Uint8Array): PaceMessage | undefined {
  const [type = 0] = bytes
  if (type < TYPES.question || type > TYPES.resignation) return undefined
  try {
    const record = unwrap(decodeSequence(bytes).bytes(1))
    const at = (index: number): number => record.number(index, NUMBER_BYTES)
    if (type === TYPES.resignation) return { type: 'resignation', term: at(0), successor: at(1) }
    const isQuestion = type === TYPES.question
    const length = isQuestion ? record.length - 1 : Math.ceil((record.length - 4) / 2)
    if (length > REPORTED_BLOCKS_MAX) throw new RangeError('it names too many blocks')
    if (isQuestion)
      return { type: 'question', id: at(0), blocks: Array.from({ length }, (_, i) => at(1 + i)) }
    return {
      type: 'report',
      id: at(0),
      cause: SLOW_CAUSES[at(1) - 1],
      trip: { bestMs: at(2), worstMs: at(3) },
      work: Array.from({ length }, (_, i) => [at(4 + 2 * i), at(5 + 2 * i)]),
    }
  } catch (error) {
    throw new InvalidPacketError('Raft message', messageOf(error), error)
  }
}
