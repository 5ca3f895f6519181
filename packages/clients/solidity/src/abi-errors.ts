import type { AbiErrorItem, AnyAbi } from '@bcos-ts/sdk/internal'

/** The errors in an ABI. */
export function errorsOf(abi: AnyAbi): readonly AbiErrorItem[] {
  return abi.filter((item): item is AbiErrorItem => item.type === 'error')
}
