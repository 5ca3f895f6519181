import { expect, it } from 'vitest'
import { FILE_BLOCKS } from './history-files.ts'
import { type HistoryLength, HistoryWindow } from './history-window.ts'

const HOUR_MS = 3_600_000

/** The number of blocks whose files stay after a long run. */
function keptBlocks(length: HistoryLength, blockMs: number, blockBytes: number): number {
  const window = new HistoryWindow(length)
  const files = 10_000
  let first = 0
  for (let file = 0; file < files; file++) {
    const next = (file + 1) * FILE_BLOCKS
    window.add({ file, size: FILE_BLOCKS * blockBytes, mtimeMs: next * blockMs })
    first = Math.max(first, window.firstKept(next))
  }
  return (files - first) * FILE_BLOCKS
}

it.each([
  ['a day at ten blocks a second', keptBlocks({}, 100, 170), 864_128],
  ['1,024 blocks at one an hour', keptBlocks({}, HOUR_MS, 170), 1024],
  ['1 GiB of full blocks', keptBlocks({}, 100, 131_072), 8192],
  ['1,024 blocks, however large', keptBlocks({}, 100, 2 ** 24), 1024],
  ['a bounded number of blocks while it synchronises', keptBlocks({}, 0, 170), 2 ** 20],
  ['a configured number of quick blocks', keptBlocks({ blocks: 1024 }, 100, 170), 1024],
  [
    'a configured number of slow and large blocks',
    keptBlocks({ blocks: 2048 }, HOUR_MS, 2 ** 24),
    2048,
  ],
  ['no more than the blocks of the database', keptBlocks({ blocksMax: 256 }, 100, 170), 256],
  ['all blocks', keptBlocks({ blocks: Infinity }, HOUR_MS, 2 ** 24), 1_280_000],
])('keeps %s', (_, kept, blocks) => {
  expect(kept).toBe(blocks)
})
