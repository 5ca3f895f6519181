/**
 * Checks of what users pass. Programs in JavaScript can pass any type.
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import { bytesArgument, InvalidArgumentError, typeNameOf } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { InvalidOptionError } from '@bcos-ts/protocol/internal/parts'

/** `osaka`: the rules of Ethereum. `2.x`: those of FISCO BCOS, with the instructions of Istanbul. */
export type Hardfork = 'osaka' | '2.x'

const ADDRESS = /^(?:0x)?[\da-f]{40}$/i

export function refuse(option: string, expected: string, value: unknown): never {
  const isObject = Object(value) === value
  const shown = isObject ? `of the type ${typeNameOf(value)}` : `${String(value)} (${typeof value})`
  throw new InvalidOptionError(option, expected, shown)
}

export function toHardfork(value: Hardfork): Hardfork {
  return value === 'osaka' || value === '2.x'
    ? value
    : refuse('hardfork', '"osaka" or "2.x"', value)
}

export function toBytes(option: string, value: Uint8Array | string): Uint8Array {
  if (typeof value === 'string') return fromHex(value)
  return ArrayBuffer.isView(value) || Array.isArray(value)
    ? bytesArgument(value, option)
    : refuse(option, 'bytes or hexadecimal text', value)
}

export function toAddress(option: string, value: unknown): Address {
  return typeof value === 'string' && ADDRESS.test(value)
    ? value.slice(-40).toLowerCase()
    : refuse(option, 'an address of 40 hexadecimal digits', value)
}

export function toUnsigned(option: string, given: bigint | number, bits: number): bigint {
  const value = Number.isSafeInteger(given) ? BigInt(given) : given
  return typeof value === 'bigint' && BigInt.asUintN(bits, value) === value
    ? value
    : refuse(option, `a whole number from 0 to 2^${bits} - 1`, given)
}

/** Throws for an unknown name among the options. A misspelt one, such as `sender` for `from`, would otherwise run a call with the default. */
export function assertNames(option: string, given: unknown, names: readonly string[]): void {
  if (typeof given !== 'object' || given === null)
    throw new InvalidArgumentError(option, 'must be an object')
  for (const name in given) {
    if (!names.includes(name))
      throw new InvalidOptionError(name, `only these in ${option}: ${names.join(', ')}`, 'unknown')
  }
}
