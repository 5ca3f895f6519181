import { InvalidArgumentError } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import type { AnyAbi } from '@bcos-ts/protocol/internal/abi'

/** What a client needs of a result of `defineContract` in `@bcos-ts/precompiled`. */
export interface NativeDefinition {
  readonly address: number
  readonly abi: AnyAbi
  readonly since?: number
}

/** A declaration of a native contract holds from block `since` up to the block before `until`. */
type Dated = AbiItem & { readonly since?: number; readonly until?: number }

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
    abi: versions.flatMap(({ abi, since = 0 }, at) =>
      abi.map((item) => ({ ...item, since, until: versions[at + 1]?.since ?? Infinity })),
    ),
  }
}

/** Whether the versions of a native contract declare different results for a function. */
export const areDated = (forms: readonly Dated[]): boolean =>
  forms.length > 1 &&
  forms[0]?.since !== undefined &&
  new Set(forms.map(({ outputs }) => JSON.stringify(outputs))).size > 1

/** The declarations of the version that runs in a block; all of them if that is unknown. */
export function formsAt(forms: readonly Dated[], block: number | undefined): readonly AbiItem[] {
  if (block === undefined || forms.length < 2) return forms
  const found = forms.filter(({ since = 0, until = Infinity }) => since <= block && block < until)
  return found.length > 0 ? found : forms
}
