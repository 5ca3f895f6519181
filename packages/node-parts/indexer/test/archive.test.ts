// @module-tag system
/** An index whose older volumes are in the archive of its group. */
import { systemTimers, type Timers, utf8 } from '@bcos-ts/common'
import { ManualClock, until } from '@bcos-ts/common/internal/testing'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { withAllPages } from '@bcos-ts/fixtures/indexer/all-pages'
import {
  addressOf,
  busyBlock,
  indexOf,
  memoryPlace,
  sourceOf,
  START_MS,
  suite,
} from '@bcos-ts/fixtures/indexer/made-chain'
import type { ByteStore, ChainIndex } from '@bcos-ts/protocol/ports'
import { expect, it, onTestFinished } from 'vitest'
import type { IndexerInit } from '../src/follower.ts'
import { createIndexer } from '../src/index.ts'

const timers: Timers = { after: (ms, run) => systemTimers.after(ms / 100, run) }
/** Two full volumes of transactions and of events, and then small blocks. */
const BLOCKS = Array.from({ length: 400 }, (_, at) => busyBlock(at + 1, at < 15 ? 5000 : 2, 300))

const answersOf = (index: ChainIndex) =>
  Promise.all([
    index.transactions({ sender: addressOf(7) }),
    index.transactions({ sender: addressOf(7), fromBlock: 5, toBlock: 9, order: 'oldest' }),
    index.transfers({ from: addressOf(8), toTime: START_MS + 9000 }),
    index.events({ fromBlock: 14, toBlock: 14, limit: 1000 }),
  ])

async function bytesOf(store: ByteStore): Promise<number> {
  let bytes = 0
  await store.start()
  for await (const [, value] of store.range()) bytes += value.length
  return bytes
}

it('answers as before, is much smaller, and says when the archive is missing', async () => {
  const whole = memoryPlace()
  const reference = await indexOf(BLOCKS, whole)
  const expected = await answersOf(withAllPages(reference))
  await reference.stop()
  expect(expected.map(({ items }) => items.length > 50)).toEqual([true, true, true, true])

  const files = new Map<string, Uint8Array>()
  let [height, nowMs, isFull] = [15, 0, true]
  const archive: IndexerInit['archive'] = {
    distance: 2,
    cipher: createEntryCipher(suite, utf8('data key')),
    lastBlock: async () => height - 2,
    write: async (name, bytes) => void files.set(name, isFull ? bytes.subarray(1) : bytes),
    read: async (name) => files.get(name) ?? Promise.reject(new Error('no such file')),
  }
  const place = memoryPlace()
  const start = async () => {
    const source = { ...sourceOf(BLOCKS), height: () => height }
    const clock = { nowMs: () => (nowMs += 3000) }
    const index = createIndexer({
      source,
      place,
      archive,
      suite,
      timers,
      clock,
      workClock: new ManualClock(),
    })
    await index.start()
    onTestFinished(() => index.stop())
    await index.reached(height)
    return index
  }
  const advanceUntil = (what: string, isDone: () => boolean) =>
    until(what, async () => {
      await first.reached((height = Math.min(height + 1, BLOCKS.length - 1)))
      return isDone()
    })
  const first = await start()
  await advanceUntil('a file was written, but cut short', () => files.size > 0)
  isFull = false
  const head = () => place.store.get(utf8('events/archived'))?.[0]
  await advanceUntil('both volumes of events have moved', () => head() === utf8('2')[0])
  await first.reached((height = BLOCKS.length))
  await first.stop()
  expect((await bytesOf(place.store)) / (await bytesOf(whole.store))).toBeLessThan(0.2)

  const second = await start()
  expect(await answersOf(withAllPages(second))).toEqual(expected)
  await second.stop()

  files.clear()
  const third = withAllPages(await start())
  expect((await third.transactions({ fromBlock: 399 })).items).toHaveLength(4)
  await expect(third.transactions({ toBlock: 3 })).rejects.toMatchObject({
    code: 'INDEX_UNAVAILABLE',
    message: expect.stringContaining('no such file'),
  })
})
