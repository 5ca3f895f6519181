// @module-tag system
import {
  BcosError,
  silentLogger,
  systemClock,
  systemRandom,
  systemTimers,
  to0x,
  TokenBucket,
} from '@bcos-ts/common/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import {
  type Answered,
  checkAnswers,
  hasSchemas,
  UNLESS_SCHEMAS,
} from '@bcos-ts/fixtures/rpc/openrpc'
import { recordedBlocks } from '@bcos-ts/fixtures/rpc/recorded-chain'
import { TestService } from '@bcos-ts/fixtures/rpc/service'
import { type Block, logBloom, versionRules } from '@bcos-ts/protocol/internal'
import { JsonRpcProvider } from 'ethers'
import { createPublicClient, http as overHttp } from 'viem'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { WebSocket } from 'ws'
import { ChannelServer } from '../src/channel/index.ts'
import type { ChannelServerInit } from '../src/channel/server.ts'
import { HttpServer } from '../src/http.ts'
import { JsonRpc } from '../src/index.ts'
import type { JsonRpcOptions } from '../src/json-rpc.ts'
import type { RpcServices } from '../src/method.ts'
import { WebSocketListener } from '../src/websocket.ts'

const answers: Answered[] = []
const cleanups: (() => unknown)[] = []

afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup()
})

const request = (method: string, ...params: readonly unknown[]) => ({
  jsonrpc: '2.0',
  id: 1,
  method,
  params,
})
const hex = (value: number): string => `0x${value.toString(16)}`

interface Choices extends JsonRpcOptions {
  readonly services?: Partial<RpcServices>
  readonly channel?: Partial<ChannelServerInit>
}

/** Blocks that C++ nodes made, behind real servers. */
async function serve(
  node = new TestService(),
  { services, channel: init, ...options }: Choices = {},
) {
  const logger = silentLogger
  const rpc = new JsonRpc({ node, suite: standardSuite, ...services }, logger, options)
  const http = new HttpServer({ host: '127.0.0.1', port: 0 }, { rpc, logger })
  const listeners = [new WebSocketListener({ http }, { logger })]
  const parts = { clock: systemClock, timers: systemTimers, random: systemRandom, logger }
  const channel = new ChannelServer({ ...init, listeners }, { ...parts, rpc, node })
  await channel.start()
  await http.start()
  cleanups.push(
    () => channel.stop(),
    () => http.stop(),
  )
  const url = `http://127.0.0.1:${http.port}`
  const post = async (body: unknown, path = '/') =>
    (await fetch(url + path, { method: 'POST', body: JSON.stringify(body) })).text()
  const ask = async (method: string, ...params: readonly unknown[]) => {
    const { result, error } = JSON.parse(await post(request(method, ...params)))
    if (error === undefined) answers.push([method, result])
    return error ?? result
  }
  const dial = async (path = '/') => {
    const socket = new WebSocket(url.replace('http', 'ws') + path)
    cleanups.push(() => socket.terminate())
    const received: ReturnType<typeof JSON.parse>[] = []
    socket.on('message', (data: Uint8Array, isBinary) => {
      received.push(isBinary ? data : JSON.parse(new TextDecoder().decode(data)))
    })
    await new Promise((resolve) => void socket.once('open', resolve))
    const send = async (body: unknown) => {
      const count = received.length
      socket.send(JSON.stringify(body))
      await until('the messages have arrived', () => received.length > count)
      return received[count]
    }
    return { received, send }
  }
  return { node, rpc, url, post, ask, dial }
}

/** Appends blocks with the transaction of block 29, which has six logs, `copies` times in each. */
function grow({ chain }: TestService, blocks: number, copies = 1): void {
  const model = chain.block(29)!
  for (let i = 0; i < blocks; i++) {
    const number = chain.height() + 1
    const block: Block = {
      ...model,
      header: { ...model.header, number },
      transactions: Array.from({ length: copies }, () => model.transactions[0]!),
      receipts: Array.from({ length: copies }, () => model.receipts[0]!),
    }
    chain.append(block, standardSuite.hash(new TextEncoder().encode(String(number))))
  }
}

