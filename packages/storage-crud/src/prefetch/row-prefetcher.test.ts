import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { standardSuite as suite } from '@bcos-ts/crypto'
import {
  type Address,
  decodeTransaction,
  encodeSigned,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import type { TableKey } from '@bcos-ts/protocol/ports'
import { expect, it } from 'vitest'
import { cachedStorage } from '../cache/cached.ts'
import { createMemoryStorage } from '../drivers/memory.ts'
import { createBlockTables } from '../tables/block-tables.ts'
import { RowPrefetcher } from './row-prefetcher.ts'

const NUMBERS = { nonce: 1n, gasPrice: 1n, gas: 1n, blockLimit: 1n, value: 0n, chainId: 1n }
const FIELDS = { ...NUMBERS, groupId: 1n, to: undefined, data: EMPTY_BYTES, extraData: EMPTY_BYTES }

function sentBy(sender: Address): Transaction {
  const transaction = decodeTransaction(encodeSigned(FIELDS, new Uint8Array(65).fill(1)), suite)
  transaction.adoptVerifiedSender(sender)
  return transaction
}

it('reads the rows of many senders in a few round trips, and shows none of them as absent', async () => {
  const senders = Array.from({ length: 30 }, (_, index) => `${index}`.padStart(40, '0'))
  const server = createMemoryStorage()
  await server.start()
  const first = createBlockTables({ storage: server, hash: suite.hash })
  for (const sender of senders) {
    first.create({ name: `c_${sender}`, keyField: 'key', valueFields: 'value' })
    const row = first.newEntry()
    row.set('value', '7')
    first.open(`c_${sender}`)?.insert('gas', row, undefined)
  }
  await server.commit(first.finish(0))

  let trips = 0
  const fetched = new Set<string>()
  const read = server.select.bind(server)
  server.select = (table, key) => {
    if (!fetched.has(table + key)) trips += 1
    return read(table, key)
  }
  server.prefetch = (keys: readonly TableKey[]) => {
    trips += 1
    for (const { table, key } of keys) fetched.add(table + key)
  }
  const prefetcher = new RowPrefetcher(server)
  const storage = prefetcher.tablesOn(cachedStorage(prefetcher))
  const tables = createBlockTables({ storage, parentNumber: 0, hash: suite.hash })
  const gasOf = (sender: Address): bigint =>
    BigInt(tables.open(`c_${sender}`)?.select('gas')[0]?.get('value') ?? 0)
  const prefetch = prefetcher.admission({
    suite,
    chain: { accountOf: () => ({ nonce: 0n, balance: 0n }) },
    standingOf: (_, sender) => ({ fee: gasOf(sender) }),
  })
  prefetch(senders.map(sentBy))
  expect(senders.map(gasOf)).toEqual(senders.map(() => 7n))
  expect(trips).toBeLessThanOrEqual(5)
})
