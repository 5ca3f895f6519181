// @module-tag system
import { renameSync, rmSync } from 'node:fs'
import { recordOf, systemClock, systemTimers, to0x } from '@bcos-ts/common/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, startMembers } from '@bcos-ts/fixtures/service/members'
import { write } from '@bcos-ts/fixtures/service/set-up'
import { devAccountOf } from '@bcos-ts/node/internal'
import {
  auditHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  HiddenWallet,
  publicViewingKey,
  type RecordMemory,
  requireHiddenAuditor,
  verifyHiddenDisclosure,
} from '@bcos-ts/privacy'
import { referenceKeyOf, SealedReference, sealReference } from '@bcos-ts/privacy/internal'
import { accountOf, httpTransport, NativeContract, verifyEvidence } from '@bcos-ts/sdk'
import { memberPath } from '@bcos-ts/shell/internal'
import { parse } from 'csv-parse/sync'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { ServiceClient, Statement, StatementRequest } from '../src/internal.ts'
import { statementFile, wholeStatement } from '../src/statements/files.ts'
import { Period } from '../src/statements/period.ts'
import { below, Journal } from '../src/store/journal.ts'
import { Keys } from '../src/store/keys.ts'

const members = await startMembers(['bank', 'shop', 'rival', 'regulator'])
const { client } = members
const suite = await client.suite()
const voter = new NativeContract(
  { client, account: accountOf(devAccountOf(suite, 0).secretKey, suite) },
  HIDDEN_ASSET_ADDRESS,
)
/** The last block of each day from 1 March 2021 on. The node has the real time, so the link gives headers these days. */
const days: number[] = []
/** Changes what the node answers to a method. */
const faults = new Map<string, (answer: Record<string, unknown>) => unknown>()
let [requests, nowMs] = [0, systemClock.nowMs()]

function open(name: string): ServiceClient {
  const node = httpTransport({ url: members.nodeUrl })
  const request = async (method: string, params: readonly unknown[]): Promise<unknown> => {
    requests++
    const answer = await node.request(method, params)
    if (method !== 'getBlockHeaderByNumber' || days.length === 0)
      return faults.has(method) ? faults.get(method)?.(recordOf(answer)) : answer
    const day = days.filter((last) => last < Number(params[1])).length
    return { ...recordOf(answer), timestamp: `0x${Date.UTC(2021, 2, 1 + day, 20).toString(16)}` }
  }
  const time = { nowMs: () => nowMs, after: systemTimers.after.bind(systemTimers) }
  return members.open(name, { parts: { transport: { request, close: () => node.close() }, time } })
}

const [bank, shop, rival, regulator] = [
  open('bank'),
  open('shop'),
  open('rival'),
  open('regulator'),
]
const day = (number: number) => ({ since: `2021-03-0${number}`, until: `2021-03-0${number}` })
const linesOf = ({ movements }: Statement) =>
  movements.map((one) =>
    [one.kind, one.change, one.locked, one.reference ?? one.referenceProblem].join(' ').trim(),
  )

/** Nothing that the services have cached stays valid. */
async function refresh(): Promise<void> {
  const height = await client.getBlockNumber()
  await until(
    'the index has all blocks',
    async () => (await client.index.status()).indexedBlock >= height,
  )
  nowMs += 6000
}

async function statementOf(service: ServiceClient, request: StatementRequest): Promise<Statement> {
  await refresh()
  return service.call('getStatement', { group, since: '2021-01-01', timeZone: 'UTC', ...request })
}

async function walletOf(name: string, asset: string) {
  const keys = new Keys(members.initOf(name))
  const contract = new NativeContract(
    { client, account: await keys.account('main', suite) },
    HIDDEN_ASSET_ADDRESS,
  )
  return new HiddenWallet({ contract, asset, viewingKey: await keys.firstViewingKey() })
}

function withFault(...fault: Parameters<typeof faults.set>): void {
  faults.set(...fault)
  onTestFinished(() => faults.clear())
}

let addressOfShop = ''

