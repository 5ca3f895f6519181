// @module-tag essential
/** The service of a member in real processes: 1,000 payments through crashes, and the loss of a machine. */
import { createHmac } from 'node:crypto'
import { renameSync } from 'node:fs'
import { join } from 'node:path'
import { sleep, systemTimers } from '@bcos-ts/common/internal'
import { until } from '@bcos-ts/common/internal/testing'
import {
  type HttpListener,
  readBody,
  sendJson,
  serveHttp,
} from '@bcos-ts/secure-link/internal/http'
import { Prng } from '@bcos-ts/testing/simulator'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { TestAlliance } from '../members/fixture.ts'
import { GROUP, type Member, startMembers } from './members.ts'

const PAYMENTS = 1000
/** Every such payment is hidden. */
const HIDDEN_EACH = 50
const AT_ONCE = 25
const KILLS = ['service', 'node', 'console', 'sealer', 'service', 'all', 'service'] as const
const SECRET = 'the key of the webhook'

const alliance = await TestAlliance.open()
let members: Member[]
let [bank, payer] = [] as Member[] as [Member, Member]
let receiver: HttpListener
/** The keys of the receipts that the webhook has got, and their blocks, in the order of the first deliveries. */
const receipts = new Map<string, number>()

const paymentOf = (number: number) => ({
  to: 'bank',
  amount: `${number}.25`,
  asset: number % HIDDEN_EACH === 0 ? 'cny' : 'usd',
})
const numbers = Array.from({ length: PAYMENTS }, (_, at) => at + 1)

async function expectReceived(): Promise<void> {
  const sumOf = (asset: string): string =>
    numbers
      .map(paymentOf)
      .reduce((sum, one) => sum + (one.asset === asset ? Number(one.amount) : 0), 0)
      .toFixed(2)
  const balances = async () =>
    (await bank.ask('balances')).json.items?.map(({ amount }: { amount: string }) => amount)
  await expect.poll(balances).toEqual([sumOf('cny'), sumOf('usd')])
}

beforeAll(async () => {
  receiver = await serveHttp({ host: '127.0.0.1', port: 0 }, async (exchange) => {
    const body = (await readBody(exchange.request, 2 ** 20)) ?? ''
    const signature = `sha256=${createHmac('sha256', SECRET).update(body).digest('hex')}`
    if (exchange.request.headers['x-bcos-signature'] !== signature)
      return sendJson(exchange, 401, {})
    const { key, state, block } = JSON.parse(body).details.operation
    if (state === 'succeeded' && !receipts.has(key)) receipts.set(key, block)
    return sendJson(exchange, 200, {})
  })
  members = await startMembers(alliance, ['bank', 'payer'])
  ;[bank, payer] = [members[0]!, members[1]!]
  for (const [name, isPublic] of [
    ['cny', false],
    ['usd', true],
  ] as const) {
    await bank.write('assets', { name, decimals: 2, isPublic }, name)
    // The agent of the payer opens its account.
    await bank.write('issues', { asset: name, amount: '1000000', to: 'payer' }, `issue-${name}`)
  }
  await until(
    'the payer has the money',
    async () => (await payer.ask('balances')).json.items?.[1]?.amount === '1000000.00',
  )
  const url = `http://127.0.0.1:${receiver.port}/`
  await payer.administer('/api/alerts', {
    change: 'add',
    name: 'books',
    url,
    format: 'json',
    secret: SECRET,
    language: 'en',
    kinds: ['receipt'],
    group: GROUP,
  })
})

afterAll(async () => {
  await alliance.dispose()
  await receiver.stop()
})

describe('the service of a member', () => {
  const transactions = new Map<number, string>()

  it('makes each of 1,000 payments once, through repeated requests and kills', async () => {
    const random = new Prng(Number(process.env['BCOS_TS_SEED'] ?? 1))
    const waiting = [...numbers]
    const pay = async (number: number): Promise<void> => {
      const copies = Array.from({ length: 1 + random.below(2) }, () =>
        payer.write('payments', paymentOf(number), `payment-${number}`),
      )
      const payments = [{ key: `payment-${number}`, ...paymentOf(number) }]
      if (random.chance(0.2))
        copies.push(
          payer
            .write('payment-batches', { payments }, 'unused')
            .then(({ operations }) => operations[0]),
        )
      for (const { transaction } of await Promise.all(copies)) {
        expect(transactions.get(number) ?? transaction).toBe(transaction)
        transactions.set(number, transaction)
      }
    }
    const kill = async (victim: (typeof KILLS)[number]): Promise<void> => {
      await sleep(systemTimers, random.below(40))
      const node = victim === 'sealer' ? bank : ['node', 'all'].includes(victim) ? payer : undefined
      const isConsole = victim === 'console' || victim === 'all'
      if (victim === 'service' || victim === 'all') await payer.killService()
      await Promise.all([isConsole && payer.killConsole(), node?.killNode()])
      await Promise.all([isConsole && payer.startConsole(), node?.startNode()])
    }
    // A kill comes with a payment, so that all happen under load on any machine.
    const victims = new Map(KILLS.map((victim, at) => [125 * at + 30 + random.below(90), victim]))
    let killing = Promise.resolve()
    const work = async (): Promise<void> => {
      for (let number; (number = waiting.shift()) !== undefined;) {
        const victim = victims.get(number)
        if (victim !== undefined) killing = killing.then(() => kill(victim))
        await pay(number)
      }
    }
    await Promise.all(Array.from({ length: AT_ONCE }, work))
    await killing
    await expectReceived()
    await until('the webhook has each receipt', () => receipts.size >= PAYMENTS)
    expect([...receipts.keys()].toSorted()).toEqual(
      numbers.map((number) => `payment-${number}`).toSorted(),
    )
    expect([...receipts.values()]).toEqual([...receipts.values()].toSorted((a, b) => a - b))
  })

  it('pays none again after the recovery of its machine', async () => {
    await payer.killConsole()
    await payer.machine.stop()
    renameSync(payer.pathOf(''), join(alliance.folder, 'lost'))
    await payer.machine.do('recover', 'payer.recovery', '--passphrase-file', '../passphrase')
    await payer.startConsole()
    for (const number of numbers.filter((one) => one % 10 === 0)) {
      const { transaction } = await payer.write('payments', paymentOf(number), `payment-${number}`)
      expect(transaction).toBe(transactions.get(number))
    }
    expect(await payer.ask('payments', paymentOf(2), 'payment-1')).toMatchObject({ status: 409 })
    await expectReceived()
  })
})
