import { concatBytes, toHex } from '@bcos-ts/common'
import {
  openTestChain,
  propose,
  suite,
  testNodes,
  transaction,
} from '@bcos-ts/fixtures/ledger/chain-kit'
import { encodeBlock, Transaction } from '@bcos-ts/protocol'
import type { TableStorage } from '@bcos-ts/protocol/ports'
import { cachedStorage, createMemoryStorage } from '@bcos-ts/storage-crud'
import { createByteTables, createMemoryByteStore } from '@bcos-ts/storage-crud/bytes'
import { expect, it } from 'vitest'

const nodes = testNodes(1)
const some = (length: number): Transaction[] => Array.from({ length }, () => transaction())
const inBytes = (): TableStorage => cachedStorage(createByteTables(createMemoryByteStore()))

it('gives every storage the same rows and ids, also for similar hashes and a repeated transaction', async () => {
  const twice = transaction()
  const similar = some(9).map(
    ({ raw, hash }) =>
      new Transaction(raw, suite, concatBytes(new Uint8Array(8), hash.subarray(8))),
  )
  const blocks = [some(33), [], some(1), similar, [twice, transaction(), twice], some(2)]
  const rowsIn = async (storage: TableStorage) => {
    const { store, executor } = await openTestChain(nodes, storage)
    for (const block of blocks) await store.commit(executor.execute(propose(store, block)), [])
    const all: Record<string, unknown> = {}
    for await (const { table, key, rows } of storage.scan()) all[`${table} ${key}`] = rows
    return all
  }
  // For a storage that takes changes, all rows go through the tables.
  const expected = await rowsIn(Object.assign(createMemoryStorage(), { takesChanges: true }))
  expect(await rowsIn(createMemoryStorage())).toEqual(expected)
  expect(await rowsIn(inBytes())).toEqual(expected)
})

it('finds a transaction and a block that were asked for before their commit', async () => {
  const { store, executor } = await openTestChain(nodes, inBytes())
  const sent = transaction()
  const executed = executor.execute(propose(store, [transaction(), sent]))
  const found = () => [
    store.transaction(sent.hashText)?.index,
    store.numberOf(toHex(executed.hash)),
  ]
  expect(found()).toEqual([undefined, undefined])
  await store.commit(executed, [])
  expect(found()).toEqual([1, 1])
})

it('stores the receipts of a block after another proposal was executed', async () => {
  const { store, executor } = await openTestChain(nodes, inBytes())
  const executed = executor.execute(propose(store, some(2)))
  executor.execute(propose(store, [transaction({ data: new Uint8Array(99) })]))
  await store.commit(executed, [])
  expect(store.encodedBlock(1)).toEqual(encodeBlock(executed.block, suite))
})
