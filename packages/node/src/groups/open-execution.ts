import { performance } from 'node:perf_hooks'
import {
  assertNoCppNode,
  continueCppNode,
  warnOfOpenPermissions,
} from '@bcos-ts/chain-data/internal'
import { warningOfSharedTables } from '@bcos-ts/precompiled/internal'
import type { BlockExecutor, BlockStore } from '@bcos-ts/protocol/ports'
import { TransactionTimes } from '@bcos-ts/telemetry'
import { laneClocks } from '@bcos-ts/workers/internal'
import { type Chain, openChain } from '../execution.ts'
import type { GroupContext } from './group-components.ts'
import type { StartedStorage } from './start-storage.ts'

export interface Execution extends Pick<Chain, 'batching'> {
  readonly chain: BlockStore
  /** What traces and calls at past blocks read. */
  readonly inspected: Chain['inspected']
  /** Executes the next block, and notes in `times` when it did. */
  readonly executor: BlockExecutor
  /** The same executor without the notes, for trial runs that only load rows. */
  readonly untimedExecutor: BlockExecutor
  readonly times: TransactionTimes
}

/**
 * Opens the chain of a started storage, and writes the genesis block into an empty one. After the import of a C++ node,
 * it also takes over the latest blocks and votes of that node.
 */
export async function openExecution(
  { settings, parts, components }: GroupContext,
  {
    storage,
    database,
    lanes,
    prefetcher,
    votes,
  }: Pick<StartedStorage, 'storage' | 'database' | 'lanes' | 'prefetcher' | 'votes'>,
): Promise<Execution> {
  const { genesis, config, dataFolder } = settings
  const { self, suite, contracts, encryption, signatures, logger } = components
  if (storage.committedBlock() === undefined) assertNoCppNode(dataFolder)
  const { store, inspected, batching, ...opened } = await openChain({
    suite,
    storage,
    readStorage: prefetcher?.tablesOn(storage),
    openBlock: database.openBlock?.bind(database),
    genesis,
    parallel: lanes && { pool: lanes, ...laneClocks() },
    isWithoutPlan: config.execution.isWithoutPlan === true,
    ...contracts,
    native: warningOfSharedTables(contracts.native, logger),
    virtualMachine: parts.virtualMachine,
    evm: config.execution.evm,
    tolerated: config.execution.tolerated,
  })
  const untimedExecutor =
    prefetcher?.executor(opened.executor, { suite, rules: genesis.rules }) ?? opened.executor
  await continueCppNode({
    dataFolder,
    genesis,
    self,
    suite,
    encryption,
    signatures,
    logger,
    store,
    votes,
    executor: untimedExecutor,
  })
  warnOfOpenPermissions(storage, genesis, logger)
  // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
  const times = new TransactionTimes(() => performance.timeOrigin + performance.now())
  const executor = times.timed(untimedExecutor)
  return { chain: store, executor, untimedExecutor, times, inspected, batching }
}
