import { bytesArgument } from '@bcos-ts/common/internal'
import type { Table } from '../table.ts'

export const table: Table = {
  rows: [
    {
      name: 'bytesArgument',
      bytes: (random) => [random(32)],
      call: (key) => bytesArgument(key, 'key', 32),
      view: 'Its comment says so.',
    },
  ],
}
