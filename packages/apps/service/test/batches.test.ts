// @module-tag system
import { cpSync, renameSync, rmSync } from 'node:fs'
import { until } from '@bcos-ts/common/internal/testing'
import { GROUP as group, type Members, startMembers } from '@bcos-ts/fixtures/service/members'
import { cancelLatest, interruptedAfter } from '@bcos-ts/fixtures/service/run-command'
import { quickTime, write } from '@bcos-ts/fixtures/service/set-up'
import { memberPath } from '@bcos-ts/shell/internal'
import { Prng } from '@bcos-ts/testing/simulator'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Actor } from '../src/index.ts'
import { type Api, type ListBatch, LOCAL_ACTOR, ServiceClient } from '../src/internal.ts'
import { payUnbatchedRow } from './unbatched-rows.ts'

type Options = Partial<Api['payList'][0]>

const person = (name: string): Actor => ({ name, credential: name, isPerson: true })
const ann = person('ann')
const bo = person('bo')
const erp = { ...person('erp'), isPerson: false }
let members: Members
let client: ServiceClient
let keys = 0

const open = (): ServiceClient => members.open('bank', { parts: { time: quickTime } })
const as = (actor: Actor): ServiceClient => new ServiceClient(client.gateway, actor)
const uploadOf = (name: string, text: string, options?: Options) => ({
  group,
  name,
  asset: 'cny',
  content: btoa(text),
  ...options,
})
const check = (...given: Parameters<typeof uploadOf>) =>
  client.call('checkList', uploadOf(...given))
const store = (
  name: string,
  text: string,
  options?: Options,
  actor = LOCAL_ACTOR,
): Promise<ListBatch> =>
  as(actor).call('payList', { ...uploadOf(name, text, options), wait: 0 }, { key: `list${keys++}` })
const rowsOf = async ({ id }: ListBatch) =>
  (await client.call('listBatchRows', { group, id })).items

async function ended({ id }: ListBatch): Promise<ListBatch> {
  const read = () => client.call('getBatch', { group, id, wait: 1 })
  await until('the batch has ended', async () => (await read()).outcome !== 'unknown')
  return read()
}

const balance = async (): Promise<number> =>
  Number((await client.call('listBalances', { group, asset: 'cny' })).items[0]?.amount)

/** Stops the service, does something to its journal, and starts it again. */
async function restart(change: (journal: string) => void = () => {}): Promise<void> {
  await client.gateway.close()
  change(memberPath(members.initOf('bank').folder, 'journal'))
  client = open()
}

/** Stores a list, and runs `meanwhile` when `count` rows are paid. */
async function interrupt(
  count: number,
  given: Parameters<typeof store>,
  meanwhile: () => Promise<unknown>,
): Promise<ListBatch> {
  let batch: ListBatch | undefined
  const pay = async () => {
    batch = await store(...given)
    await ended(batch).catch(() => {})
  }
  await interruptedAfter(count, given[0], pay, async () => {
    await until('the batch is stored', () => batch !== undefined)
    await meanwhile()
  })
  return ended(batch!)
}

beforeAll(async () => {
  members = await startMembers(['bank', 'shop', 'mill'])
  client = open()
  for (const name of ['shop', 'mill'])
    await write(members.open(name), 'openAccount', { name: 'main' })
  await write(client, 'createAsset', { name: 'cny', decimals: 0, isPublic: true })
  await write(client, 'issue', { asset: 'cny', amount: '100000000' })
})
afterAll(() => members.stop())

