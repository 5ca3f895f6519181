import { assert } from '@bcos-ts/common'
import {
  CLOSED_GROUP_KEY,
  type CryptoSuite,
  DEFAULT_RULES,
  TX_GAS_LIMIT_DEFAULT,
  type VersionRules,
} from '@bcos-ts/protocol'
import type {
  CreateAccountState,
  EthereumContracts,
  NativeContracts,
  StateTables,
  VirtualMachine,
} from '@bcos-ts/protocol/ports'
import { committedConfig } from './committed-config.ts'
import { gasCharging } from './gas-charging.ts'
import type { SeenHeader, World } from './world.ts'

const HASHES_SEEN = 256

/** Parts that execute transactions, the same in every lane. */
export interface WorldComponents {
  readonly suite: CryptoSuite
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  readonly accounts: CreateAccountState
  readonly native: NativeContracts
  readonly ethereum: EthereumContracts
  readonly vm: VirtualMachine
  readonly isFreeStorage: boolean
  /**
   * `tx_execute.enable_parallel=false` on a chain before 2.3. All nodes have the same value. Without parallel planning
   * the state roots differ. Independent of lanes. @default false
   */
  readonly isWithoutPlan?: boolean
}

/** State and block of a world. */
export interface WorldPlace<TTables extends StateTables = StateTables> {
  /** Header that contracts see. */
  readonly header: SeenHeader
  readonly tables: TTables
  /** Number of the block whose state the tables contain. */
  readonly parentHash: Uint8Array
  /** Hash of a committed block. */
  readonly hashOf: (number: number) => Uint8Array | undefined
}

export function openWorld(components: WorldComponents, place: WorldPlace): World {
  const { suite, rules = DEFAULT_RULES, ethereum, vm, isFreeStorage } = components
  const { isWithoutPlan = false } = components
  const { header, tables, hashOf } = place
  const session = openSession(components, place)
  assert(
    session.native.gate !== undefined || committedConfig(tables, CLOSED_GROUP_KEY) === undefined,
    'a closed group needs native contracts with a gate, such as those of createNativeContracts',
  )
  return {
    suite,
    rules,
    tables,
    ...session,
    ethereum,
    vm,
    header,
    blockHash: (number) => (number < header.number - HASHES_SEEN ? undefined : hashOf(number)),
    txGasLimit: BigInt(committedConfig(tables, 'tx_gas_limit') ?? TX_GAS_LIMIT_DEFAULT),
    isFreeStorage,
    isWithoutPlan,
    charging: gasCharging(tables),
  }
}

/** Parts of a world with state that one transaction leaves for the next. */
export function openSession(
  { accounts, native, suite, rules, isFreeStorage }: WorldComponents,
  { tables, parentHash }: WorldPlace,
): Pick<World, 'accounts' | 'native'> {
  return {
    accounts: accounts(tables),
    native: native.open({ tables, suite, rules, parentHash, isFreeStorage }),
  }
}
