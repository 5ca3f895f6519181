import { bareHex, textArgument, unsignedArgument } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'

/** A number as a JSON-RPC quantity: `0x` and the minimum number of digits. */
export function quantity(value: number | bigint): string {
  return `0x${unsignedArgument(value, 'a block number or index').toString(16)}`
}

/** An address for requests. Accepts it with or without `0x`. */
export function address0x(address: Address): string {
  return `0x${bareHex(address)}`
}

/** A hash for requests. */
export function hash0x(hash: string): string {
  return textArgument(hash, 'hash').startsWith('0x') ? hash : `0x${hash}`
}