describe('a batch', { concurrent: false }, () => {
  it('is checked without an effect, with each refused row', async () => {
    expect(await check('a.csv', 'shop,1,,x\nnobody,2\nshop,-3')).toMatchObject({
      rows: [{ line: 1, to: 'shop', amount: '1', asset: 'cny', reference: 'x' }],
      refusals: [
        { line: 2, message: expect.stringContaining('no member') },
        {
          line: 3,
          message: expect.stringContaining('negative'),
          reason: 'negativeTypedAmount',
          values: { cell: '-3' },
        },
      ],
    })
    await expect(store('a.csv', 'shop,1\nnobody,2')).rejects.toThrow(/nothing was paid.*\nline 2/)
    expect((await client.call('listBatches', { group })).items).toEqual([])
  })

  it('pays only the rows of its check, and once for its key', async () => {
    const { digest } = await check('b', 'shop,11')
    await expect(store('b', 'shop,12', { digest })).rejects.toThrow('check it again')
    const pay = (text: string) => client.call('payList', uploadOf('b', text), { key: 'b' })
    const { id } = await ended(await pay('shop,11'))
    expect(await pay('shop,11')).toMatchObject({ id, outcome: 'paid', counts: { paid: 1 } })
    await expect(pay('shop,13')).rejects.toMatchObject({ code: 'SERVICE_KEY_REUSED' })
  })

  it('finishes after a restart without its file', async () => {
    const before = await balance()
    const batch = await interrupt(1, ['c', 'shop,21\nmill,22\nshop,23'], restart)
    expect(batch).toMatchObject({ state: 'finished', counts: { paid: 3 } })
    expect(before - (await balance())).toBe(66)
  })

  it('does not go on in an old copy of its journal, where it may have been cancelled since', async () => {
    const before = await balance()
    const list = 'shop,31\nmill,32'
    const batch = await interrupt(1, ['d', list], () =>
      restart((journal) => {
        cpSync(journal, `${journal}.copy`, { recursive: true })
        rmSync(journal, { recursive: true })
        renameSync(`${journal}.copy`, journal)
      }),
    )
    expect(batch).toMatchObject({
      state: 'stopped',
      outcome: 'incomplete',
      problem: { message: expect.stringContaining('same file again') },
    })
    expect(await ended(await store('d', list))).toMatchObject({
      counts: { paid: 1, paidBefore: 1 },
    })
    expect(before - (await balance())).toBe(63)
  })

  it('cancels the rows that have not begun, and says who did', async () => {
    const batch = await interrupt(1, ['e', 'shop,41\nmill,42'], () => cancelLatest(as(bo), group))
    expect(batch).toMatchObject({ state: 'cancelled', endedBy: 'bo', outcome: 'incomplete' })
    expect(await rowsOf(batch)).toMatchObject([
      { status: 'paid', transaction: expect.any(String) },
      { status: 'cancelled' },
    ])
  })

  it('stops at a row that equals a recent single payment, also under a new name', async () => {
    await write(client, 'pay', { to: 'shop', amount: '51', asset: 'cny', reference: 'F-1' })
    for (const list of ['shop,51,,f-1', 'to,amount,Invoice No\nshop,51,F-1'])
      expect((await check('f', list, { batch: 'f' })).stop).toMatchObject({
        reason: 'paidElsewhere',
        doubts: [{ kind: 'equal' }],
      })
    const { stop } = await check('f', 'shop,51,,F-1')
    expect(await ended(await store('f', 'shop,51,,F-1', { batch: stop?.batch }))).toMatchObject({
      outcome: 'paid',
    })
  })

  it('keeps the serial numbers of a new export from every other list', async () => {
    const listOf = (serial: string) => `Payment ID,to,amount\n${serial},shop,54`
    const { list } = await ended(await store('n', listOf('N1')))
    expect(await store('n', listOf('N2'), { continue: list })).toMatchObject({
      counts: { paidBefore: 1 },
    })
    expect((await check('o', listOf('N2'), { batch: 'o' })).stop).toMatchObject({
      doubts: [{ kind: 'serial' }],
      batch: undefined,
    })
  })

  it('asks about the file that another account has just paid', async () => {
    await write(client, 'openAccount', { name: 'payroll' })
    await ended(await store('p', 'shop,55,,P', { batch: 'p' }))
    const { stop } = await check('p', 'shop,55,,P', { batch: 'p', account: 'payroll' })
    expect(stop).toMatchObject({
      doubts: [{ payment: { account: 'main' } }],
      batch: expect.any(String),
    })
    expect(
      (await check('p', 'shop,55,,P', { batch: stop?.batch, account: 'payroll' })).stop,
    ).toBeUndefined()
  })

  it('takes another invoice of the same amount for another debt, and knows each again', async () => {
    const listOf = (month: string) => `to,amount,Invoice No\nshop,53,H-${month}`
    for (const month of ['1', '2', '3'])
      expect(await ended(await store(`month${month}`, listOf(month)))).toMatchObject({
        counts: { paid: 1 },
      })
    expect((await check('other', listOf('2'))).stop?.doubts).toMatchObject([
      { payment: { reference: 'H-2', list: 'month2' } },
    ])
  })

  it('gives a row without a reference the number of its invoice', async () => {
    const list = 'to,amount,Invoice No\nshop,52,G-1\nshop,52,G-2'
    const batch = await ended(await store('g', list))
    expect(await rowsOf(batch)).toMatchObject([{ reference: 'G-1' }, { reference: 'G-2' }])
    await restart((journal) => rmSync(journal, { recursive: true }))
    expect((await check('g', list)).rows).toMatchObject([
      { status: 'paidBefore' },
      { status: 'paidBefore' },
    ])
  })
})

