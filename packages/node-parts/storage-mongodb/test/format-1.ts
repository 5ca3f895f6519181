/** The rows in `format-1.json.gz`, a database of format 1 that every later release must open. */
import { utf8ToText } from '@bcos-ts/common'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { rowOf } from './random-blocks.ts'

export const FORMAT_1_FILE: URL = new URL('format-1.json.gz', import.meta.url)

/** After block 1, which has changed one row of `many`. In the order of a scan. */
export const FORMAT_1_ROWS: readonly RowsOfKey[] = [
  {
    table: 'u_$t',
    key: '\0\xff',
    rows: [
      rowOf(3, 0, [
        ['a.b', '\xfe'],
        ['__proto__', utf8ToText('表')],
      ]),
    ],
  },
  { table: 'u_t', key: 'k'.repeat(1000), rows: [rowOf(4, 0, [])] },
  { table: 'u_t', key: 'large', rows: [rowOf(5, 0, [['v', 'x'.repeat(1_100_000)]])] },
  {
    table: 'u_t',
    key: 'many',
    rows: Array.from({ length: 200 }, (_, i) => rowOf(10 + i, 1, [['v', 'y'.repeat(500)]])),
  },
]
