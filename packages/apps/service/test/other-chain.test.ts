/** The node of a service gets other blocks than its journal has seen. Two development chains stand for the branches. */
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { systemClock, systemTimers } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { expectBalance, type quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { httpTransport, NoConnectionError, RpcError } from '@bcos-ts/sdk/internal'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import type { ServiceClient } from '../src/internal.ts'
import { Journal } from '../src/store/journal.ts'
import { writeRaw } from './raw-journal.ts'

const time: typeof quickTime = {
  nowMs: () => systemClock.nowMs(),
  after: (delayMs, run) => systemTimers.after(delayMs <= 1000 ? 5 : delayMs, run),
}
const NO_ANSWER = new NoConnectionError('the node', 'no answer in time', { wasSent: true })
const USD = { name: 'usd', decimals: 0, isPublic: true }

/** The methods that the node does not answer. */
const failures = new Map<string, Error>()

let first: Members
let second: Members
let bank: ServiceClient

const journalPath = (): string => join(first.initOf('bank').folder, 'service/local/journal')
const moveJournal = (): void => rmSync(journalPath(), { recursive: true })
const issue = (key = 'order') => write(bank, 'issue', { asset: 'usd', amount: '8' }, key)

async function restartOn({ nodeUrl: url }: Members, change?: () => unknown): Promise<void> {
  await bank?.gateway.close()
  await change?.()
  const node = httpTransport({ url })
  const request = (method: string, params: readonly unknown[]): Promise<unknown> =>
    failures.has(method) ? Promise.reject(failures.get(method)) : node.request(method, params)
  bank = first.open('bank', { parts: { transport: { request, close: () => node.close() }, time } })
}

async function growSecond(): Promise<void> {
  const shop = second.open('shop')
  await write(shop, 'createAsset', { ...USD, name: 'eur' })
  while ((await second.client.getBlockNumber()) < (await first.client.getBlockNumber()))
    await write(shop, 'issue', { asset: 'eur', amount: '1' })
}

const removeHashes = () => changeJournal('note/1/seenBlocks', undefined)

async function changeJournal(key: string, value: string | undefined): Promise<void> {
  const journal = (await Journal.open(journalPath(), () => {}))!
  await journal.write([[key, value]])
  await journal.close()
}

beforeEach(async () => {
  failures.clear()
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
  failures.set('getTransactionReceipt', NO_ANSWER)
  await expectStop('SERVICE_DAMAGED')
  failures.clear()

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

it('pays with a journal of 0.2.0 while the archive with its last block fails or hangs', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
  onTestFinished(() => warn.mockRestore())
  for (const error of [
    new RpcError('getBlockByNumber', -32_603, 'check storage.archive'),
    NO_ANSWER,
  ]) {
    failures.set('getBlockByNumber', error)
    await restartOn(first, removeHashes)
    await issue(error.code)
    expect(warn).toHaveBeenLastCalledWith(expect.stringContaining(error.message))
  }
  await expectBalance(bank, 'usd', '16')
})

async function incomeOn({ client }: Members, cursor?: string) {
  const height = await client.getBlockNumber()
  await until(
    'the index has all blocks',
    async () => (await client.index.status()).indexedBlock >= height,
  )
  const { items, next, gaps } = await bank.call('listMessages', { group, cursor })
  return { ids: items.filter(({ kind }) => kind === 'payment').map(({ id }) => id), next, gaps }
}

it('reports each payment at a replaced height once, with a new id, and names the gap', async () => {
  for (const key of ['a', 'b']) await issue(key)
  const old = await incomeOn(first)
  const unstamped = old.next?.split('_')[0]
  expect(await incomeOn(first, unstamped)).toEqual({ ids: [], next: old.next })

  await restartOn(second, moveJournal)
  for (const next of [old.next, unstamped])
    expect(await incomeOn(second, next)).toEqual({
      ids: [],
      next,
      gaps: [expect.stringContaining('ends at block')],
    })

  await write(bank, 'createAsset', USD)
  await issue('c')
  const shorter = await incomeOn(second, old.next)
  expect(shorter.gaps).toEqual([expect.stringContaining('has replaced blocks')])
  for (const key of ['d', 'e']) await issue(key)
  const rest = await incomeOn(second, shorter.next)
  expect(rest.gaps).toBeUndefined()
  const ids = [...shorter.ids, ...rest.ids]
  expect(await incomeOn(second, old.next)).toEqual({ ids, next: rest.next, gaps: shorter.gaps })
  expect([ids.length, new Set([...old.ids, ...ids]).size]).toEqual([3, 5])
})

it('reads a cursor and the seen blocks in the form of 0.3.0', async () => {
  await issue()
  const { hash, timestamp } = await first.client.getBlockHeaderByNumber(1)
  const same = await incomeOn(first, `2.0_${hash.slice(-12)}-${timestamp}-0`)
  expect(same).toEqual({ ids: [expect.any(String)], next: expect.any(String) })
  expect(await incomeOn(first, '2.0_0123456789ab-1600000000000-99')).toMatchObject({
    ids: [expect.stringContaining(`${same.ids[0]}-`)],
    gaps: [expect.stringContaining('has replaced blocks')],
  })

  const store = (seen: string) => () =>
    changeJournal('note/1/seenBlocks', `{"head":[1,"${seen}"],"own":[[1,"${seen}"]]}`)
  await restartOn(first, store(hash))
  await issue()
  await restartOn(first, store(`0x${'ab'.repeat(32)}`))
  await expect(issue()).rejects.toMatchObject({ code: 'SERVICE_DAMAGED' })
})

it('erases the unencrypted sums of an older journal from its files', async () => {
  const sum = '918273645'
  const hasSum = () =>
    readdirSync(journalPath()).some((name) => readFileSync(join(journalPath(), name)).includes(sum))
  await restartOn(first, async () => {
    await writeRaw(journalPath(), {
      format: undefined,
      'sums/1/0x01/cny/0000000000000002': `{"count":1,"sum":"${sum}","last":"2 5"}`,
    })
    expect(hasSum()).toBe(true)
  })
  await issue()
  await bank.gateway.close()
  expect(hasSum()).toBe(false)
})
