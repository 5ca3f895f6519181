import { InvalidArgumentError } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import type { AnyAbi } from '@bcos-ts/protocol/internal/abi'

/** What a client needs of a result of `defineContract` in `@bcos-ts/precompiled`. */
export interface NativeDefinition {
  readonly address: number
  readonly abi: AnyAbi
  readonly since?: number
}

/** The address of a native contract, and the ABI of all its versions, in which later ones come last. */
export function nativePlaceOf(given: NativeDefinition | readonly NativeDefinition[]): {
  readonly address: Address
  readonly abi: AnyAbi
} {
  const versions = [given].flat().toSorted((one, other) => (one.since ?? 0) - (other.since ?? 0))
  const address = versions[0]?.address
  if (typeof address !== 'number' || versions.some((one) => one.address !== address || !one.abi))
    throw new InvalidArgumentError(
      'contract',
      'must be a result of defineContract, or its versions',
    )
  return {
    address: address.toString(16).padStart(40, '0'),
    abi: versions.flatMap(({ abi }) => abi),
  }
}
