import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createLogger, systemTimers } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { withAllPages } from '@bcos-ts/fixtures/indexer/all-pages'
import {
  addressOf,
  blockOf,
  busyBlock,
  deployment,
  indexOf,
  LEDGER,
  sourceOf,
  TOKEN,
} from '@bcos-ts/fixtures/indexer/made-chain'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { expect, it, onTestFinished } from 'vitest'
import { createThreadedIndexer } from '../src/index.ts'
import type { Indexer } from '../src/indexer.ts'

/** Threads run the built code. */
/** It ends at a query for the address `end`. */
const PROGRAM = `
  import { serveThread } from '${fileOf('common', 'dist/threads.js').href}'
  import { standardSuite as suite } from '${fileOf('crypto', 'dist/index.js').href}'
  import { indexFolder, serveIndexThread } from '${fileOf('indexer', 'dist/internal.js').href}'
  await serveThread(async (path, owner) => {
    const index = await serveIndexThread({ place: indexFolder(path), suite }, owner)
    return { ...index, address: (filter) => filter.address === 'end' ? process.exit(1) : index.address(filter) }
  })`

const ROW = { table: '货物', key: 'a', row: 0, before: null, after: { note: '"\n' } }
const BLOCKS = [
  { ...blockOf(1, [deployment(addressOf(1), LEDGER, 'Ledger')]), rows: [ROW] },
  ...[2, 3].map((number) => busyBlock(number, 20, 5)),
]

function answersOf(paged: Indexer): Promise<unknown> {
  const index = withAllPages(paged)
  return Promise.all([
    index.status(),
    index.transactions(),
    index.events(),
    index.transfers(),
    index.balances({ holder: addressOf(1) }),
    index.tokens(),
    index.contracts(),
    index.rowChanges(),
    index.address({ address: LEDGER }),
  ])
}

it('has the same answers when every page ends early', async () => {
  let [nowMs, stepMs] = [0, 0]
  const index = await indexOf(BLOCKS, undefined, { nowMs: () => (nowMs += stepMs) })
  onTestFinished(() => index.stop())
  const expected = await answersOf(index)
  stepMs = 200
  expect((await index.transactions()).next).not.toBeNull()
  expect(await answersOf(index)).toEqual(expected)
})

it('answers on its own thread as on that of the chain, also after that thread has ended', async () => {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-index-'))
  const messages: string[] = []
  let restart = (): void => {}
  const index = createThreadedIndexer({
    source: sourceOf(BLOCKS),
    entry: new URL(`data:text/javascript,${encodeURIComponent(PROGRAM)}`),
    data: path,
    logger: createLogger({ isOn: () => true, write: ({ message }) => messages.push(message) }),
    timers: {
      ...systemTimers,
      after: (_, run) => {
        restart = run
        return () => {}
      },
    },
  })
  await index.start()
  onTestFinished(async () => {
    await index.stop()
    rmSync(path, { recursive: true })
  })
  const expected = await answersOf(await indexOf(BLOCKS))
  await index.reached(3)
  expect(await answersOf(index)).toEqual(expected)
  const ofToken = { addresses: new Set([TOKEN]), topics: [] }
  expect(await index.locateLogs(ofToken, 0, 3)).toEqual(
    await (await indexOf(BLOCKS)).locateLogs(ofToken, 0, 3),
  )
  await expect(index.transactions({ sender: 'x' })).rejects.toMatchObject({
    code: 'INDEX_INVALID_FILTER',
  })

  await expect(index.address({ address: 'end' })).rejects.toMatchObject({
    code: 'INDEX_UNAVAILABLE',
  })
  expect(await index.status()).toMatchObject({
    latestBlock: 3,
    problem: expect.stringContaining('ended'),
  })
  await until('the thread starts again', () => messages.some((one) => one.includes('starts again')))
  restart()
  await index.reached(3)
  expect(await answersOf(index)).toEqual(expected)
})
