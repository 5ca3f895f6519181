import type { Address } from '@bcos-ts/protocol'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import type { StandaloneContract, StandaloneHost } from '@bcos-ts/protocol/internal/parts'
import type { NativeSession } from '@bcos-ts/protocol/internal/ports'
import { refuse } from './arguments.ts'

const EXPECTED = 'a list such as [forEvm(counter)], with forEvm of @bcos-ts/precompiled'

/** A native contract with the members that `forEvm` adds for versions that share an address. */
interface Version extends StandaloneContract {
  readonly since?: number
  readonly assertVersions?: (versions: readonly object[]) => void
}

const sinceOf = ({ since = 0 }: Version): number => since

/** The versions at each address, the earliest first. */
export const versionsByAddress = (
  contracts: readonly Version[],
): ReadonlyMap<Address, readonly Version[]> =>
  Map.groupBy(
    contracts.toSorted((one, other) => sinceOf(one) - sinceOf(other)),
    ({ address }) => address,
  )

/** Everything that one of the versions declares. */
export function abiOfVersions(versions: readonly StandaloneContract[]): readonly AbiItem[] {
  const items = versions.flatMap(({ abi }) => abi)
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()]
}

export function assertContracts(contracts: readonly StandaloneContract[]): void {
  if (!Array.isArray(contracts)) refuse('contracts', EXPECTED, contracts)
  for (const contract of contracts)
    if (typeof contract?.open !== 'function') refuse('contracts', EXPECTED, contract)
  for (const [address, versions] of versionsByAddress(contracts)) {
    for (const [one, other] of Map.groupBy(versions, sinceOf).values()) {
      if (other === undefined) continue
      const expected = 'different addresses, or versions of one contract with different "since"'
      refuse('contracts', expected, `${one!.name} and ${other.name} at 0x${address}`)
    }
    versions[0]!.assertVersions?.(versions)
  }
}

/** The contracts as the executor calls them. The earliest version at an address also runs in blocks before the one from which it applies. */
export function openContracts(
  contracts: readonly StandaloneContract[],
  host: StandaloneHost,
): Pick<NativeSession, 'isNative' | 'call'> {
  const byAddress = new Map(
    Array.from(versionsByAddress(contracts), ([address, versions]) => [
      address,
      versions.map((one) => ({ since: sinceOf(one), run: one.open(host) })),
    ]),
  )
  return {
    isNative: (address) => byAddress.has(address),
    call(call) {
      const versions = byAddress.get(call.address)!
      const { number } = host.block()
      return (versions.findLast(({ since }) => since <= number) ?? versions[0]!).run(call)
    },
  }
}
