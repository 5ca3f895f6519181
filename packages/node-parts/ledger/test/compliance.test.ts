import {
  CHAIN_ID,
  GROUP_ID,
  mine,
  openTestChain,
  propose,
  suite,
  testNodes,
  transaction,
} from '@bcos-ts/fixtures/ledger/chain-kit'
import { createTxPool } from '@bcos-ts/ledger'
import { describeBlockStore, describeTxPool } from '@bcos-ts/testing/compliance'
import { World } from './world.ts'

const nodes = testNodes(1)

describeBlockStore('tables', async () => {
  const { store, executor } = await openTestChain(nodes)
  const execute = (length: number) =>
    executor.execute(
      propose(
        store,
        Array.from({ length }, () => transaction()),
      ),
    )
  return { store, execute }
})

for (const [name, shares] of Object.entries({ 'with shares': {}, 'without shares': undefined })) {
  describeTxPool(name, async () => {
    const [chain, world] = [await openTestChain(nodes), new World()]
    const pool = createTxPool(
      { chainId: CHAIN_ID, groupId: GROUP_ID, shares },
      { suite, chain: chain.store, clock: world, timers: world },
    )
    return { pool, transaction, mine: (transactions) => mine(chain, nodes, transactions) }
  })
}
