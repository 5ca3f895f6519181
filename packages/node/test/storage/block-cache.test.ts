/** How often a block store reads its storage, which may be a database server. */
import { ClosedChain, partyOf } from '@bcos-ts/fixtures/node/closed-chain'
import { at } from '@bcos-ts/fixtures/node/ethereum/code'
import { openBlockStore } from '@bcos-ts/ledger'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'

const sealer = partyOf(1)

async function chainOf(blocks: number, bytes: number) {
  const chain = await ClosedChain.open({ sealers: [sealer] })
  for (let number = 0; number < blocks; number++)
    await chain.mine([chain.transaction(partyOf(2), [at(4), new Uint8Array(bytes)])])
  const counter = { reads: 0 }
  const select: TableStorage['select'] = (table, key) => {
    counter.reads += 1
    return chain.storage.select(table, key)
  }
  const storage = Object.assign(Object.create(chain.storage) as TableStorage, { select })
  const readsOf = (read: () => unknown): number => {
    const before = counter.reads
    read()
    return counter.reads - before
  }
  return { chain, parts: { storage, suite: chain.suite }, readsOf }
}

it('a store that is opened after a commit does not read the blocks of the earlier one again', async () => {
  const { chain, parts, readsOf } = await chainOf(2, 0)
  const earlier = openBlockStore(parts)
  earlier.block(1)
  await chain.mine([])
  const later = openBlockStore({ ...parts, earlier })
  expect([later.height(), readsOf(() => later.block(1))]).toEqual([3, 0])
})

it('a store does not keep more than 32 MiB of large blocks', async () => {
  const { parts, readsOf } = await chainOf(12, 2 ** 22)
  const store = openBlockStore(parts)
  for (let number = 1; number <= 12; number++) store.block(number)
  expect(readsOf(() => store.block(12))).toBe(0)
  expect(readsOf(() => store.block(1))).toBeGreaterThan(0)
})