describe.each([
  ['standard', standardSuite],
  ['guomi', guomiSuite],
] as const)('blocks of a %s chain of 2.x', (name, suite) => {
  it('are read by viem and ethers', async () => {
    const file = `blocks-${name}.json`
    const { url, ask } = await serve(new TestService(file, suite), { services: { suite } })
    const viem = createPublicClient({ transport: overHttp(`${url}/eth/1`) })
    const ethers = new JsonRpcProvider(url, undefined, { batchStallTime: 0 })
    cleanups.push(() => ethers.destroy())
    expect(await viem.getChainId()).toBe(2 ** 30 + (0xff_d6_fd_38 % 2 ** 30))
    expect((await ask('eth_capabilities')).blocks).toEqual({ disabled: false, oldestBlock: '0x0' })
    expect((await ask('eth_config')).message).toContain('no fork of Ethereum')
    for (const { number, block, receipts } of recordedBlocks(file)) {
      const gasUsed = receipts.reduce((sum, one) => sum + BigInt(one['gasUsed'] as string), 0n)
      expect(await viem.getBlock({ blockHash: block.hash as `0x${string}` })).toMatchObject({
        number: BigInt(number),
        parentHash: block['parentHash'],
        timestamp: BigInt(block['timestamp'] as string) / 1000n,
        gasUsed,
      })
      const full = await ethers.getBlock(number, true)
      expect(full?.prefetchedTransactions.map(({ from }) => from.toLowerCase())).toEqual(
        receipts.map((one) => one['from']),
      )
      await ask('eth_getBlockByNumber', hex(number), true)
      await ask('eth_getBlockByHash', block.hash, false)
      await ask('eth_getBlockReceipts', block.hash)
      await ask('eth_getTransactionByBlockNumberAndIndex', hex(number), '0x0')
      await ask('eth_getTransactionByBlockHashAndIndex', block.hash, '0x0')
      expect(await ask('eth_getBlockTransactionCountByHash', block.hash)).toBe(hex(receipts.length))
      const last = receipts.at(-1)
      if (last === undefined) continue
      await ask('eth_getTransactionByHash', last.transactionHash)
      await ask('eth_getTransactionReceipt', last.transactionHash)
      const receipt = await ethers.getTransactionReceipt(last.transactionHash)
      expect(receipt).toMatchObject({
        status: last['status'] === '0x0' ? 1 : 0,
        cumulativeGasUsed: gasUsed,
        index: receipts.length - 1,
      })
      expect(receipt?.contractAddress?.toLowerCase()).toBe(
        number === 1 ? last['contractAddress'] : undefined,
      )
    }
  })
})

