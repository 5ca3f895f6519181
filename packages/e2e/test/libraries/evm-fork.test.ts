// @module-tag system
/** `forkOf` against real nodes, behind a server that counts and disturbs the requests. */
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { json } from 'node:stream/consumers'
import { to0x } from '@bcos-ts/common'
import { guomiSuite } from '@bcos-ts/crypto'
import { startDevChain } from '@bcos-ts/dev-chain'
import { createEvm, type ForkOptions, forkOf } from '@bcos-ts/evm-adapter'
import { listsFor } from '@bcos-ts/fixtures/evm-adapter/standalone/lists'
import { startDevNode } from '@bcos-ts/node'
import { parseAbi } from '@bcos-ts/protocol/abi'
import { Client, Contract, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'

const Lists = listsFor('istanbul')
const BYTECODE = `0x${Object(Lists).evm.bytecode.object}`
const encoder = createEvm().deploy(Lists)
let chain: Awaited<ReturnType<typeof startDevChain>>
let address: string

interface Message {
  readonly id: number
  readonly method: string
}

async function post(message: unknown) {
  const answer = await fetch(chain.url, { method: 'POST', body: JSON.stringify(message) })
  return JSON.parse(await answer.text())
}

const rpc = async (method: string, ...params: unknown[]) =>
  (await post({ jsonrpc: '2.0', id: 1, method, params })).result

async function send(request: object) {
  const [from] = await rpc('eth_accounts')
  return rpc('eth_getTransactionReceipt', await rpc('eth_sendTransaction', { from, ...request }))
}

const link = (from: number, to: number) =>
  send({ to: address, data: to0x(encoder.encode('link', [from, to])) })

/** A server that gives the answers of a function, as JSON unless they are text. */
async function serve(answer: (body: Message | Message[], token?: string) => unknown) {
  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await answer(Object(await json(request)), request.headers.authorization)
    response.end(typeof body === 'string' ? body : JSON.stringify(body))
  }
  const server = createServer((request, response) => void respond(request, response))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  return `http://127.0.0.1:${Object(server.address()).port}/secret`
}

/** A fork of a node that lacks some methods, and answers batches in reverse. */
async function countedFork(lacking: readonly string[] = [], options: ForkOptions = {}) {
  const counts = { runs: 0, posts: 0, largest: 0 }
  const url = await serve(async (body) => {
    counts.posts += 1
    counts.largest = Math.max(counts.largest, [body].flat().length)
    if (Array.isArray(body)) return (await post(body)).toReversed()
    return post(lacking.includes(body.method) ? { ...body, method: 'eth_unknown' } : body)
  })
  const fork = await forkOf(url, 'latest', options)
  counts.posts = 0
  const lists = fork.at(Lists.abi, address)
  const read = (name: string, args: number[] = []) =>
    fork.fetching(() => {
      counts.runs += 1
      return lists.read(name, args)
    })
  return { fork, lists, counts, read }
}

beforeAll(async () => {
  chain = await startDevChain({ accountCount: 1 })
  address = (await send({ data: BYTECODE })).contractAddress
  await send({ to: address, data: to0x(encoder.encode('fill', [1000])), gas: '0x8000000' })
})
afterAll(() => chain.stop())

it.each([
  ['ofPlaces', [], 3, 12],
  ['ofItems', [], 4, 13],
  ['ofLinks', [], 5, 15],
  ['ofLinks', ['debug_traceCall'], 5, 16],
])('reads 1,000 slots in %s, without %j, in %i runs', async (name, lacking, runs, posts) => {
  const { counts, read } = await countedFork(lacking)
  expect(await read(name)).toBe(500_500n)
  expect(counts).toEqual({ runs, posts, largest: 100 })
})

it('follows a list with links that only the fork has', async () => {
  const { fork, lists, counts, read } = await countedFork()
  await fork.fetching(() => lists.send('link', [7, 7 * 501]))
  expect(await read('ofLinks')).toBe(1n + 375_250n)
  expect(counts.runs).toBeLessThan(6)
})

it('follows a list link by link at a node that predicts nothing', async () => {
  const { fork, lists, counts, read } = await countedFork([
    'debug_traceCall',
    'eth_createAccessList',
  ])
  await fork.fetching(() => lists.send('link', [0, 7 * 991]))
  expect([await read('ofLinks'), counts.runs]).toEqual([9955n, 11])
})