beforeAll(async () => {
  await requireHiddenAuditor(
    voter,
    publicViewingKey(await new Keys(members.initOf('regulator')).firstViewingKey()),
  )
  for (const name of ['cny', 'usd']) {
    await write(bank, 'createAsset', { name, decimals: 2, isPublic: name === 'usd' })
    await refresh()
    await write(bank, 'issue', { asset: name, amount: '1000' })
  }
  for (const one of [rival, shop])
    addressOfShop =
      (await write(one, 'openAccount', { name: 'main', asset: 'cny' })).result?.address ?? ''
  await refresh()
})
afterAll(() => members.stop())

it.each(['cny', 'usd'])(
  'shows a reference in %s to payer, receiver and regulator alone',
  async (asset) => {
    const reference = '=订单<17>'
    const { transaction = '' } = await write(bank, 'pay', {
      to: 'shop',
      amount: '25',
      asset,
      reference,
    })
    await refresh()
    const read = [bank, shop, regulator, rival].map(async (one) => {
      const [payment] = (await one.call('listPayments', { group, transaction })).items
      return payment?.reference ?? payment?.referenceProblem
    })
    expect(await Promise.all(read)).toEqual([reference, reference, reference, undefined])
    expect(
      (await shop.call('listMessages', { group })).items.findLast(({ kind }) => kind === 'payment')
        ?.payment,
    ).toMatchObject({ asset, reference })
  },
)

it('proves the reference to a third party, and no other text', async () => {
  const { disclosure, result } = await (await walletOf('shop', 'cny')).disclose(0)
  const file = await regulator.call('getEvidence', {
    group,
    transaction: result.receipt.transactionHash,
    disclose: true,
  })
  const proven = verifyEvidence(file.evidence, { blockHash: await client.getBlockHashByNumber(0) })
  for (const one of [disclosure, file.disclosure])
    expect(verifyHiddenDisclosure(one, proven).reference).toBe('=订单<17>')
  expect(() => verifyHiddenDisclosure({ ...disclosure, reference: '18' }, proven)).toThrow(
    'its reference',
  )
})

it('has every kind of movement, for owner and regulator, also without the history of state', async () => {
  const [buyer, seller] = [await walletOf('bank', 'cny'), await walletOf('shop', 'cny')]
  const offer = (amount: bigint) =>
    buyer.offerSwap({
      to: addressOfShop,
      amount,
      expiresAt: Math.floor(nowMs) + 86_400_000,
      price: { asset: 'cny', amount: 100n },
    })
  const taken = await offer(7000n)
  days.push(await client.getBlockNumber())
  const declined = await offer(500n)
  await seller.collect()
  await seller.takeSwap(taken.id, { amount: 7000n, price: { wallet: seller, amount: 100n } })
  await write(shop, 'releaseOffer', { offer: declined.id })
  for (const asset of ['cny', 'usd'])
    await write(bank, 'redeem', { asset, amount: '6', reference: '007' })
  days.push(await client.getBlockNumber())
  for (const asset of ['cny', 'usd']) await write(bank, 'issue', { asset, amount: '3', to: 'bank' })
  for (const hasHistory of [true, false]) {
    if (!hasHistory) withFault('callAtBlock', () => null)
    for (const reader of [bank, regulator]) {
      const hidden = await statementOf(reader, { asset: 'cny', member: 'bank', ...day(2) })
      expect(hidden).toMatchObject({
        opening: { balance: '975.00', locked: '70.00' },
        closing: { balance: '900.00', locked: '0.00' },
        isFinal: true,
      })
      expect(hidden.gaps).toBeUndefined()
      expect(linesOf(hidden)).toEqual([
        'lock 0.00 75.00',
        'sale -70.00 5.00',
        'sale 1.00 5.00',
        'release 0.00 0.00',
        'redemption -6.00 0.00 007',
      ])
      const inShanghai = await statementOf(reader, {
        asset: 'usd',
        member: 'bank',
        ...day(3),
        timeZone: 'Asia/Shanghai',
      })
      expect([inShanghai.opening.balance, ...linesOf(inShanghai)]).toEqual([
        '975.00',
        'redemption -6.00 0.00 007',
      ])
    }
  }
  await expect(statementOf(rival, { asset: 'cny', member: 'bank' })).rejects.toThrow(
    'no viewing key',
  )
})

