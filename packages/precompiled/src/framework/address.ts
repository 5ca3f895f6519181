import { InvalidArgumentError } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import { addressOfNumber } from '@bcos-ts/protocol/internal/contracts'

/** Address of a native contract: `0x1000` as 40 hex digits. */
export function nativeAddress(address: number): Address {
  if (!Number.isSafeInteger(address) || address < 0) {
    throw new InvalidArgumentError('address', 'must be a whole number, such as 0x5100')
  }
  return addressOfNumber(address)
}
