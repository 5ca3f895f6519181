/**
 * The position of a log as text. It is the same on every node and transport.
 * @module
 */
import { bareHex } from '@bcos-ts/common/internal'
import { EventCode } from '@bcos-ts/protocol/internal/channel'
import { EventRefusedError } from '../errors.ts'
import type { EventLog } from './log-filter.ts'

export interface EventPosition extends Pick<
  EventLog,
  'blockNumber' | 'transactionIndex' | 'logIndex'
> {
  /** The hash of the block, or its first digits. A restore can give the number to another block. */
  readonly blockHash?: string | undefined
}

const HASH_DIGITS = 16
const POSITION = /^(\d{12})-(\d{8})-(\d{8})(?:-([0-9a-f]{16}))?$/

/** The position of a log, for the option `after`. It identifies the block. Positions of a group sort as text. */
export function positionOf(
  log: Pick<EventLog, 'blockNumber' | 'transactionIndex' | 'logIndex'> & {
    readonly blockHash?: string
  },
): string {
  const block = log.blockHash === undefined ? '' : `-${shortHash(log.blockHash)}`
  return `${digits(log.blockNumber, 12)}-${digits(log.transactionIndex, 8)}-${digits(log.logIndex, 8)}${block}`
}

export const shortHash = (hash: string): string => bareHex(hash).slice(0, HASH_DIGITS)

const digits = (value: number, count: number): string => String(value).padStart(count, '0')

/** Parses the text of a position. Throws `SDK_EVENT_REFUSED` for other text. */
export function eventPositionOf(position: string): EventPosition {
  const found = POSITION.exec(position)
  if (found === null) {
    const reason = '`after` must be the position of an event, or undefined'
    throw new EventRefusedError(EventCode.invalidRequest, reason)
  }
  const [, block, transaction, log, blockHash] = found
  return {
    blockNumber: Number(block),
    transactionIndex: Number(transaction),
    logIndex: Number(log),
    blockHash,
  }
}

export function isBehind(one: EventPosition, other: EventPosition): boolean {
  const difference =
    one.blockNumber - other.blockNumber ||
    one.transactionIndex - other.transactionIndex ||
    one.logIndex - other.logIndex
  return difference > 0
}
