/**
 * Creates an executing chain from a storage, for nodes, replays and tests.
 * @module
 */
import { equalBytes, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { createInterpreter, type InterpreterInit, tableAccountState } from '@bcos-ts/evm-adapter'
import {
  assertMachine,
  createBlockExecutor,
  type ExecutorComponents,
  type ParallelInit,
  type WorldComponents,
} from '@bcos-ts/executor/internal'
import { createGenesis, openBlockStore, OtherGenesisError } from '@bcos-ts/ledger/internal'
import {
  DEFAULT_RULES,
  type GenesisParameters,
  genesisHash,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type {
  BlockExecutor,
  BlockStore,
  EngineStorage,
  EthereumContracts,
  NativeContracts,
  TableStorage,
  TrackedTables,
  VirtualMachine,
} from '@bcos-ts/protocol/ports'
import { createBlockTables } from '@bcos-ts/storage-crud'
import {
  type BatchingExecutor,
  type InspectedChain,
  type ProofVerifier,
  withProofBatches,
} from '@bcos-ts/workers/internal'
import { stateHashOf } from './chain-crypto.ts'
import { InvalidPartsError } from './errors.ts'

/** The storage, genesis and contracts of a chain. */
export interface ChainInit {
  readonly suite: CryptoSuite
  /** The storage of the chain, which must be started already. */
  readonly storage: TableStorage
  /** The storage from which the execution of blocks reads. @default `storage` */
  readonly readStorage?: Pick<TableStorage, 'select' | 'takesDeltas'> | undefined
  /** `openBlock` of the storage engine, with which old receipts are read without their whole block. */
  readonly openBlock?: EngineStorage['openBlock'] | undefined
  readonly genesis: GenesisParameters
  readonly native: NativeContracts
  readonly ethereum: EthereumContracts
  /** The verifier of the hidden payments of `native`. With it, those of a block are verified together. */
  readonly proofs?: ProofVerifier | undefined
  /** @default `createInterpreter` of `@bcos-ts/evm-adapter` */
  readonly virtualMachine?: ((chain: InterpreterInit) => VirtualMachine) | undefined
  /** `tx_execute.evm`. @default 'built-in' */
  readonly evm?: 'built-in' | 'ethereumjs' | undefined
  /** Lanes in addition to the caller's own. Without them, blocks are executed serially. */
  readonly parallel?: ParallelInit | undefined
  /** `tx_execute.enable_parallel=false`, which changes state roots of chains before 2.3. @default false */
  readonly isWithoutPlan?: boolean
  /** What proposals may contain although it is unsafe. @default nothing */
  readonly tolerated?: ExecutorComponents['tolerated']
}

/** The stored blocks of a group, and the executor of the next one. */
export interface Chain {
  readonly store: BlockStore
  readonly executor: BlockExecutor
  /** The chain in the form that `openInspector` of `@bcos-ts/workers` needs. */
  readonly inspected?: InspectedChain
  /** The executor as the thread of a node that verifies proofs needs it. It can change in any release. */
  readonly batching?: BatchingExecutor | undefined
}

/** Parts that execute transactions, on the node's thread and in lanes. */
export async function worldOf(
  chain: {
    readonly suite: CryptoSuite
    readonly rules: VersionRules
    readonly isFreeStorage: boolean
  },
  {
    native,
    ethereum,
    virtualMachine = createInterpreter,
    evm,
  }: Pick<ChainInit, 'native' | 'ethereum' | 'virtualMachine' | 'evm'>,
): Promise<Omit<WorldComponents, 'isWithoutPlan'>> {
  const { suite, rules } = chain
  const vm = virtualMachine({ ...chain, hash: suite.hash })
  if (typeof vm?.start !== 'function')
    throw new InvalidPartsError('the virtual machine', 'it has no method "start"')
  return {
    ...chain,
    accounts: tableAccountState(suite.hash, rules),
    native,
    hasCustomCode: native.unchecked !== undefined || virtualMachine !== createInterpreter,
    ethereum: ethereum.ofChain?.(suite, rules) ?? ethereum,
    vm: evm === 'ethereumjs' ? (await import('@bcos-ts/evm-ethereumjs')).withEthereumjs(vm) : vm,
  }
}

/**
 * Opens the chain of a storage. Writes the genesis block into an empty one. Throws `LEDGER_OTHER_GENESIS` for the chain
 * of another genesis.
 */
export async function openChain(init: ChainInit): Promise<Chain> {
  const { suite, storage, genesis } = init
  const hash = stateHashOf(suite, genesis.rules)
  const readStorage = init.readStorage ?? storage
  const openTables = (parentNumber: number): TrackedTables =>
    createBlockTables({ storage: readStorage, parentNumber, hash, rules: genesis.rules })
  if (storage.committedBlock() === undefined) {
    await createGenesis(genesis, { storage, suite, openTables })
  }
  const store = openBlockStore({ storage, suite, rules: genesis.rules, openBlock: init.openBlock })
  const configured = genesisHash(genesis, suite)
  const hashes = [configured, ...olderForms(genesis).map((one) => genesisHash(one, suite))]
  if (!hashes.some((one) => equalBytes(store.genesisHash(), one))) {
    throw new OtherGenesisError(toHex(store.genesisHash()), toHex(configured))
  }
  const { isFreeStorage, rules = DEFAULT_RULES } = genesis
  const world = {
    ...(await worldOf({ suite, rules, isFreeStorage }, init)),
    isWithoutPlan: init.isWithoutPlan === true && rules.mayExecuteWithoutPlan,
  }
  assertMachine(world.vm, store, init.evm)
  const options = { tolerated: init.tolerated, ...(init.parallel && { parallel: init.parallel }) }
  const plain = createBlockExecutor({ chain: store, openTables, ...world, ...options })
  const { proofs } = init
  const batching =
    proofs &&
    withProofBatches(plain, { suite, proofs, openTables: () => openTables(store.height()) })
  const executor = batching?.executor ?? plain
  const inspected = { store, executor, world, storage, stateHash: hash }
  return { store, executor, inspected, batching }
}

/**
 * The variants of this genesis that older templates would have written. A program may have rewritten the genesis file of an older group
 * from today's template, so only the state tells which rules the group has.
 */
function olderForms(genesis: GenesisParameters): readonly GenesisParameters[] {
  const { ethereum, extensions = [], terms } = genesis
  const safe = { ...genesis, extensions: extensions.filter((name) => name !== 'safe_rules_2') }
  const last = { ...safe, extensions: safe.extensions.filter((name) => name !== 'own_mandates') }
  const recent = {
    ...last,
    extensions: last.extensions.filter((name) => name !== 'asset_creators'),
  }
  const old = { ...recent, extensions: recent.extensions.filter((name) => name !== 'consent') }
  // A genesis with terms has no still older forms, because terms are newer than the rules that those forms lack.
  if (terms !== undefined) return [safe, last, recent, old]
  const older = { ...old, extensions: old.extensions.filter((name) => name !== 'ownership') }
  return ethereum
    ? [
        safe,
        last,
        recent,
        old,
        older,
        { ...older, ethereum: { ...ethereum, hasDirectCalls: false } },
      ]
    : [safe, last, recent, old, older]
}
