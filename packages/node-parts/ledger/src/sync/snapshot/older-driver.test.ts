import { silentLogger } from '@bcos-ts/common'
import { ManualClock, until } from '@bcos-ts/common/internal/testing'
import { mine, openTestChain, suite, testNodes } from '@bcos-ts/fixtures/ledger/chain-kit'
import { type BlockSignature, DEFAULT_RULES, encodeBlock } from '@bcos-ts/protocol/internal'
import { createByteTables, createMemoryByteStore } from '@bcos-ts/storage-crud/bytes'
import { expect, it, onTestFinished } from 'vitest'
import { openBlockStore } from '../../chain/block-store.ts'
import { firstBlockRow } from '../../chain/older-blocks.ts'
import { OlderBlocks } from './older-driver.ts'

const nodes = testNodes(4)
type Change = (signatures: readonly BlockSignature[]) => readonly BlockSignature[]

it.each<[string, Change]>([
  ['none', () => []],
  ['too few', (all) => all.slice(1)],
  ['those of one sealer', (all) => all.map(() => all[0]!)],
  ['damaged ones', (all) => all.map((one) => ({ ...one, signature: one.signature.toReversed() }))],
])('takes an older block from the next peer when its signatures are %s', async (_, change) => {
  const source = await openTestChain(nodes, createByteTables(createMemoryByteStore()))
  for (let count = 0; count < 2; count++) await mine(source, nodes)
  const honest = source.store.block(1)!
  const blocks = { cheater: { ...honest, signatures: change(honest.signatures) }, honest }
  await source.storage.rewrite!([firstBlockRow(2, 2)])
  const chain = openBlockStore({ storage: source.storage, suite })
  const clock = new ManualClock()
  const asked: string[] = []
  const older: OlderBlocks = new OlderBlocks({
    chain,
    committer: {
      exclusively: (job) => job(() => Promise.reject(new Error('nothing is committed'))),
    },
    suite,
    rules: DEFAULT_RULES,
    clock,
    timers: clock,
    logger: silentLogger,
    peers: () => Object.keys(blocks).map((nodeId) => ({ nodeId, blockNumber: 2 })),
    send: (to) => {
      asked.push(to)
      const block = to === 'cheater' ? blocks.cheater : honest
      queueMicrotask(() => void older.onBlocks(to, [encodeBlock(block, suite)]))
    },
  })
  older.start()
  onTestFinished(() => older.stop())
  await until('block 1 has arrived', () => {
    clock.advance(500)
    return chain.firstBlock() < 2
  })
  expect([asked, chain.signatures(1)]).toEqual([['cheater', 'honest'], honest.signatures])
})
