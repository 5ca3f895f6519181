import type { CryptoSuite } from '@bcos-ts/crypto'
import { standaloneWorld, type World } from '@bcos-ts/executor/internal'
import { DEFAULT_RULES } from '@bcos-ts/protocol/internal'
import type { StandaloneContract } from '@bcos-ts/protocol/internal/parts'
import type { OsakaCrypto } from '../ethereum-contract.ts'
import { createInterpreter, type InterpreterInit } from '../interpreter/interpreter.ts'
import { FrameWatcher } from './advice.ts'
import type { Hardfork } from './arguments.ts'
import { precompiledContracts } from './cryptography.ts'
import { MemoryAccounts } from './memory-accounts.ts'
import { openContracts } from './native-contracts.ts'
import type { FetchedState } from './state-source.ts'

/** The default chain id. Ethereum's tools use it for local chains. */
export const CHAIN_ID = 1337n

interface PartsInit extends Omit<InterpreterInit, 'hash'> {
  readonly hardfork: Hardfork
  readonly suite: CryptoSuite
  /** The standard suite, which the precompiled contracts use. */
  readonly standard: CryptoSuite
  readonly chainId: bigint
  readonly curves: OsakaCrypto | undefined
  readonly contracts?: readonly StandaloneContract[]
  readonly fetched?: FetchedState | undefined
}

export interface Parts {
  readonly accounts: MemoryAccounts
  readonly watcher: FrameWatcher
  readonly world: World
  readonly fetched: FetchedState | undefined
}

/** Connects the interpreter, accounts in memory and the precompiled contracts to the rules of the executor. */
export function assembleParts(init: PartsInit): Parts {
  const { hardfork, suite, rules = DEFAULT_RULES } = init
  const accounts = new MemoryAccounts(suite.hash, init.fetched)
  const watcher: FrameWatcher = new FrameWatcher(
    hardfork,
    (address) => accounts.code(address).bytes,
    (address) => native.isNative(address),
  )
  const native = openContracts(init.contracts ?? [], {
    suite,
    hasEthereum: hardfork === 'osaka',
    slots: accounts,
    block: () => watcher.header,
    onFailure: (cause, text) => void (watcher.thrownNow = { cause, text }),
  })
  const contracts = precompiledContracts(init.standard, init.curves)
  const world = standaloneWorld({
    suite,
    rules,
    accounts,
    native: {
      ...native,
      isNative(address) {
        watcher.lookedUp(address)
        return native.isNative(address)
      },
    },
    vm: createInterpreter({ ...init, hash: suite.hash }),
    ethereum: contracts.ofChain?.(suite, rules) ?? contracts,
    tracer: watcher,
    isFreeStorage: init.isFreeStorage,
    chainId: hardfork === 'osaka' ? init.chainId : undefined,
  })
  return { accounts, watcher, world, fetched: init.fetched }
}

/** Converts the time that contracts see to the milliseconds of the executor. They see seconds under the rules of Osaka. */
export const toMilliseconds = (timestamp: bigint, hardfork: Hardfork): bigint =>
  hardfork === 'osaka' ? 1000n * timestamp : timestamp
