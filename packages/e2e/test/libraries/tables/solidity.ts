import { linkCode } from '@bcos-ts/solidity'
import type { Table } from '../table.ts'

const library = { name: 'Sums', abi: [], code: new Uint8Array(), warnings: [] }

export const table: Table = {
  rows: [
    {
      name: 'linkCode',
      bytes: (random) => [random(30, 99), random(20)],
      call: (code, address) =>
        linkCode({ ...library, code, libraries: [{ library, positions: [3] }] }, [address]),
    },
  ],
  withoutRow: {},
}