it('joins its parts, and writes files that keep every text as text', async () => {
  const statement = await statementOf(bank, { asset: 'cny' })
  const joined = await wholeStatement((part) =>
    bank.call('getStatement', {
      group,
      asset: 'cny',
      since: '2021-01-01',
      timeZone: 'UTC',
      ...part,
      limit: 1,
    }),
  )
  expect(joined).toEqual(statement)
  const rows = parse<Record<string, string>>(statementFile(statement, { format: 'csv' }).text, {
    columns: true,
    bom: true,
  })
  expect(rows.map((row) => row['reference']).filter(Boolean)).toEqual(["'=订单<17>", "'007"])
  expect(rows.reduce((sum, row) => sum + Number(row['change']), 0)).toBe(903)
  const { text } = statementFile(statement, { format: 'camt053' })
  expect(text).toContain('<Cd>CLBD</Cd></CdOrPrtry></Tp><Amt Ccy="CNY">903.00</Amt>')
  expect(text).toContain('<Ustrd>=订单&#60;17&#62;</Ustrd></RmtInf></TxDtls>')
  expect(text).not.toContain('<AddtlTxInf>0x')
  const fine = { ...statement, opening: { balance: '0.000001', locked: '0' } }
  expect(() => statementFile(fine, { format: 'camt053' })).toThrow('is not rounded')
})

it.each(['cny', 'usd'])('is an error if the index lacks a movement of %s', async (asset) => {
  withFault('findTransfers', (page) => ({ ...page, items: [page['items']].flat().slice(1) }))
  for (const reader of [bank, regulator])
    await expect(statementOf(reader, { asset, member: 'bank' })).rejects.toMatchObject({
      code: 'SERVICE_UNBALANCED',
    })
})

it.each([
  [{ knownHighestNumber: 9999 }, 'is behind its group'],
  [{ nodeId: 'ab'.repeat(64) }, 'is cut off'],
])('warns in every answer of a node with the status %j', async (change, words) => {
  withFault('getSyncStatus', (status) => ({ ...status, ...change }))
  const statement = await statementOf(bank, { asset: 'usd' })
  for (const answer of [
    statement,
    await bank.call('listBalances', { group }),
    await bank.call('getAsset', { group, asset: 'usd' }),
  ])
    expect(answer).toMatchObject({ gaps: [expect.stringContaining(words)] })
  await expect(bank.call('getAsset', { group, asset: 'eur' })).rejects.toThrow(words)
  expect(statementFile(statement, { format: 'csv' }).text).toContain('INCOMPLETE')
  expect(() => statementFile(statement, { format: 'camt053' })).toThrow(words)
})

it('shows no reader a reference from which the payer has left one out', async () => {
  const account = await new Keys(members.initOf('bank')).account('main', suite)
  const { asset, movements } = await statementOf(shop, { asset: 'usd' })
  const honest = await client.getTransactionByHash(movements[0]?.transaction ?? '')
  const { readers } = SealedReference.of(honest!.extraData)!
  const other = referenceKeyOf(publicViewingKey(createViewingKey()))
  for (const keys of [readers.with(1, other), readers.with(2, other), readers.slice(0, 2)])
    await client.send(account, {
      to: asset.token!.slice(2),
      data: honest!.input,
      extraData: sealReference('a bribe', { from: honest!.from, to: addressOfShop }, keys),
    })
  for (const reader of [bank, shop, regulator])
    expect(linesOf(await statementOf(reader, { asset: 'usd', member: 'shop', ...day(3) }))).toEqual(
      Array.from({ length: 3 }, () => 'payment 25.00 0.00 invalid'),
    )
})

it('needs at most 1.5 times the requests for a day after ten times the payments', async () => {
  const costs: number[][] = []
  const account = await new Keys(members.initOf('bank')).account('main', suite)
  const { transaction = '' } = await write(bank, 'issue', { asset: 'cny', amount: '1' })
  const { to, input: data } = (await client.getTransactionByHash(transaction))!
  for (const count of [0, 72]) {
    await Promise.all(
      Array.from({ length: count }, () => client.send(account, { to: to.slice(2), data })),
    )
    days.push(await client.getBlockNumber())
    await statementOf(regulator, { asset: 'cny', member: 'bank', ...day(days.length) })
    await write(bank, 'pay', { to: 'shop', amount: '1', asset: 'cny', reference: 'daily' })
    costs.push([])
    for (const reader of [bank, regulator]) {
      requests = 0
      const { movements } = await statementOf(reader, {
        asset: 'cny',
        member: 'bank',
        ...day(days.length + 1),
      })
      expect(movements).toHaveLength(1)
      costs.at(-1)?.push(requests)
    }
  }
  for (const at of [0, 1]) expect(costs[1]![at]).toBeLessThanOrEqual(1.5 * costs[0]![at]!)
})

