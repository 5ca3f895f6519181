import { createNodeSuites } from '@bcos-ts/crypto/node'
import { intrinsicGas, leastGas } from '@bcos-ts/executor/internal'
import { chainContracts, openChain } from '@bcos-ts/node'
import { GENESIS_DEFAULTS, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import type { Row, Table } from '../table.ts'

const IDENTITY = '4'.padStart(40, '0')
const [suites, storage] = [await createNodeSuites(), createMemoryStorage()]
await storage.start()
const genesis = { ...GENESIS_DEFAULTS, groupId: 1, sealers: ['ab'.repeat(64)], epochSealerCount: 1 }
const { executor } = await openChain({
  suite: suites.standard,
  storage,
  genesis,
  ...chainContracts(suites),
})
const bytes: Row['bytes'] = (random) => [random(1, 1500)]

export const table: Table = {
  rows: [
    { name: 'intrinsicGas', bytes, call: (data) => intrinsicGas(data, false) },
    { name: 'leastGas', bytes, call: (data) => leastGas({ data, to: undefined }) },
    {
      name: 'call of an executor',
      bytes,
      call: (data) => executor.call({ from: ZERO_ADDRESS, to: IDENTITY, value: 0n, data }),
    },
  ],
  withoutRow: {
    'It takes the private messages of an executor, which a program only passes on.': ['runLaneJob'],
  },
}
