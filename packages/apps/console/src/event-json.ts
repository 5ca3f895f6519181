import { bareHex, isBcosError, to0x } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import { decodeEventAs, eventItemOf, fitsAnyContract } from '@bcos-ts/protocol/internal/abi'
import type { ReceiptLog } from '@bcos-ts/sdk'
import { namedJson } from './abi-value.ts'
import type { Json, JsonObject } from './output.ts'

type Log = Pick<ReceiptLog, 'address' | 'topics' | 'data'>

/**
 * The events of a contract's ABI in a list of logs, each as `{"NAME":{…}}`. That of another contract also has its
 * `address`. A log keeps its topics and data if this ABI could swap its values, or does not fit it.
 */
export function eventsToJson(
  { abi, address }: { readonly abi: readonly AbiItem[]; readonly address: string },
  logs: readonly Log[],
  suite: CryptoSuite,
): readonly JsonObject[] {
  return logs.flatMap((log): JsonObject[] => {
    const item = eventItemOf(abi, log, suite)
    if (item === undefined) return []
    const isOwn = bareHex(log.address) === bareHex(address)
    const event = isOwn || fitsAnyContract(item) ? eventJson(item, log) : undefined
    if (event === undefined)
      return [{ address: log.address, topics: log.topics.map(to0x), data: to0x(log.data) }]
    return [isOwn ? event : Object.assign(event, { address: log.address })]
  })
}

function eventJson(item: AbiItem, log: Log): JsonObject | undefined {
  try {
    const event = decodeEventAs(item, log)
    const values = event.values.map(({ name, value }, index): readonly [string, Json] => [
      name || String(index),
      namedJson(item.inputs?.[index], value),
    ])
    return { [event.name]: Object.fromEntries(values) }
  } catch (error) {
    if (isBcosError(error, 'PROTOCOL_INVALID_ABI')) return undefined
    throw error
  }
}