it('adds the records again when the blocks of its running sums are replaced', async () => {
  const read = async () => {
    requests = 0
    const { opening } = await statementOf(regulator, {
      asset: 'cny',
      member: 'bank',
      ...day(days.length + 1),
    })
    return { opening, requests }
  }
  const before = await read()
  withFault('getBlockHashByNumber', () => `0x${'ab'.repeat(32)}`)
  const after = await read()
  expect(after.opening).toEqual(before.opening)
  expect(after.requests).toBeGreaterThan(before.requests + 72)
})

it('reads a hidden payment once, and shows its amount only while it has the key', async () => {
  const { folder } = members.initOf('regulator')
  const key = memberPath(folder, 'viewingKey')
  const list = async () =>
    (await regulator.call('listPayments', { group, all: true, limit: 1 })).items[0]
  const expectNoAmountWithoutKey = async () => {
    renameSync(key, `${key}.away`)
    expect(await list().finally(() => renameSync(`${key}.away`, key))).not.toHaveProperty('amount')
  }
  rmSync(memberPath(folder, 'readings'), { recursive: true })
  await expectNoAmountWithoutKey()
  const first = await list()
  expect(first).toMatchObject({ amount: '1.00', smallestUnits: '100', reference: 'daily' })
  await expectNoAmountWithoutKey()
  withFault('getTransactionReceipt', () => null)
  expect(await list()).toEqual(first)
  // A restored chain can have another ciphertext in the same place.
  withFault('findTransfers', (page) =>
    JSON.parse(JSON.stringify(page).replace('"encryptedAmount":"0x0', '"encryptedAmount":"0x1')),
  )
  await expect(list()).rejects.toMatchObject({ code: 'SERVICE_NOT_FOUND' })
})

it('keeps no false answer about a reference', async () => {
  const { transaction } = await write(bank, 'pay', {
    to: 'shop',
    amount: '1',
    asset: 'cny',
    reference: 'true',
  })
  const honest = (await client.getTransactionByHash(transaction!))!
  const { readers } = SealedReference.of(honest.extraData)!
  const forged = sealReference('false', { from: honest.from, to: addressOfShop }, readers)
  const read = async () =>
    (await shop.call('listPayments', { group, transaction })).items[0]?.reference
  await refresh()
  for (const [extraData, shown] of [
    ['0x', undefined],
    [to0x(forged), 'false'],
  ]) {
    withFault('getTransactionByHash', (answer) => ({ ...answer, extraData }))
    expect(await read()).toBe(shown)
  }
  faults.clear()
  expect(await read()).toBe('true')
})

it('audits the same records with a memory, in any range of blocks', async () => {
  const viewingKey = await new Keys(members.initOf('regulator')).firstViewingKey()
  const kept = new Map<string, string>()
  const memory: RecordMemory = async (_, name) => ({
    text: kept.get(name),
    keep: (text) => void kept.set(name, text),
  })
  const all = await auditHiddenAsset(voter, { asset: 'cny', viewingKey })
  expect(all.length).toBeGreaterThan(64)
  const blockAt = (at: number): number => all.at(at)!.blockNumber
  for (const [first, last] of [
    [0, -1],
    [0, -1],
    [1, 3],
    [3, -2],
    [-1, -1],
    [3, 1],
  ] as const) {
    const [fromBlock, toBlock] = [blockAt(first), blockAt(last)]
    expect(
      await auditHiddenAsset(voter, { asset: 'cny', viewingKey, fromBlock, toBlock, memory }),
    ).toEqual(all.filter(({ blockNumber }) => fromBlock <= blockNumber && blockNumber <= toBlock))
  }
})

