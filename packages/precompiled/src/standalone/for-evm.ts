import { InvalidArgumentError } from '@bcos-ts/common/internal'
import { ZERO_HASH } from '@bcos-ts/protocol/internal'
import type { StandaloneContract } from '@bcos-ts/protocol/internal/parts'
import type { NativeContracts } from '@bcos-ts/protocol/ports'
import { exceptionText } from '../custom/mistake.ts'
import type { DefinedContract } from '../define/definition.ts'
import { nativeAddress } from '../framework/address.ts'
import { createNativeContracts } from '../framework/native-contracts.ts'
import { scheduleOf, sinceOf } from '../versions/schedule.ts'
import { slotTables } from './slot-tables.ts'

const definitions = new WeakMap<object, DefinedContract>()

/** Throws `PRECOMPILED_INVALID_DECLARATION` for versions that a node refuses. */
function assertVersions(versions: readonly object[]): void {
  scheduleOf(versions.flatMap((one) => definitions.get(one) ?? []))
}

/**
 * Prepares a contract of `defineContract` for the option `contracts` of `createEvm` in `@bcos-ts/evm-adapter`. It runs
 * there with the checks and the gas of a node. Each EVM has its own state, which the versions of a contract share.
 */
export function forEvm<TContract extends DefinedContract>(
  contract: TContract,
): StandaloneContract<TContract['name'], TContract['abi']> {
  const contracts = aloneInGroup(contract)
  const address = nativeAddress(contract.address)
  const standalone: StandaloneContract<TContract['name'], TContract['abi']> = {
    name: contract.name,
    address,
    abi: contract.abi,
    open(host) {
      const { suite, hasEthereum } = host
      const onFailure = (cause: unknown): void => host.onFailure(cause, exceptionText(cause))
      const tables = slotTables(address, host)
      const context = { tables, suite, hasEthereum, onFailure, parentHash: ZERO_HASH }
      return (call) =>
        contracts
          .open({ ...context, timestamp: host.block().timestamp, isFreeStorage: false })
          .call(call)
    },
  }
  // With `since` and `assertVersions`, an EVM chooses among the versions at an address.
  const prepared = { ...standalone, since: sinceOf(contract), assertVersions }
  definitions.set(prepared, contract)
  return prepared
}

/** The native contracts of a group that has only this one from its first block on, whatever extension it needs. */
export function aloneInGroup(contract: DefinedContract): NativeContracts {
  if (!Array.isArray(contract?.signatures))
    throw new InvalidArgumentError('contract', 'must be a result of defineContract')
  const { extension: _, since: __, ...inEveryGroup } = contract
  return createNativeContracts({ builtIn: [], extensions: [inEveryGroup] })
}
