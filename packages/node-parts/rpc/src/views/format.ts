/**
 * Formats values in JSON answers (protocol/json-rpc §5).
 * @module
 */
import { to0x } from '@bcos-ts/common'
import type { Address, LogEntry } from '@bcos-ts/protocol'
import type { JsonObject } from '@bcos-ts/protocol/internal/json'

/** A number as a quantity: `0x` and the minimum number of hexadecimal digits. */
export function quantity(value: number | bigint): string {
  return `0x${value.toString(16)}`
}

export function addressText(address: Address): string {
  return `0x${address}`
}

export function logView(log: LogEntry): JsonObject {
  return {
    address: addressText(log.address),
    data: to0x(log.data),
    topics: log.topics.map(to0x),
  }
}
