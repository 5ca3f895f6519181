import { type RandomSource, toHex } from '@bcos-ts/common'
import type { HashText } from '@bcos-ts/protocol'
import type { TransactionTimes as Times } from '@bcos-ts/protocol/ports'

/** A span in the JSON format of OTLP. */
export interface Span {
  readonly traceId: string
  readonly spanId: string
  readonly parentSpanId?: string
  readonly name: string
  readonly kind: number
  readonly startTimeUnixNano: string
  readonly endTimeUnixNano: string
  readonly attributes: readonly Attribute[]
  readonly status?: { readonly code: number }
}

export interface Attribute {
  readonly key: string
  readonly value: { readonly stringValue: string } | { readonly intValue: string }
}

const INTERNAL = 1
const SERVER = 2
const ERROR = 2
const ID_BYTES = 8

export interface TracedTransaction {
  readonly hash: HashText
  readonly groupId: number
  /** Status of the receipt. */
  readonly status: number
  readonly times: Times
}

/**
 * The spans of a transaction on one node. All nodes compute the same trace id and root id from the hash, so no id
 * travels with a transaction, and C++ nodes do not interrupt a trace. The node that received the transaction from a
 * client creates the root.
 */
export function spansOf(
  { hash, groupId, status, times }: TracedTransaction,
  nodeName: string,
  random: RandomSource,
): readonly Span[] {
  const { receivedMs, from, blockNumber = 0, committedMs = 0 } = times
  const { executionStartMs = committedMs, executionEndMs = committedMs } = times
  const traceId = hash.slice(0, 32)
  const rootId = hash.slice(32, 48)
  const isRoot = receivedMs !== undefined && from === undefined
  const own = isRoot ? rootId : toHex(random.bytes(ID_BYTES))
  const step = (name: string, startMs: number, endMs: number): Span => ({
    traceId,
    spanId: toHex(random.bytes(ID_BYTES)),
    parentSpanId: own,
    name,
    kind: INTERNAL,
    startTimeUnixNano: nanoseconds(startMs),
    endTimeUnixNano: nanoseconds(endMs),
    attributes: [],
  })
  const whole: Span = {
    traceId,
    spanId: own,
    ...(!isRoot && { parentSpanId: rootId }),
    name: isRoot ? 'transaction' : `transaction on ${nodeName}`,
    kind: isRoot ? SERVER : INTERNAL,
    startTimeUnixNano: nanoseconds(receivedMs ?? executionStartMs),
    endTimeUnixNano: nanoseconds(committedMs),
    attributes: [
      text('bcos.transaction', `0x${hash}`),
      number('bcos.group', groupId),
      number('bcos.block', blockNumber),
      number('bcos.status', status),
    ],
    ...(status !== 0 && { status: { code: ERROR } }),
  }
  return [
    whole,
    ...(receivedMs === undefined ? [] : [step('wait in the pool', receivedMs, executionStartMs)]),
    step('execute the block', executionStartMs, executionEndMs),
    step('agree and write', executionEndMs, committedMs),
  ]
}

export function text(key: string, value: string): Attribute {
  return { key, value: { stringValue: value } }
}

function number(key: string, value: number): Attribute {
  return { key, value: { intValue: String(value) } }
}

/** JavaScript numbers have no room for nanoseconds since 1970. */
function nanoseconds(ms: number): string {
  return `${BigInt(Math.round(ms * 1000)) * 1000n}`
}
