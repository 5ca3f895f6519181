import { assert } from '@bcos-ts/common'
import {
  CLOSED_GROUP_KEY,
  type CryptoSuite,
  DEFAULT_RULES,
  TX_GAS_LIMIT_DEFAULT,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import { ETHEREUM_CHAIN_ID_KEY } from '@bcos-ts/protocol/internal/ethereum'
import type {
  CreateAccountState,
  EthereumContracts,
  NativeContracts,
  NativeSession,
  StateTables,
  VirtualMachine,
} from '@bcos-ts/protocol/internal/ports'
import { committedConfig } from './committed-config.ts'
import { OlderPartError } from './errors.ts'
import { withExtension } from './ethereum/open-extension.ts'
import { gasCharging, NO_CHARGING } from './gas-charging.ts'
import type { EthereumParameters, SeenHeader, World } from './world.ts'

const HASHES_SEEN = 256

/** The components that execute transactions. Every thread of parallel execution has the same ones. */
export interface WorldComponents {
  readonly suite: CryptoSuite
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
  readonly accounts: CreateAccountState
  readonly native: NativeContracts
  readonly ethereum: EthereumContracts
  readonly vm: VirtualMachine
  readonly isFreeStorage: boolean
  /** Whether contracts or the virtual machine are custom ones, which may not count their work. @default false */
  readonly hasCustomCode?: boolean
  /**
   * Mirrors `tx_execute.enable_parallel=false` on a chain before 2.3. C++ nodes then skip their
   * planning of parallel execution, which changes the state roots, so all nodes need the same
   * value. The option does not affect whether this node executes in parallel.
   * @default false
   */
  readonly isWithoutPlan?: boolean
  /** Replaces parameters of the extension `ethereum`, for Ethereum's own tests. */
  readonly ethereumParameters?: Partial<EthereumParameters> | undefined
}

/** The state and the block on which transactions are executed. */
export interface WorldPlace<TTables extends StateTables = StateTables> {
  /** Header that contracts see. */
  readonly header: SeenHeader
  readonly tables: TTables
  /** Hash of the block whose state the tables contain. */
  readonly parentHash: Uint8Array
  /** Hash of a committed block. */
  readonly hashOf: (number: number) => Uint8Array | undefined
}

export function openWorld(components: WorldComponents, place: WorldPlace): World {
  const { suite, rules = DEFAULT_RULES, ethereum, vm, isFreeStorage } = components
  const { isWithoutPlan = false } = components
  const { header, tables, hashOf } = place
  const hasEthereum = committedConfig(tables, ETHEREUM_CHAIN_ID_KEY) !== undefined
  tables.skipConditionChecks()
  const session = openSession(components, place, hasEthereum)
  assert(
    session.native.gate !== undefined || committedConfig(tables, CLOSED_GROUP_KEY) === undefined,
    'a closed group needs native contracts with a gate, such as those of createNativeContracts',
  )
  const world: World = {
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
    charging: hasEthereum ? NO_CHARGING : gasCharging(tables),
  }
  if (!hasEthereum) return world
  const reopen = () => openNative(components, place, true)
  return withExtension(world, reopen, components.ethereumParameters)
}

/**
 * Builds the execution environment for a block, or for the part of it that one parallel thread
 * executes. Both get the same object shape, so that V8 keeps hot code optimised.
 */
export function worldOfBlock(world: World, work: World['work'], onTip?: World['onTip']): World {
  const { suite, rules, tables, accounts, native, ethereum, vm, header, blockHash } = world
  const { txGasLimit, isFreeStorage, isWithoutPlan, charging, extension } = world
  return {
    suite,
    rules,
    tables,
    accounts,
    native,
    ethereum,
    vm,
    header,
    blockHash,
    txGasLimit,
    isFreeStorage,
    isWithoutPlan,
    charging,
    extension,
    work,
    onTip,
  }
}

/** Opens the accounts and the native contracts, which keep state from one transaction to the next. */
function openSession(
  components: WorldComponents,
  place: WorldPlace,
  hasEthereum: boolean,
): Pick<World, 'accounts' | 'native'> {
  const older = components.accounts(place.tables)
  const accounts = hasEthereum ? older.ofEthereum?.() : older
  if (accounts === undefined) throw new OlderPartError('the accounts', 'ofEthereum')
  return {
    accounts,
    native: openNative(components, place, hasEthereum),
  }
}

function openNative(
  { native, suite, rules, isFreeStorage }: WorldComponents,
  { tables, parentHash, header: { number: blockNumber, timestamp } }: WorldPlace,
  hasEthereum: boolean,
): NativeSession {
  return native.open({
    tables,
    suite,
    rules,
    parentHash,
    blockNumber,
    timestamp,
    isFreeStorage,
    hasEthereum,
  })
}
