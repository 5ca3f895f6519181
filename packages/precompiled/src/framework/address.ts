import { InvalidArgumentError } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { addressOfNumber } from '@bcos-ts/protocol/internal/contracts'
import { InvalidDeclarationError } from '../errors.ts'

/** Address range of custom contracts. */
const CUSTOM_ADDRESSES = { first: 0x5001, last: 0xffff } as const

export function isCustomAddress(address: number): boolean {
  const { first, last } = CUSTOM_ADDRESSES
  return Number.isInteger(address) && address >= first && address <= last
}

export function assertCustomAddress(name: string, address: number): void {
  const { first, last } = CUSTOM_ADDRESSES
  if (isCustomAddress(address)) return
  throw new InvalidDeclarationError(
    name,
    `address 0x${address?.toString(16)} is not within 0x${first.toString(16)} to 0x${last.toString(16)}`,
  )
}

/** Address of a native contract: `0x1000` as 40 hex digits. */
export function nativeAddress(address: number): Address {
  if (!Number.isSafeInteger(address) || address < 0) {
    throw new InvalidArgumentError('address', 'must be a whole number, such as 0x5100')
  }
  return addressOfNumber(address)
}

/** The last eight digits of an address as a number. They identify an object, because no block has 2^32 objects. */
export function lastDigitsOf(address: Address): number {
  let number = 0
  for (let at = 32; at < 40; at++) {
    const code = address.charCodeAt(at)
    number = (number << 4) | ((code & 15) + (code > 0x39 ? 9 : 0))
  }
  return number >>> 0
}
