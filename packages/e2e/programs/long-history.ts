/**
 * What daily work costs after ten times the history. It needs a build:
 *
 *     pnpm --filter @bcos-ts/e2e long-history [--trades 20]
 *
 * Two whole members run in this process, on the simulated clock of the member test. A *trade* is an invoice that is sent, confirmed
 * and repaid, a declined offer and a payment, all in hidden money. Each figure is the median processor time of the whole process.
 */
import { parseArgs } from 'node:util'
import { sleep } from '@bcos-ts/common/internal'
import type { Operation, Statement } from '@bcos-ts/service/internal'
import { startAlliance } from '../test/money/member/alliances.ts'
import { time } from '../test/money/member/system.ts'
import { World } from '../test/money/member/world.ts'

const [ROUNDS, DAY_MS] = [9, 86_400_000]
const { values } = parseArgs({ options: { trades: { type: 'string', default: '20' } } })
const world = new World({ shape: 'lender', suite: 'standard' }, () => {})
const { home, office: debtor, rivalOffice: creditor } = world
const money = { amount: '1250.50', asset: 'cny' }
let count = 0

async function confirmedInvoice(): Promise<number | undefined> {
  const invoiceNumber = `A-${++count}`
  const sent = await creditor.must<Operation>('business/documents?name=invoice&to=home', {
    invoiceNumber,
  })
  const terms = { ...money, invoiceNumber, dueDate: '2030-01-31', document: sent.result?.document }
  const { result } = await creditor.must<Operation>('business/receivables', {
    ...terms,
    debtor: 'home',
  })
  await debtor.must('business/confirmations', { receivable: result?.receivable, ...money })
  return result?.receivable
}

const pay = () => debtor.must('business/payments', { ...money, to: 'rival', reference: 'rent' })

async function trade(): Promise<void> {
  const receivable = await confirmedInvoice()
  const { result } = await debtor.must<Operation>('business/offers', { receivable, ...money })
  await pay()
  await creditor.must('business/releases', { offer: result?.offer })
  await debtor.must('business/repayments', { receivable })
  process.stderr.write(`\r${count} invoices`)
}

async function costOf(work: () => Promise<unknown>): Promise<number> {
  const times: number[] = []
  for (let round = 0; round < ROUNDS; round++) {
    const before = process.cpuUsage()
    await work()
    const { user, system } = process.cpuUsage(before)
    times.push((user + system) / 1000)
  }
  return times.toSorted((a, b) => a - b)[ROUNDS >> 1] ?? Number.NaN
}

/** Each command starts a service of its own, so it has no cache. The day has the same payments for both sizes. */
async function measureNextDay(): Promise<Record<string, number>> {
  for (const one of [debtor, creditor]) await one.close()
  time.leap(DAY_MS)
  await sleep(time, 10_000)
  const day = new Date(time.nowMs()).toISOString().slice(0, 10)
  const statement = `statement cny --since ${day} --until ${day} --time-zone UTC`
  const costs = {
    pay: await costOf(() => home.must('pay rival 1250.50 cny --reference rent')),
    'invoice list --open': await costOf(() => home.must('invoice list --open')),
    'offer list of the buyer': await costOf(() => home.must('offer list')),
    'offer list of the seller': await costOf(() => world.rival.must('offer list')),
    'statement of the payer': await costOf(() => home.must(statement)),
    'statement of the receiver': await costOf(() => world.rival.must(statement)),
  }
  if ((await home.json<Statement>(statement)).movements.length !== ROUNDS)
    throw new Error('the statement does not have the payments of the day')
  for (const one of [debtor, creditor]) await one.open()
  return costs
}

await startAlliance(world.features, () => {})
for (const one of [debtor, creditor]) await one.addUser('ann').then(() => one.open())
await home.must('asset create cny --decimals 2 --issue 100000000')
await pay()
for (const _ of [1, 2, 3])
  await debtor.must('business/offers', {
    receivable: await confirmedInvoice(),
    ...money,
    minutes: 10_000,
  })
const trades = Number(values.trades)
for (let done = 0; done < trades; done++) await trade()
// The first day only warms the code.
await measureNextDay()
const short = await measureNextDay()
for (let done = trades; done < 10 * trades; done++) await trade()
process.stdout.write(`\nProcessor time after ${trades} and after ${10 * trades} trades:\n`)
for (const [name, ms] of Object.entries(await measureNextDay())) {
  const before = short[name] ?? Number.NaN
  process.stdout.write(
    `${name}: ${before.toFixed(0)} ms, ${ms.toFixed(0)} ms, ratio ${(ms / before).toFixed(2)}\n`,
  )
}
process.exit()
