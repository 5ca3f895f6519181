import { mkdtempSync, rmSync, statfsSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { silentLogger } from '@bcos-ts/common'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { daysUntilFull, recordDiskUse } from './disk-growth.ts'

const DAY_MS = 86_400_000
let folder = ''

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-growth-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

it('has a forecast once a group has run for a day, and none after weeks without a block', async () => {
  const listeners: (() => void)[] = []
  const chain = {
    onCommit: (listener: (event: never) => void) => (
      listeners.push(listener as () => void),
      () => {}
    ),
  }
  await recordDiskUse(folder, {
    chain,
    clock: { nowMs: () => DAY_MS },
    logger: silentLogger,
  }).start()
  listeners[0]!()
  expect([1.5, 2, 40].map((days) => typeof daysUntilFull(folder, days * DAY_MS))).toEqual([
    'undefined',
    'number',
    'undefined',
  ])
})

it('divides the free bytes by the growth of the last four weeks', () => {
  const { blocks, bfree, bavail } = statfsSync(folder)
  // The disk was empty ten days ago. Older samples and damaged lines do not count.
  writeFileSync(join(folder, '.disk-use'), `0 ${2 ** 50}\nx\n${40 * DAY_MS} 0\n`)
  const expected = (10 * bavail) / (blocks - bfree)
  expect(daysUntilFull(folder, 50 * DAY_MS)! / expected).toBeCloseTo(1, 0)
  writeFileSync(join(folder, '.disk-use'), `${40 * DAY_MS} ${2 ** 50}\n`)
  expect(daysUntilFull(folder, 50 * DAY_MS)).toBe(Infinity)
})
