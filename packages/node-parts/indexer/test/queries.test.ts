import { bytesToBigInt, toHex } from '@bcos-ts/common'
import {
  addressOf,
  busyBlock,
  indexOf,
  LEDGER,
  START_MS,
  TOKEN,
} from '@bcos-ts/fixtures/indexer/made-chain'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import type { IndexPage, PageFilter } from '@bcos-ts/protocol/ports'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Indexer } from '../src/indexer.ts'

/** More than one volume of transactions and of events. */
const blocks = Array.from({ length: 71 }, (_, at) => busyBlock(at + 1, 500, 300))
const all = blocks.flatMap(({ number, time, transactions, senders, receipts }) =>
  transactions.map(({ hashText, to }, at) => {
    return { hash: `0x${hashText}`, number, time, to, sender: senders[at]!, ...receipts[at]! }
  }),
)
const transfers = all.flatMap(({ logs: [log], ...others }) => {
  if (log?.address !== TOKEN) return []
  const [, from, to] = log.topics.map((topic) => toHex(topic).slice(24))
  return [{ ...others, from: from!, to: to!, amount: bytesToBigInt(log.data) }]
})
const bookings = all.flatMap(({ logs: [log], ...others }) => {
  if (log?.address !== LEDGER) return []
  const [note, amount] = decodeAbi(['string', 'int256'], log.data)
  return [{ ...others, note, amount: Number(amount) }]
})
const bank = Array.from({ length: 40 }, (_, at) => addressOf(7 * at))
const period = { fromTime: START_MS + 20_000, toTime: START_MS + 68_500 }
const isInPeriod = ({ time }: { readonly time: number }) =>
  time >= period.fromTime && time <= period.toTime

let index: Indexer
beforeAll(async () => void (index = await indexOf(blocks)))
afterAll(() => index.stop())

async function listOf<TFilter extends PageFilter, T>(
  query: (filter?: TFilter) => Promise<IndexPage<T>>,
  filter: NoInfer<TFilter>,
) {
  const items = []
  let cursor: string | undefined
  do {
    const page = await query({ ...filter, cursor })
    items.push(...page.items)
    cursor = page.next ?? undefined
  } while (cursor !== undefined)
  return items
}

/** Both orders, in pages that end anywhere. */
async function expectFound<TFilter extends PageFilter>(
  query: (filter?: TFilter) => Promise<IndexPage<{ readonly transactionHash: string }>>,
  filter: NoInfer<TFilter>,
  expected: readonly { readonly hash: string }[],
) {
  const hashes = expected.map(({ hash }) => hash)
  expect(hashes.length).toBeGreaterThan(0)
  const limit = Math.min(1000, Math.ceil(hashes.length / 7))
  const oldest = await listOf(query, { ...filter, limit, order: 'oldest' })
  expect(oldest.map((one) => one.transactionHash)).toEqual(hashes)
  const newest = await listOf(query, { ...filter, limit })
  expect(newest.map((one) => one.transactionHash)).toEqual(hashes.toReversed())
}