interface Debt {
  readonly number: number
  readonly to: string
  readonly amount: number
  readonly month: number
}

interface Version {
  readonly debts: readonly Debt[]
  readonly isSaved: boolean
  readonly day: number
  readonly series: number
}

/** Each debt has its own amount, except for twins. So the amounts of the payments tell which debts were paid. */
function editorOf(seed: number) {
  const random = new Prng(seed)
  let count = 1000 * seed
  const newDebt = (): Debt => ({
    number: ++count,
    to: random.pick(['shop', 'mill']),
    amount: count,
    month: 1 + random.below(9),
  })
  const edits: readonly ((version: Version) => Partial<Version>)[] = [
    ({ debts }) => ({ debts: debts.toReversed() }),
    ({ debts }) => ({ debts: [newDebt(), ...debts] }),
    ({ debts }) => ({
      debts: [...debts, { ...debts[random.below(debts.length)]!, number: ++count }],
    }),
    ({ debts }) => ({ debts: debts.with(random.below(debts.length), newDebt()) }),
    ({ debts }) => ({
      debts: debts.toSpliced(random.below(debts.length), Number(debts.length > 1)),
    }),
    ({ isSaved }) => ({ isSaved: !isSaved }),
    ({ day }) => ({ day: day + 1 }),
    ({ series }) => ({ series: series + 1 }),
  ]
  const edit = (version: Version, times = random.below(3)): Version =>
    times === 0
      ? version
      : edit({ ...version, ...edits[random.below(edits.length)]!(version) }, times - 1)
  const textOf = ({ debts, isSaved, day, series }: Version): string => {
    const lines = debts.map(({ number, to, amount, month }) =>
      [
        seed % 2 === 0 ? `S${series}-${number}` : '',
        to,
        amount,
        isSaved ? `2027/${month}/1` : `2027-0${month}`,
        `2027-01-${day}`,
      ].join(),
    )
    return ['Payment ID,to,amount,memo,Value Date', ...lines].join('\n')
  }
  const first = { debts: Array.from({ length: 5 }, newDebt), isSaved: false, day: 10, series: 0 }
  return { random, first, edit, textOf }
}

const paidAmounts = async (): Promise<readonly number[]> =>
  (await client.call('listPayments', { group, limit: 40 })).items.map(({ amount }) =>
    Number(amount),
  )
const countOf = (amount: number, all: readonly number[]): number =>
  all.filter((one) => one === amount).length

describe('a list under random edits', { concurrent: false }, () => {
  async function editAndPay(seed: number): Promise<void> {
    const { random, first, edit, textOf } = editorOf(seed)
    const name = `random${seed}`
    let version: Version = first
    let list: string | undefined
    let successes = 0
    for (let round = 0; round < 12; round++) {
      const next = edit(version)
      const given = [name, textOf(next), { batch: name, continue: list }] as const
      const checked = await check(...given)
      // After a stop, the user undoes the edits.
      if (checked.stop !== undefined) continue
      version = next
      list = checked.list
      const before = await paidAmounts()
      const isLost = random.chance(0.3)
      const pay = () =>
        store(...given)
          .then(ended)
          .catch(() => undefined)
      const [batch] = await interruptedAfter(
        random.pick([1, 1, 2, Infinity]),
        name,
        pay,
        async () => {
          await cancelLatest(client, group)
          if (isLost) await restart((journal) => rmSync(journal, { recursive: true }))
        },
      )
      if (batch?.outcome !== 'paid') continue
      successes += 1
      const owed = next.debts.map(({ amount }) => amount)
      const paid = await paidAmounts()
      // A twin that was paid and then removed from the file keeps its payment.
      const expected = owed.map((amount) =>
        Math.max(countOf(amount, owed), countOf(amount, before)),
      )
      expect(
        owed.map((amount) => countOf(amount, paid)),
        given[1],
      ).toEqual(expected)
    }
    expect(successes).toBeGreaterThan(0)
  }
  it.each([1, 2])('has one payment for each row after a success, with seed %i', editAndPay)
  it.each([3, 4])('does so with the further seed %i', { tags: 'long' }, editAndPay)
})