describe('the routes', () => {
  it('keep the answers of 2.x in a mixed batch', async () => {
    const { post } = await serve()
    const own = [request('getBlockNumber', 1), request('nothing'), request('getBlockNumber', 9), 5]
    const [a, ...rest] = JSON.parse(await post(own))
    const mixed = [own[0], { jsonrpc: '2.0', id: 'x', method: 'eth_blockNumber' }, ...own.slice(1)]
    const between = { jsonrpc: '2.0', id: 'x', result: '0x1a3' }
    expect(JSON.parse(await post(mixed))).toEqual([a, between, ...rest])
  })

  it('select the group, and leave own methods of the same name at /', async () => {
    const methods = { eth_blockNumber: { params: [], run: () => 'own' } }
    const { post } = await serve(undefined, { methods })
    const ask = (path: string) => post(request('eth_blockNumber'), path)
    expect(await ask('/')).toContain('"own"')
    for (const path of ['/eth', '/eth/', '/eth/1/', '/eth/1?key=a']) {
      expect(await ask(path)).toContain('"0x1a3"')
    }
    expect(await ask('/eth/2')).toContain('does not run group 2: it serves /eth/1')
    expect(await ask('/eth/one')).toContain('does not run group one')
  })

  it.each([
    ['eth_getBlockByNumber', ['12'], -32_602, 'invalid block'],
    ['eth_getBlockByHash', [], -32_602, 'missing value for block hash'],
    ['eth_getBalance', ['0x12'], -32_602, 'invalid address'],
    ['eth_getBalance', [`0x${'1'.repeat(40)}`, '0xffff'], -32_000, 'header not found'],
    ['eth_getLogs', [{ topics: [[7]] }], -32_602, 'invalid topics[0]'],
    ['eth_getLogs', [{ fromBlock: '0x9', toBlock: '0x1' }], -32_602, 'invalid block range'],
    ['eth_getFilterChanges', ['0x1'], -32_000, 'filter not found'],
    ['eth_sendRawTransaction', ['0x02'], -32_000, 'bcos-ts dev --ethereum'],
    ['eth_subscribe', ['newHeads'], -32_601, 'WebSocket'],
    ['debug_traceTransaction', [], -32_601, 'rpc.enable_debug=true'],
    ['txpool_content', [], -32_601, 'rpc.enable_txpool=true'],
    ['eth_getProof', [], -32_601, 'METHOD_NOT_FOUND'],
  ])('refuse %s %j', async (method, params, code, text) => {
    const { ask } = await serve()
    expect(await ask(method, ...params)).toEqual({ code, message: expect.stringContaining(text) })
  })

  it('answer null for what is unknown', async () => {
    const { ask } = await serve()
    const hash = `0x${'Ab'.repeat(32)}`
    expect(await ask('eth_getBlockByNumber', '0xffff', false)).toBeNull()
    expect(await ask('eth_getBlockByHash', hash, false)).toBeNull()
    expect(await ask('eth_getTransactionByHash', hash)).toBeNull()
    expect(await ask('eth_getTransactionReceipt', hash)).toBeNull()
  })

  it('name rpc.allowed_origin to a page of another host', async () => {
    const { url } = await serve()
    const origin = 'https://remix.example'
    const response = await fetch(`${url}/eth/1`, { method: 'OPTIONS', headers: { origin } })
    expect(await response.text()).toContain('rpc.allowed_origin')
    const socket = new WebSocket(`${url.replace('http', 'ws')}/eth/1`, { origin })
    const body = await new Promise((resolve) => {
      socket.on('unexpected-response', (_, answer) => void answer.on('data', resolve))
    })
    expect(String(body)).toContain('rpc.allowed_origin')
    const local = { origin: 'http://localhost:3000' }
    const allowed = await fetch(`${url}/eth/1`, { method: 'OPTIONS', headers: local })
    expect(allowed.headers.get('access-control-allow-origin')).toBe(local.origin)
  })

  it('wait for an archived block', async () => {
    const { node, ask } = await serve()
    const loading = Object.assign(new BcosError('LOADING', 'wait', { details: {} }), {
      ready: Promise.resolve(),
    })
    const block = vi.spyOn(node.chain, 'block')
    for (const [method, params, expected] of [
      ['eth_getBlockTransactionCountByNumber', '0x1d', '0x1'],
      ['eth_getLogs', { fromBlock: '0x1d', toBlock: '0x1d' }, { length: 6 }],
    ] as const) {
      block.mockImplementationOnce(() => {
        throw loading
      })
      expect({ result: await ask(method, params) }).toMatchObject({ result: expected })
    }
  })

  it('count the gas of each transaction on a chain before 2.9', async () => {
    const { node, ask } = await serve(undefined, { services: { rules: versionRules('2.8.0') } })
    const model = node.chain.block(407)!
    const receipts = model.receipts.map((one, at) => ({ ...one, gasUsed: BigInt(100 * (at + 1)) }))
    const header = { ...model.header, number: 420 }
    node.chain.append({ ...model, header, receipts }, new Uint8Array(32))
    expect((await ask('eth_getBlockReceipts', 'latest'))[2]).toMatchObject({
      gasUsed: hex(100),
      cumulativeGasUsed: hex(300),
    })
  })
})

