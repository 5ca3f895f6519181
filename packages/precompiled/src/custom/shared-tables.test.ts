import { createLogger, type LogRecord } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { ZERO_HASH } from '@bcos-ts/protocol/internal'
import { createBlockTables } from '@bcos-ts/storage-crud'
import { expect, it } from 'vitest'
import { createNativeContracts, helloWorld, nativeAddress } from '../index.ts'
import { warningOfSharedTables } from './shared-tables.ts'

it('logs one warning with the remedy, also over several blocks', () => {
  const records: LogRecord[] = []
  const logger = createLogger({ isOn: () => true, write: (record) => void records.push(record) })
  const contracts = warningOfSharedTables(
    createNativeContracts({ builtIn: [], extensions: [helloWorld] }),
    logger,
  )
  const address = nativeAddress(helloWorld.address)
  for (const parentNumber of [0, 1]) {
    const tables = createBlockTables({
      storage: { select: () => [] },
      parentNumber,
      hash: suite.hash,
    })
    const session = contracts.open({ tables, suite, parentHash: ZERO_HASH, isFreeStorage: false })
    session.call({ address, input: selectorOf('get()', suite), origin: address, sender: address })
  }
  expect(records).toMatchObject([
    {
      level: 'warn',
      fields: { contract: 'HelloWorld.get', remedy: expect.stringContaining('defineContract') },
    },
  ])
})
