import { createNodeSuites } from '@bcos-ts/crypto/node'
import { createInterpreter, tableAccountState } from '@bcos-ts/evm-adapter'
import { inlineLanes } from '@bcos-ts/fixtures/node/inline-lanes'
import { memoryChain, type MemoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { chainContracts } from '@bcos-ts/node'
import type { NativeContract } from '@bcos-ts/precompiled'
import { createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'

/** A chain that gives every block of several calls to lanes. */
export async function chainWithLanes(custom: readonly NativeContract[] = []): Promise<{
  readonly chain: MemoryChain
  readonly jobs: () => number
}> {
  const storage = createMemoryStorage()
  const contracts = chainContracts(await createNodeSuites(), custom)
  const components = {
    ...contracts,
    suite,
    openTables: (parentNumber: number) =>
      createBlockTables({ storage, parentNumber, hash: suite.hash }),
    accounts: tableAccountState(suite.hash),
    vm: createInterpreter({ hash: suite.hash }),
    isFreeStorage: false,
    hashOf: () => undefined,
  }
  const pool = inlineLanes(components, () => [1, 2, 1, 2, 1, 2])
  const parallel = {
    pool,
    now: () => 0,
    overhead: { segment: 0, transaction: 0 },
    payoff: { mayTry: () => true, note: () => {} },
    profile: {
      costOf: () => 100,
      noteCost: () => {},
      mayRunBeside: () => true,
      noteConflict: () => {},
    },
  }
  return { chain: await memoryChain({ storage, parallel, contracts }), jobs: pool.jobs }
}
