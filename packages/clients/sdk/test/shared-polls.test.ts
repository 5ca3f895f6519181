/** Many subscriptions of one client over a transport that cannot push. Time is simulated, and requests are counted. */
import { setImmediate } from 'node:timers/promises'
import { deflateSync } from 'node:zlib'
import { isBcosError, sleep } from '@bcos-ts/common/internal'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it } from 'vitest'
import { Client, type EventLog, NoConnectionError, RpcError } from '../src/internal.ts'

const STEP_MS = 50
const ADDRESS = `0x${'1'.repeat(40)}`

/** Each block has one log. With `gapMs`, the node accepts one request in that time. */
function simulate(gapMs = 0) {
  const clock = new ManualClock()
  const node = { height: 0, branch: 'a', isDown: false, requests: 0, freeAtMs: 0 }
  const hashOf = (number: number) => `0x${node.branch}${number}`.padEnd(66, 'f')
  const answer = (method: string, number: number) => {
    if (method === 'getBlockHashByNumber') return hashOf(number)
    if (!method.startsWith('getBatchReceipts')) return `0x${node.height.toString(16)}`
    const blockHash = hashOf(number)
    const receipt = {
      transactionHash: blockHash,
      transactionIndex: '0x0',
      from: ADDRESS,
      to: ADDRESS,
      contractAddress: ADDRESS,
      gasUsed: '0x0',
      status: '0x0',
      output: '0x',
      logs: [{ address: ADDRESS, topics: [`0x${'07'.repeat(32)}`], data: '0x07' }],
    }
    const blockInfo = { blockHash, blockNumber: number, receiptRoot: blockHash, receiptsCount: 1 }
    return deflateSync(JSON.stringify({ blockInfo, transactionReceipts: [receipt] })).toString(
      'base64',
    )
  }
  const request = async (method: string, params: readonly unknown[]) => {
    if (node.isDown) throw new NoConnectionError('the node', 'it is down', { wasSent: false })
    const waitMs = node.freeAtMs - clock.nowMs()
    if (waitMs > 0) throw new RpcError(method, -40_011, `try again in ${waitMs} ms`)
    node.freeAtMs = clock.nowMs() + gapMs
    node.requests += 1
    const result = answer(method, Number(params[1]))
    await sleep(clock, STEP_MS)
    return result
  }
  const client = new Client({ transport: { request, close: async () => {} }, clock, timers: clock })
  // Receipts are inflated outside the simulated time, so the time stands still meanwhile.
  const read = client.getBatchReceiptsByBlockNumberAndRange.bind(client)
  const ask = client.request.bind(client)
  let inflating = 0
  client.request = async (method, ...params) => {
    const result = await ask(method, ...params)
    if (method.startsWith('getBatchReceipts')) inflating += 1
    return result
  }
  client.getBatchReceiptsByBlockNumberAndRange = (number) => read(number).finally(() => inflating--)
  const pass = async (ms: number) => {
    for (let left = ms; left > 0; left -= STEP_MS) {
      do await setImmediate()
      // oxlint-disable-next-line no-unmodified-loop-condition -- the reads change it
      while (inflating > 0)
      clock.advance(STEP_MS)
    }
  }
  const watch = (count: number, onLog?: (log: EventLog, index: number) => void | Promise<void>) =>
    Array.from({ length: count }, (_, index) => {
      const [blocks, errors] = [[] as number[], [] as Error[]]
      client.watchEvents(
        { from: 1 },
        ([log]) => {
          blocks.push(log!.blockNumber)
          return onLog?.(log!, index)
        },
        { onError: (error) => void errors.push(error) },
      )
      return { blocks, errors }
    })
  return { clock, node, client, pass, watch }
}

it('thirty subscriptions with listeners of different speeds need the requests of one', async () => {
  const requestsOf = async (count: number) => {
    const { clock, node, pass, watch } = simulate()
    const watches = watch(count, (_, index) => sleep(clock, (index % 4) * STEP_MS))
    await pass(3000)
    node.height = 3
    await pass(5000)
    for (const { blocks } of watches) expect(blocks).toEqual([1, 2, 3])
    return node.requests
  }
  expect(await requestsOf(30)).toBe(await requestsOf(1))
})

it('subscriptions that start at different times poll together, until the last one stops', async () => {
  const { node, client, pass } = simulate()
  const watches = []
  for (let count = 0; count < 30; count++) {
    watches.push(client.watchBlocks(() => {}))
    await pass(STEP_MS)
  }
  for (const one of watches.splice(0, 10)) one.stop()
  await pass(2000)
  node.requests = 0
  await pass(10_500)
  expect(node.requests).toBe(10)
  for (const one of watches) one.stop()
  await pass(3000)
  expect(node.requests).toBe(10)
})

it.each([1, 30])(
  '%d subscriptions leave room for the application under a rate of 1',
  async (count) => {
    const { clock, node, client, pass, watch } = simulate(1000)
    const watches = watch(count, (_, index) => sleep(clock, index * 10))
    await pass(3000)
    node.height = 3
    for (let round = 0; round < 25; round++) {
      const view = client.getPbftView()
      await pass(4000)
      expect(await Promise.race([view, Promise.resolve('late')])).toBe(3)
    }
    for (const { blocks } of watches) expect(blocks).toEqual([1, 2, 3])
  },
)

it('a request that is under way answers neither the application nor a new subscription', async () => {
  const { node, client, pass } = simulate()
  const blocks: number[] = []
  client.watchBlocks(() => {})
  await setImmediate()
  node.height = 5
  client.watchBlocks((number) => void blocks.push(number))
  const height = client.getBlockNumber()
  await pass(500)
  node.height = 6
  await pass(2000)
  expect([await height, blocks]).toEqual([5, [6]])
})

it('each subscription has its own logs and errors, and notices a restore', async () => {
  const { node, pass, watch } = simulate()
  const bytes: unknown[] = []
  const watches = watch(3, ({ data, topics }) => {
    bytes.push(data[0], topics[0]![0])
    for (const one of [data, ...topics]) one.fill(0)
  })
  node.height = 1
  await pass(2000)
  Object.assign(node, { height: 2, branch: 'b' })
  await pass(2000)
  expect(bytes).toEqual([7, 7, 7, 7, 7, 7])
  for (const { errors } of watches) expect(errors).toMatchObject([{ code: 'SDK_ABANDONED_BLOCK' }])

  node.isDown = true
  const [one, other] = watch(2)
  await pass(100)
  expect(other!.errors[0]).toBeInstanceOf(NoConnectionError)
  expect(isBcosError(other!.errors[0], 'SDK_NO_CONNECTION')).toBe(true)
  expect(other!.errors[0]!.stack).toBe(one!.errors[0]!.stack)
  expect(other!.errors[0]).toEqual(one!.errors[0])
  expect(other!.errors[0]).not.toBe(one!.errors[0])
})