it('joins the requests of calls that run at once, and can do without batches', async () => {
  const { counts, read } = await countedFork()
  const values = await Promise.all(Array.from({ length: 50 }, (_, at) => read('at', [at])))
  expect([values.at(-1), counts.posts]).toEqual([50n, 2])
  const single = await countedFork([], { batchSize: 1 })
  expect([await single.read('at', [4]), single.counts.largest]).toEqual([5n, 1])
})

it('stays at its block, and fails when the node has replaced that', async () => {
  const snapshot = await rpc('evm_snapshot')
  const { blockNumber, blockHash } = await link(0, 7 * 1000)
  const { timestamp } = await rpc('eth_getBlockByNumber', blockNumber, false)
  const blocks = ['latest', Number(blockNumber), blockNumber, blockHash] as const
  const forks = await Promise.all(blocks.map((block) => forkOf(chain.url, block)))
  await link(0, 0)
  for (const fork of forks) {
    const lists = fork.at(Lists.abi, address)
    expect(await fork.fetching(() => [lists.read('ofLinks'), lists.read('block_')])).toEqual([
      1000n,
      [31_337n, BigInt(blockNumber), BigInt(timestamp)],
    ])
  }
  await rpc('evm_revert', snapshot)
  await link(1, 1)
  await expect(forks[0]!.fetching(() => forks[0]!.getStorage(address, 1))).rejects.toMatchObject({
    code: 'EVM_STATE_SOURCE_FAILED',
    message: expect.stringContaining('no longer has the forked block'),
  })
})

it('takes the rules and the milliseconds of a group of 2.x', async () => {
  const node = await startDevNode()
  onTestFinished(() => node.stop())
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  const account = generateAccount(await client.suite())
  const deployed = await Contract.deploy(
    { client, account, abi: parseAbi(JSON.stringify(Lists.abi)) },
    BYTECODE,
  )
  await deployed.send('fill', 10)
  const fork = await forkOf(node.url)
  const lists = fork.at(Lists.abi, deployed.address)
  expect(fork.hardfork).toBe('2.x')
  expect(await fork.fetching(() => lists.read('ofItems'))).toBe(55n)
  expect(await fork.fetching(() => lists.read('block_'))).toEqual(await deployed.read('block_'))
})

it('needs the suite of a national chain', async () => {
  const node = await startDevNode({ isGuomi: true })
  onTestFinished(() => node.stop())
  await expect(forkOf(node.url)).rejects.toThrow('guomiSuite')
  const fork = await forkOf(node.url, 'latest', { suite: guomiSuite })
  expect(await fork.fetching(() => fork.getNonce(address))).toBe(0n)
})

it('says why a node fails, without its address', async () => {
  const failures: readonly [string, (body: Message | Message[]) => unknown, ForkOptions?][] = [
    ['did not answer within 20 ms', () => new Promise(() => {}), { timeoutMs: 20 }],
    ['answered HTTP 200 without JSON', () => '<html>'],
    [
      'refused a batch of 2 requests (too large); lower the option batchSize',
      () => ({ error: { message: 'too large' } }),
    ],
    ['refused eth_getBlockByNumber: no result', () => []],
  ]
  for (const [problem, answer, options] of failures) {
    await expect(forkOf(await serve(answer), 'latest', options)).rejects.toMatchObject({
      code: 'EVM_FORK_FAILED',
      message: `the node of the fork ${problem}`,
    })
  }
  await expect(forkOf(chain.url, 9999)).rejects.toThrow('does not have the block 9999')
  const guarded = await serve((body, token) => (token === 'Bearer t' ? post(body) : 'denied'))
  await forkOf(guarded, 0, { headers: { authorization: 'Bearer t' } })
})

it('refuses wrong arguments', async () => {
  const wrong: readonly unknown[][] = [
    ['ws://127.0.0.1'],
    [chain.url, 'pending'],
    [chain.url, -1],
    [chain.url, 0, { batchSize: 0 }],
    [chain.url, 0, { timeoutMs: '5' }],
    [chain.url, 0, { headers: new Map() }],
    [chain.url, 0, { chainId: 1 }],
  ]
  for (const args of wrong) {
    await expect(Reflect.apply(forkOf, undefined, args)).rejects.toMatchObject({
      code: 'PROTOCOL_INVALID_OPTION',
    })
  }
})
