import { until } from '@bcos-ts/common/internal/testing'
// @module-tag system
/** Many payments in one request to the service of the member. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type MemberConsole, startMemberConsole } from './member-console.ts'

let test: MemberConsole

const payment = (key: string, amount = '1') => ({ key, to: 'bank-b', asset: 'usd', amount })

/** Repeats the request as the guide says. */
async function payMany(payments: readonly object[]): ReturnType<MemberConsole['ask']> {
  let answer: Awaited<ReturnType<MemberConsole['ask']>>
  await until('the batch has its outcomes', async () => {
    answer = await test.ask(test.link, 'payment-batches', { payments })
    return answer.status !== 202 && answer.status !== 429
  })
  return answer!
}

const balance = async (): Promise<number> =>
  Number((await test.ask(test.link, 'balances?asset=usd')).body.items[0].amount)

beforeAll(async () => {
  test = await startMemberConsole()
})
afterAll(() => test.stop())

it('makes 1,000 payments once, also after a restart, and logs each', async () => {
  const before = await balance()
  const payments = Array.from({ length: 1000 }, (_, at) => payment(`many-${at}`, '0.01'))
  expect((await test.ask(test.link, 'payment-batches?wait=0', { payments })).status).toBe(202)
  const first = await payMany(payments)
  expect(first.status).toBe(200)
  expect(first.body.operations.map(({ key }: { key: string }) => key)).toEqual(
    payments.map(({ key }) => key),
  )
  const { actions } = (await test.ask(test.link, '/api/actions')).body
  expect(actions[0]).toMatchObject({ action: 'pay', details: payments.at(-1) })
  await test.restart({})
  expect(await payMany(payments)).toMatchObject({ body: first.body })
  expect(await balance()).toBe(before - 10)
})

it.each([
  [400, 'payments.1: an earlier payment has the same key', payment('new')],
  [400, 'payments.1: amount: usd has 2 decimals', payment('wrong', '0.001')],
  [404, 'payments.1: "nobody" is no member', { ...payment('wrong'), to: 'nobody' }],
  [409, 'payments.1: this idempotency key belongs to another request', payment('many-0')],
])('starts no payment of a batch that it refuses with %i: %s', async (status, message, wrong) => {
  expect(await payMany([payment('new'), wrong])).toMatchObject({
    status,
    body: { message: expect.stringContaining(message) },
  })
  expect((await test.ask(test.link, 'operations?key=new')).body.items).toEqual([])
})

it('is no success if one payment fails, and shows the state of each', async () => {
  const before = await balance()
  expect(await payMany([payment('paid'), payment('too-much', String(2 * before))])).toMatchObject({
    status: 422,
    body: {
      message: expect.stringContaining(
        '1 of 2 payments have not succeeded; payments.1: the account has only',
      ),
      operations: [{ state: 'succeeded' }, { state: 'refused' }],
    },
  })
  expect(await balance()).toBe(before - 1)
})
