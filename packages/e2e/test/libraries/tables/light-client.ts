import { standardSuite as suite } from '@bcos-ts/crypto'
import { ChainFollower, isIncluded, signersOf } from '@bcos-ts/light-client/internal'
import { hashHeader, merkleRoot } from '@bcos-ts/protocol'
import { HEADER, KEYS, SEALERS } from '../samples.ts'
import type { Table } from '../table.ts'

const HASH = hashHeader(HEADER, suite)
const source = { height: async () => 0, header: async () => ({ header: HEADER, signatures: [] }) }

export const table: Table = {
  rows: [
    {
      name: 'signersOf',
      runs: 1,
      bytes: () => [HASH, suite.sign(HASH, KEYS)],
      call: (hash, signature) => signersOf(hash, [{ index: 0, signature }], SEALERS, suite),
    },
    {
      name: 'isIncluded',
      bytes: () => [HASH, merkleRoot([HASH], suite)],
      call: (hash, root) =>
        isIncluded({ index: 0, hash, root, proof: [{ left: [], right: [] }] }, suite),
    },
    {
      name: 'ChainFollower',
      bytes: () => [HASH],
      call: (hash) => {
        const follower = new ChainFollower({
          suite,
          source,
          trusted: { number: 0, hash, sealers: SEALERS },
        })
        return () => follower.header(0)
      },
    },
  ],
  withoutRow: {},
}
