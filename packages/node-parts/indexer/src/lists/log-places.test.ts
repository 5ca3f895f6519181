import { toHex } from '@bcos-ts/common'
import {
  addressOf,
  blockOf,
  busyBlock,
  indexOf,
  LEDGER,
  TOKEN,
  transferLog,
  wordOf,
} from '@bcos-ts/fixtures/indexer/made-chain'
import { isMatch, type LogPattern } from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { expect, it, onTestFinished } from 'vitest'

const patternOf = (addresses: readonly string[], ...topics: string[][]): LogPattern => ({
  addresses: new Set(addresses),
  topics: topics.map((values) => new Set(values)),
})
const party = (n: number): string => toHex(wordOf(addressOf(n)))

it.each([0, 200])(
  'names all receipts up to its last block, in two volumes, if each step takes %i ms',
  async (stepMs) => {
    const blocks = Array.from({ length: 120 }, (_, at) => busyBlock(at + 1, 300, 5000))
    let nowMs = 0
    const index = await indexOf(blocks, undefined, { nowMs: () => (nowMs += stepMs) })
    onTestFinished(() => index.stop())
    const patterns = [
      patternOf([TOKEN]),
      patternOf([LEDGER]),
      patternOf([TOKEN, LEDGER], [], [party(7), party(8)]),
      patternOf([], [], [], [party(9)]),
      patternOf([addressOf(3)]),
    ]
    for (const pattern of patterns) {
      for (const from of [0, 1, 50, 110, 116, 120, 121]) {
        const { lastBlock, receipts } = await index.locateLogs(pattern, from, 200)
        const expected = blocks
          .filter(({ number }) => number >= from && number <= lastBlock)
          .flatMap(({ number, receipts: all }) =>
            all.flatMap(({ logs }, at) =>
              logs.some((log) => isMatch(log, pattern)) ? [number, at] : [],
            ),
          )
        expect(receipts.flatMap(({ block, position }) => [block, position])).toEqual(expected)
        expect(lastBlock).toBeLessThanOrEqual(120)
        if (stepMs === 0) expect(lastBlock).toBeGreaterThanOrEqual(Math.min(from + 2, 120))
      }
    }
  },
)

it('names a receipt once, also with undone writes, and no payment without a log', async () => {
  const [sender, other] = [addressOf(1), addressOf(2)]
  const logs = [transferLog(sender, other, 1), transferLog(sender, other, 2)]
  const block = blockOf(1, [
    { sender, to: other },
    { sender, to: TOKEN, logs },
  ])
  const notes = [
    [0, [['coin', sender, other, '5']]],
    [1, [['undone']]],
  ] as const
  const index = await indexOf([{ ...block, hasCoin: true, notes }])
  onTestFinished(() => index.stop())
  const found = await index.locateLogs(patternOf([TOKEN, BALANCES_ADDRESS]), 0, 1)
  const { hashText } = block.transactions[1]!
  expect(found).toEqual({ lastBlock: 1, receipts: [{ block: 1, position: 1, hashText }] })
})