describe('a batch under an approval rule', { concurrent: false }, () => {
  const decide = (actor: Actor, name: 'approveOperation' | 'declineOperation', id = '') =>
    as(actor).call(name, { group, id }, { key: id, knownActors: [ann, bo, erp] })

  beforeAll(async () => {
    const rule = {
      group,
      people: ['ann', 'bo'],
      limits: [{ asset: 'cny', amount: '100', perDay: '250' }],
    }
    await client.call('setApprovalRule', rule, { key: 'rule', knownActors: [ann, bo] })
  })

  it('needs one approval when its total is above the limit, and its rows name both people', async () => {
    const batch = await store('h.csv', 'shop,61\nmill,62', {}, ann)
    expect((await client.call('listOperations', { group, unfinished: true })).items).toMatchObject([
      {
        kind: 'payList',
        text: 'Allow the list "h": 2 payments of 123 cny in all',
        approvalId: batch.approvalId,
      },
    ])
    await expect(decide(ann, 'approveOperation', batch.approvalId)).rejects.toThrow(
      'another person',
    )
    await restart()
    await decide(bo, 'approveOperation', batch.approvalId)
    expect(await ended(batch)).toMatchObject({ outcome: 'paid', approvedBy: ['bo'] })
    const [latest] = (await client.call('listOperations', { group })).items
    expect(latest).toMatchObject({ kind: 'pay', requestedBy: 'ann', approvedBy: ['bo'] })
  })

  it('declines the waiting rows without a batch when it is cancelled', async () => {
    const [{ key } = { key: '' }] = (await check('q', 'shop,670')).rows
    const { token: asset = '' } = await client.call('getAsset', { group, asset: 'cny' })
    await payUnbatchedRow(as(ann), { to: 'shop', amount: '670', asset }, key)
    const batch = await store('q', 'shop,670', {}, ann)
    expect(batch.counts).toMatchObject({ awaitingApproval: 1 })
    await cancelLatest(as(ann), group)
    expect(await ended(batch)).toMatchObject({ outcome: 'incomplete', counts: { noEffect: 1 } })
  })

  it('needs a new approval after a change, and the old one allows nothing', async () => {
    const before = await balance()
    const first = await store('i', 'shop,63\nmill,64', {}, ann)
    const second = await store('i', 'shop,63\nmill,6400', {}, ann)
    await expect(decide(bo, 'approveOperation', first.approvalId)).rejects.toThrow('it is declined')
    await expect(store('i', 'shop,63', {}, erp)).rejects.toMatchObject({
      code: 'SERVICE_FORBIDDEN',
    })
    await decide(bo, 'declineOperation', second.id)
    expect([await ended(first), await ended(second)]).toMatchObject([
      { state: 'replaced' },
      { state: 'declined' },
    ])
    expect(await balance()).toBe(before)
  })

  it('does not pay a row that was paid singly while it waited', async () => {
    const batch = await store('j', 'shop,65,,urgent\nmill,66', {}, ann)
    await write(as(ann), 'pay', { to: 'shop', amount: '65', asset: 'cny', reference: 'Urgent' })
    await decide(bo, 'approveOperation', batch.approvalId)
    expect(await rowsOf(await ended(batch))).toMatchObject([
      { status: 'noEffect', problem: { message: expect.stringContaining('single payment') } },
      { status: 'paid' },
    ])
  })

  it('counts towards the day while it waits, and frees what is cancelled', async () => {
    const needsApproval = async (amount: number) =>
      (await check('l', `mill,${amount},,l`)).needsApproval
    // The single payment above has used 65 of the 250.
    await interrupt(1, ['k', 'shop,9,,k\nshop,90,,k', {}, ann], async () => {
      expect([await needsApproval(86), await needsApproval(87)]).toEqual([false, true])
      await cancelLatest(as(ann), group)
    })
    await ended(await store('m', 'mill,99,,m', {}, ann))
    expect([await needsApproval(77), await needsApproval(78)]).toEqual([false, true])
  })
})
