import { standardSuite as suite } from '@bcos-ts/crypto'
import { hashHeader } from '@bcos-ts/protocol'
import { encodeProof, encodeSigners } from '@bcos-ts/relay'
import { HEADER, KEYS, SEALERS } from '../samples.ts'
import type { Table } from '../table.ts'

const header = { ...HEADER, sealerList: SEALERS }

export const table: Table = {
  rows: [
    {
      name: 'encodeSigners',
      runs: 1,
      bytes: () => [suite.sign(hashHeader(header, suite), KEYS)],
      call: (signature) => encodeSigners({ header, signatures: [{ index: 0, signature }] }, suite),
    },
    {
      name: 'encodeProof',
      bytes: (random) => [random(33)],
      call: (leaf) => encodeProof(0, [{ left: [], right: [leaf] }]),
    },
  ],
  withoutRow: {},
}
