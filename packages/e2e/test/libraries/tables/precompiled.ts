import { concatBytes } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { createNativeContracts, native, nativeAddress } from '@bcos-ts/precompiled'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { ZERO_HASH } from '@bcos-ts/protocol/internal'
import { createBlockTables } from '@bcos-ts/storage-crud'
import type { Row, Table } from '../table.ts'

const address = nativeAddress(0x5100)
const mark = native('mark(bytes32 word) returns (bytes32)', {
  criticalFields: (word) => [word.join()],
  run: (_, word) => word.fill(1, 16),
})
const session = createNativeContracts({
  builtIn: [],
  extensions: [
    {
      name: 'Marker',
      address: 0x5100,
      summary: '',
      memory: 'calldata',
      unknown: 'empty',
      functions: [mark],
    },
  ],
}).open({
  tables: createBlockTables({ storage: { select: () => [] }, parentNumber: 0, hash: suite.hash }),
  suite,
  parentHash: ZERO_HASH,
  isFreeStorage: false,
})
const bytes: Row['bytes'] = (random) => [
  concatBytes(selectorOf('mark(bytes32)', suite), random(32)),
]

export const table: Table = {
  rows: [
    {
      name: 'call of a session',
      bytes,
      call: (input) => session.call({ address, input, origin: address, sender: address }),
    },
    { name: 'criticalFields', bytes, call: (input) => session.criticalFields(address, input) },
  ],
  withoutRow: {},
}
