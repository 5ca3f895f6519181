import type { Address } from '@bcos-ts/protocol'
import type { StandaloneContract, StandaloneHost } from '@bcos-ts/protocol/internal/parts'
import type { NativeSession } from '@bcos-ts/protocol/internal/ports'
import { refuse } from './arguments.ts'

const EXPECTED = 'a list such as [forEvm(counter)], with forEvm of @bcos-ts/precompiled'

export function assertContracts(contracts: readonly StandaloneContract[]): void {
  if (!Array.isArray(contracts)) refuse('contracts', EXPECTED, contracts)
  const names = new Map<Address, string>()
  for (const contract of contracts) {
    if (typeof contract?.open !== 'function') refuse('contracts', EXPECTED, contract)
    const { name, address } = contract
    const other = names.get(address)
    if (other !== undefined)
      refuse('contracts', 'different addresses', `${other} and ${name} at 0x${address}`)
    names.set(address, name)
  }
}

/** The contracts as the executor calls them. */
export function openContracts(
  contracts: readonly StandaloneContract[],
  host: StandaloneHost,
): Pick<NativeSession, 'isNative' | 'call'> | undefined {
  if (contracts.length === 0) return undefined
  const byAddress = new Map(contracts.map((one) => [one.address, one.open(host)]))
  return {
    isNative: (address) => byAddress.has(address),
    call: (call) => byAddress.get(call.address)!(call),
  }
}
