/** The node of a service gets other blocks than its journal has seen. Two development chains stand for the branches. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { systemClock, systemTimers } from '@bcos-ts/common'
import { httpTransport } from '@bcos-ts/sdk'
import { afterEach, beforeEach, expect, it } from 'vitest'
import type { ServiceClient } from '../src/internal.ts'
import { Journal } from '../src/store/journal.ts'
import { GROUP as group, type Members, startMembers } from './members.ts'
import { expectBalance, type quickTime, write } from './support.ts'

const time: typeof quickTime = {
  nowMs: () => systemClock.nowMs(),
  after: (delayMs, run) => systemTimers.after(delayMs <= 1000 ? 5 : delayMs, run),
}
const USD = { name: 'usd', decimals: 0, isPublic: true }

let first: Members
let second: Members
let bank: ServiceClient

const journalPath = (): string => join(first.initOf('bank').folder, 'service/local/journal')
const moveJournal = (): void => rmSync(journalPath(), { recursive: true })
const issue = (key = 'order') => write(bank, 'issue', { asset: 'usd', amount: '8' }, key)

async function restartOn({ nodeUrl: url }: Members, change?: () => unknown): Promise<void> {
  await bank?.gateway.close()
  await change?.()
  bank = first.open('bank', { parts: { transport: httpTransport({ url }), time } })
}

async function growSecond(): Promise<void> {
  const shop = second.open('shop')
  await write(shop, 'createAsset', { ...USD, name: 'eur' })
  while ((await second.client.getBlockNumber()) < (await first.client.getBlockNumber()))
    await write(shop, 'issue', { asset: 'eur', amount: '1' })
}

async function removeHashes(): Promise<void> {
  const journal = (await Journal.open(journalPath(), () => {}))!
  await journal.write([['note/1/seenBlocks', undefined]])
  await journal.close()
}

beforeEach(async () => {
  ;[first, second] = await Promise.all([startMembers(['bank']), startMembers(['shop'])])
  await restartOn(first)
  await write(bank, 'createAsset', USD)
})
afterEach(() => Promise.all([first.stop(), second.stop()]))

it.each([
  ['today', undefined],
  ['0.2.0', removeHashes],
])('reports no success that the chain lacks, with a journal of %s', async (_, change) => {
  const done = await issue()
  const expectStop = async (code: string): Promise<void> => {
    await restartOn(second, change)
    const error = { code, message: expect.stringContaining('move service/local/journal away') }
    await expect(issue()).rejects.toMatchObject(error)
    await expect(issue('new')).rejects.toMatchObject(error)
    await expect(bank.call('getOperation', { group, id: done.id })).rejects.toMatchObject(error)
    await expect(bank.call('listMessages', { group })).rejects.toMatchObject(error)
    const { items, gaps } = await bank.call('listOperations', { group })
    expect(gaps).toContainEqual(error.message)
    expect(items.map(({ outcome }) => outcome)).toEqual(['unknown', 'unknown'])
  }
  await expectStop('SERVICE_UNAVAILABLE')
  await growSecond()
  await expectStop('SERVICE_DAMAGED')

  await restartOn(first, change)
  expect(await issue()).toEqual(done)

  await restartOn(second, moveJournal)
  await write(bank, 'createAsset', USD)
  expect(await issue()).toEqual(await issue())
  await expectBalance(bank, 'usd', '8')
})

it('scans replaced blocks again without a stop, if it had no transaction in them', async () => {
  const { transaction } = await issue()
  await growSecond()
  const find = async () => (await bank.call('listOperations', { group, key: 'order' })).items
  await restartOn(second, moveJournal)
  expect(await find()).toEqual([])
  await restartOn(first)
  expect(await find()).toMatchObject([{ transaction }])
})