describe('a query finds what a look at every block finds', () => {
  it('for transactions', async () => {
    const { transactions } = index
    await expectFound(
      transactions,
      { fromBlock: 65, toBlock: 68 },
      all.filter(({ number }) => number >= 65 && number <= 68),
    )
    await expectFound(
      transactions,
      { sender: `0x${bank[1]!.toUpperCase()}` },
      all.filter(({ sender }) => sender === bank[1]),
    )
    await expectFound(
      transactions,
      { outcome: 'failed', ...period },
      all.filter((one) => one.status !== 0 && isInPeriod(one)),
    )
    await expectFound(
      transactions,
      { address: LEDGER },
      all.filter(({ to }) => to !== TOKEN),
    )
    await expectFound(
      transactions,
      { method: 'transfer', sender: bank[2]! },
      transfers.filter(({ sender }) => sender === bank[2]),
    )
    expect(await transactions({ sender: [] })).toEqual({ items: [], next: null, indexedBlock: 71 })
  })

  it('for the payments of a bank above an amount in a period', async () => {
    const large = transfers.filter((one) => one.amount >= 990_000n && isInPeriod(one))
    const filter = { minAmount: '990000', ...period }
    await expectFound(
      index.transfers,
      { ...filter, from: bank },
      large.filter(({ from }) => bank.includes(from)),
    )
    const ofBank = large.filter(({ from, to }) => bank.includes(from) || bank.includes(to))
    await expectFound(index.transfers, { ...filter, party: bank, token: TOKEN }, ofBank)
    const amount = { name: 'value', min: '990000' }
    await expectFound(
      index.events,
      { ...period, party: bank, event: 'Transfer', arguments: [amount] },
      ofBank,
    )
    await expectFound(
      index.transfers,
      { minAmount: '256', maxAmount: '65536', to: bank },
      transfers.filter(({ amount: n, to }) => n >= 256n && n <= 65_536n && bank.includes(to)),
    )
  })

  it('for arguments that are texts or negative', async () => {
    const event = 'Booked'
    const notes = [String(bookings[0]!.note), String(bookings.at(-1)!.note)]
    await expectFound(
      index.events,
      { event, arguments: [{ name: 'note', equals: notes }] },
      bookings.filter(({ note }) => notes.includes(String(note))),
    )
    await expectFound(
      index.events,
      { event, arguments: [{ name: '2', min: '-20', max: '10' }] },
      bookings.filter(({ amount }) => amount >= -20 && amount <= 10),
    )
    await expectFound(
      index.events,
      {
        event: 'Booked(address, string, int256)',
        arguments: [
          { name: 'amount', max: '-990' },
          { name: 'payer', equals: bank.concat(bookings.map(({ sender }) => sender)) },
        ],
      },
      bookings.filter(({ amount }) => amount <= -990),
    )
  })

  it('for balances', async () => {
    const sums = new Map<string, bigint>()
    for (const { from, to, amount } of transfers) {
      sums.set(`0x${from}`, (sums.get(`0x${from}`) ?? 0n) - amount)
      sums.set(`0x${to}`, (sums.get(`0x${to}`) ?? 0n) + amount)
    }
    const balances = await listOf(index.balances, { token: TOKEN })
    expect(new Map(balances.map(({ holder, amount }) => [holder, BigInt(amount)]))).toEqual(sums)
    const { token } = await index.address({ address: TOKEN })
    expect(token).toEqual({
      standard: 'erc20',
      transfers: transfers.length,
      balances: 300,
      supply: '0',
    })
  })
})

it.each([
  [{ sendr: TOKEN }, '"sendr" is unknown'],
  [{ sender: '0x12' }, '40 hexadecimal digits'],
  [{ limit: 1001 }, '1 to 1000'],
  [{ cursor: 'x' }, '"next"'],
  [{ fromTime: '2027-01-01' }, 'whole number'],
  [{ event: 'booked' }, 'no registered ABI'],
  [{ arguments: [{ name: 'amount', min: '1' }] }, 'needs the condition "event"'],
  [{ event: 'Booked', arguments: [{ name: 'sum', min: '1' }] }, 'Booked(payer, note, amount)'],
  [{ event: 'Booked', arguments: [{ name: 'note', min: '1' }] }, 'only integers'],
  [{ event: 'Booked', arguments: [{ name: 'amount', min: '1,000' }] }, 'without separators'],
  [{ event: 'Booked', arguments: [{ name: 'amount', min: 1e21 }] }, 'takes text'],
])('refuses the filter %j', async (filter: object, message) => {
  await expect(index.events(filter)).rejects.toMatchObject({
    code: 'INDEX_INVALID_FILTER',
    message: expect.stringContaining(message),
  })
})

it('finds the events that have a word in a topic or in their data', async () => {
  const { amount, to } = transfers[12_345]!
  const word = [amount.toString(16), to].map((digits) => `0x${digits.padStart(64, '0')}`)
  const found = await listOf(index.events, { word, contract: TOKEN, order: 'oldest' })
  const expected = transfers.filter(
    (one) => one.amount === amount || [one.from, one.to].includes(to),
  )
  expect(found.map(({ transactionHash }) => transactionHash)).toEqual(
    expected.map(({ hash }) => hash),
  )
  await expect(index.events({ word: '0x12' })).rejects.toMatchObject({
    code: 'INDEX_INVALID_FILTER',
  })
})