it('keeps references readable when the group requires another auditor', async () => {
  await requireHiddenAuditor(voter, publicViewingKey(createViewingKey()), { endsEarlierKeys: true })
  await Promise.all([shop, regulator].map((one) => one.gateway.close()))
  const path = memberPath(members.initOf('regulator').folder, 'journal')
  const journal = (await Journal.open(path, () => {}))!
  const lengths = new Set<number>()
  for await (const [, entry] of journal.entries(below('sealedSums/'))) lengths.add(entry.length)
  await journal.close()
  expect([...lengths], 'all running sums are encrypted to one length').toEqual([216])
  for (const reader of [open('shop'), open('regulator')])
    expect(linesOf(await statementOf(reader, { asset: 'usd', member: 'shop' }))[0]).toBe(
      'payment 25.00 0.00 =订单<17>',
    )
})

it('waits for the first transaction of a new receiver, which shows its key', async () => {
  const young = await startMembers(['bank', 'shop'])
  onTestFinished(() => young.stop())
  let searches = 0
  const request = async (method: string, params: readonly unknown[]): Promise<unknown> => {
    const isSearch = method === 'findTransactions' && JSON.stringify(params).includes(address)
    if (isSearch && ++searches === 3)
      await write(receiver, 'createAsset', { name: 'usd', decimals: 0, isPublic: true })
    return young.client.transport.request(method, params)
  }
  const receiver = young.open('shop')
  const address = (await write(receiver, 'openAccount', { name: 'main' })).result!.address!.slice(2)
  const payer = young.open('bank', { parts: { transport: { request, close: async () => {} } } })
  await write(payer, 'createAsset', { name: 'eur', decimals: 0, isPublic: true })
  const { result } = await write(payer, 'issue', {
    asset: 'eur',
    amount: '5',
    to: 'shop',
    reference: 'deposit',
  })
  expect([searches > 2, result?.isReferencePrivate]).toEqual([true, undefined])
})

it('uses the national signing key of a receiver without a viewing key, and says if it has neither', async () => {
  const national = await startMembers(['bank', 'shop'], { isGuomi: true })
  onTestFinished(() => national.stop())
  const [payer, receiver] = [national.open('bank'), national.open('shop')]
  await write(receiver, 'openAccount', { name: 'main' })
  await write(payer, 'createAsset', { name: 'usd', decimals: 0, isPublic: true })
  const request = { asset: 'usd', amount: '5', to: 'shop', reference: 'deposit' }
  expect((await write(payer, 'issue', request)).result).toEqual({ isReferencePrivate: true })
  await write(receiver, 'pay', { ...request, to: 'bank', reference: 'back' })
  const wanted = { group, asset: 'usd', member: 'shop', since: '2021-01-01' }
  for (const reader of [payer, receiver])
    expect(linesOf(await reader.call('getStatement', wanted))).toEqual([
      'issue 5 0',
      'payment -5 0 back',
    ])
  const { items } = await payer.call('listPayments', { group })
  expect(items.map(({ reference }) => reference)).toEqual(['back', 'deposit'])
})

it.each([
  ['Europe/Berlin', '2021-03-28', '00:00:00+01:00', 23],
  ['America/Santiago', '2021-09-05', '01:00:00-03:00', 23],
  ['America/Havana', '2021-11-07', '00:00:00-04:00', 25],
  ['Asia/Kathmandu', '2021-01-01', '00:00:00+05:45', 24],
])('knows the day in %s on %s', (timeZone, since, start, hours) => {
  const period = new Period({ timeZone, since, until: since }, nowMs)
  expect(period.localTime(period.startMs)).toBe(`${since}T${start}`)
  expect(period.endMs + 1 - period.startMs).toBe(hours * 3_600_000)
})

it.each([
  { since: '2021-02-30' },
  { since: '9999-01-01' },
  { until: '2020-12-31' },
  { timeZone: 'CST' },
  { timeZone: 'Mars' },
])('refuses %j', async (change) => {
  await expect(statementOf(bank, { asset: 'usd', ...change })).rejects.toMatchObject({
    code: 'SERVICE_INVALID_REQUEST',
  })
})
