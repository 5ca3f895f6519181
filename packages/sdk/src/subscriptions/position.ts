/**
 * The position of a log as text. It is the same on every node and transport.
 * @module
 */
import { EventCode } from '@bcos-ts/protocol/channel'
import { EventRefusedError } from '../errors.ts'
import type { EventLog } from './log-filter.ts'

export type Place = Pick<EventLog, 'blockNumber' | 'transactionIndex' | 'logIndex'>

const POSITION = /^(\d{12})-(\d{8})-(\d{8})$/

/** The position of a log, for the option `after`. Positions of a group sort as text. */
export function positionOf(
  log: Pick<EventLog, 'blockNumber' | 'transactionIndex' | 'logIndex'>,
): string {
  return `${digits(log.blockNumber, 12)}-${digits(log.transactionIndex, 8)}-${digits(log.logIndex, 8)}`
}

const digits = (value: number, count: number): string => String(value).padStart(count, '0')

/** Throws `SDK_EVENT_REFUSED`. */
export function placeOf(position: string): Place {
  const found = POSITION.exec(position)
  if (found === null) {
    const reason = '`after` must be the position of an event, or undefined'
    throw new EventRefusedError(EventCode.invalidRequest, reason)
  }
  const [, block, transaction, log] = found
  return {
    blockNumber: Number(block),
    transactionIndex: Number(transaction),
    logIndex: Number(log),
  }
}

export function isBehind(one: Place, other: Place): boolean {
  const difference =
    one.blockNumber - other.blockNumber ||
    one.transactionIndex - other.transactionIndex ||
    one.logIndex - other.logIndex
  return difference > 0
}
