/**
 * Filters and formats logs (protocol/pushes §3, §4). Pure functions.
 * @module
 */
import { bareHex, toHex } from '@bcos-ts/common/internal'
import { EventCode } from '@bcos-ts/protocol/internal/channel'
import { EventRefusedError } from '../errors.ts'
import { JsonReader, readBytes } from '../json/read.ts'
import type { BatchReceipts } from '../json/receipt.ts'
import type { ReceiptLog } from '../receipt.ts'
import type { LogFilter } from '../transport.ts'

/** A log with its position in the chain. Hashes and addresses are `0x` text. */
export interface EventLog extends ReceiptLog {
  readonly blockNumber: number
  readonly blockHash: string
  readonly transactionHash: string
  readonly transactionIndex: number
  /** Position of the log within its receipt. */
  readonly logIndex: number
}

/** Selects logs and blocks. */
export interface WatchedLogs extends LogFilter {
  /**
   * First block. `latest` is the current last one, whose logs are reported although they exist already. `next` is the one after it.
   * @default latest
   */
  readonly from?: number | 'latest' | 'next'
  /** The position of the last log that the application has stored. The subscription resumes behind it, whatever `from` is. */
  readonly after?: string | undefined
  /** Last block. Default: no end. */
  readonly to?: number
}

const TOPICS_MAX = 4

/** A filter with normalised text. */
export interface LogPattern {
  readonly addresses: ReadonlySet<string>
  /** The allowed topics at each position. An empty set matches everything. */
  readonly topics: readonly ReadonlySet<string>[]
}

/** Normalises a filter. Throws `SDK_EVENT_REFUSED` for more than four topics. */
export function patternOf({ addresses = [], topics = [] }: LogFilter): LogPattern {
  if (topics.length > TOPICS_MAX) {
    throw new EventRefusedError(EventCode.invalidRequest, `${topics.length} topics, a log has 4`)
  }
  return {
    addresses: new Set(addresses.map(bareHex)),
    topics: topics.map((one) => new Set(alternatives(one).map(bareHex))),
  }
}

/** Fills short topics with zeros on the left, as logs have addresses and numbers. */
export function withFullTopics(logs: WatchedLogs): WatchedLogs {
  const topics = logs.topics?.map((one) =>
    one === null ? null : typeof one === 'string' ? fullTopic(one) : one.map(fullTopic),
  )
  return topics === undefined ? logs : { ...logs, topics }
}

const fullTopic = (topic: string): string => `0x${bareHex(topic).padStart(64, '0')}`

function alternatives(topic: string | readonly string[] | null): readonly string[] {
  if (topic === null) return []
  return typeof topic === 'string' ? [topic] : topic
}

/** Whether a log matches. A missing topic does not match a condition. */
export function isWanted(log: ReceiptLog, { addresses, topics }: LogPattern): boolean {
  if (addresses.size > 0 && !addresses.has(bareHex(log.address))) return false
  return topics.every((wanted, position) => {
    const topic = log.topics[position]
    return wanted.size === 0 || (topic !== undefined && wanted.has(toHex(topic)))
  })
}

/** The matching logs of a block. They are copies, which a listener may change. */
export function logsOf(
  block: Pick<BatchReceipts, 'blockNumber' | 'blockHash' | 'receipts'>,
  pattern: LogPattern,
): EventLog[] {
  const { blockNumber, blockHash } = block
  return block.receipts.flatMap(({ transactionHash, transactionIndex, logs }) =>
    logs.flatMap((log, logIndex) =>
      isWanted(log, pattern)
        ? {
            address: log.address,
            topics: log.topics.map((topic) => new Uint8Array(topic)),
            data: new Uint8Array(log.data),
            blockNumber,
            blockHash,
            transactionHash,
            transactionIndex,
            logIndex,
          }
        : [],
    ),
  )
}

/** A log in the form that nodes push. */
export function readEventLog(method: string, value: unknown): EventLog {
  const json = new JsonReader(method, value)
  return {
    address: json.text('address'),
    topics: json.list('topics', readBytes),
    data: json.bytes('data'),
    blockNumber: json.number('blockNumber'),
    blockHash: json.text('blockHash'),
    transactionHash: json.text('transactionHash'),
    transactionIndex: json.number('transactionIndex'),
    logIndex: json.number('logIndex'),
  }
}