describe('logs', () => {
  it('are found by address and topics, and the index spares blocks', async () => {
    const { node, ask } = await serve()
    grow(node, 300)
    const { logs } = node.chain.block(29)!.receipts[0]!
    const [address, topic] = [`0x${logs[0]!.address}`, to0x(logs[0]!.topics[0]!)]
    const count = async (filter: object) =>
      (await ask('eth_getLogs', { fromBlock: hex(420), ...filter })).length
    const withTopic = logs.filter(({ topics }) => topics[0] && to0x(topics[0]) === topic).length
    const other = `0x${'12'.repeat(32)}`
    expect(await count({ address: [address], toBlock: hex(421) })).toBe(12)
    expect(await count({ topics: [[other, topic]] })).toBe(300 * withTopic)
    const block = vi.spyOn(node.chain, 'block')
    expect(await count({ topics: [other] })).toBe(0)
    expect(block).not.toHaveBeenCalled()
    expect(await count({ fromBlock: hex(719) })).toBe(6)
    const { logsBloom } = await ask('eth_getBlockByNumber', 'latest')
    expect(logsBloom).toBe(to0x(logBloom(logs, standardSuite)))
  })

  it('refuse a range with blocks that the node lacks', async () => {
    const { node, ask } = await serve()
    const [head, next] = [hex(node.chain.height()), hex(node.chain.height() + 1)]
    const ranges = [
      { fromBlock: head, toBlock: next },
      { fromBlock: next, toBlock: next },
      { fromBlock: next },
      { toBlock: next },
    ]
    for (const range of ranges) {
      const refusal = {
        code: -32_602,
        message: expect.stringContaining('latest block of this node'),
      }
      expect(await ask('eth_getLogs', range)).toEqual(refusal)
      expect(await ask('eth_getFilterLogs', await ask('eth_newFilter', range))).toEqual(refusal)
    }
    expect(await ask('eth_getLogs', { blockHash: `0x${'12'.repeat(32)}` })).toEqual({
      code: -32_000,
      message: 'unknown block',
    })
    vi.spyOn(node.chain, 'firstBlock').mockReturnValue(20)
    expect(await ask('eth_getLogs', { fromBlock: hex(19) })).toMatchObject({ code: -32_000 })
  })

  it('have limits that name a smaller range, and a filter continues after them', async () => {
    const { node, ask, post } = await serve()
    const id = await ask('eth_newFilter', {})
    grow(node, 3, 700)
    expect(await ask('eth_getLogs', { fromBlock: hex(420) })).toEqual({
      code: -32_005,
      message: 'query returned more than 10000 results; try with this block range [0x1a4, 0x1a5]',
    })
    const poll = async () => JSON.parse(await post(request('eth_getFilterChanges', id))).result
    expect(await poll()).toHaveLength(8400)
    expect((await poll()).at(-1)).toMatchObject({ blockNumber: hex(422), logIndex: hex(4199) })
    expect(await poll()).toEqual([])
    node.chain.state.height = 200_000
    expect((await ask('eth_getLogs', { fromBlock: 'earliest' })).message).toContain(
      '[0x0, 0x1869f]',
    )
  })

  it('have filters that are limited and expire', async () => {
    let passedMs = 0
    const clock = { nowMs: () => systemClock.nowMs() + passedMs }
    const { node, rpc, ask, post } = await serve(undefined, { clock })
    const id = await ask('eth_newBlockFilter')
    grow(node, 1)
    expect(await ask('eth_getFilterChanges', id)).toEqual([to0x(node.chain.headHash())])
    const many = Array.from({ length: 512 }, () => request('eth_newBlockFilter'))
    await post(many)
    expect(JSON.parse(await post(many)).at(-1).error.code).toBe(-32_005)
    const { result } = JSON.parse(
      await rpc.handle(JSON.stringify(many[0]), { refusals: 'now', path: '/', client: 'other' }),
    )
    expect(await ask('eth_getFilterChanges', result)).toEqual([])
    passedMs = 301_000
    expect((await ask('eth_getFilterChanges', result)).message).toBe('filter not found')
    expect(await ask('eth_uninstallFilter', await ask('eth_newFilter', {}))).toBe(true)
  })
})

describe('text messages of a WebSocket', () => {
  it('are JSON-RPC of both kinds, within the limit of requests', async () => {
    let nowMs = 0
    const nodeLimit = new TokenBucket({ permitsPerSecond: 2 }, { nowMs: () => nowMs })
    nowMs = 1000
    const { dial } = await serve(undefined, { channel: { nodeLimit } })
    const { send } = await dial()
    expect((await send(request('getGroupList'))).result).toEqual([1])
    const batch = await send(Array.from({ length: 50 }, () => request('eth_blockNumber')))
    expect(batch.at(-1).error.code).toBe(-32_005)
  })

  it('subscribe to heads and logs until they unsubscribe', async () => {
    const { node, dial } = await serve()
    const { send, received } = await dial('/eth/1')
    const heads = (await send(request('eth_subscribe', 'newHeads'))).result
    const logs = (await send(request('eth_subscribe', 'logs', {}))).result
    const of = (id: string) => received.filter((one) => one.params?.subscription === id)
    grow(node, 2)
    await until('the messages have arrived', () => of(logs).length === 12)
    expect(of(heads).map(({ params }) => params.result.number)).toEqual([hex(420), hex(421)])
    expect((await send(request('eth_unsubscribe', heads))).result).toBe(true)
    grow(node, 1)
    await until('the messages have arrived', () => of(logs).length === 18)
    expect(of(heads)).toHaveLength(2)
    const batch = await send(
      Array.from({ length: 128 }, () => request('eth_subscribe', 'newHeads')),
    )
    expect(batch.map((one: { error?: object }) => 'error' in one).indexOf(true)).toBe(127)
  })
})

it.skipIf(!hasSchemas)(`all answers match the OpenRPC schemas${UNLESS_SCHEMAS}`, () => {
  expect(checkAnswers(answers).flaws).toEqual([])
})
