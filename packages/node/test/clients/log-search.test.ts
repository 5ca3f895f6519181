/** Searches for logs with the index, and small reads from the parts of blocks, against the same from whole blocks. */
import { bigIntToBytes, concatBytes, to0x } from '@bcos-ts/common'
import { silentLogger, systemClock, systemTimers } from '@bcos-ts/common/internal'
import { memoryPlace } from '@bcos-ts/fixtures/indexer/made-chain'
import { ALICE, Group } from '@bcos-ts/fixtures/node/ethereum/group'
import { deployer, memoryChain, suite, suites } from '@bcos-ts/fixtures/node/memory-chain'
import { TestService } from '@bcos-ts/fixtures/rpc/service'
import { chainSource, createIndexer } from '@bcos-ts/indexer/internal'
import { openBlockStore } from '@bcos-ts/ledger'
import { type CryptoSuite, type VersionRules, versionRules } from '@bcos-ts/protocol/internal'
import { partsOfBlock } from '@bcos-ts/protocol/internal/codecs'
import { HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type { BlockStore, GroupService, TableStorage } from '@bcos-ts/protocol/ports'
import { JsonRpc } from '@bcos-ts/rpc'
import { EventPush } from '@bcos-ts/rpc/internal/channel'
import * as fc from 'fast-check'
import { describe, expect, it, onTestFinished, vi } from 'vitest'

/** Logs the first words of its input as topics, and their first bytes as data. */
const logging = (topics: number): string =>
  `${[96, 64, 32, 0]
    .slice(4 - topics)
    .map((at) => `60${at.toString(16).padStart(2, '0')}35`)
    .join('')}60056000a${topics}`
/** No to four topics, several logs, a failure after a log, and no log. */
const CODES = [0, 1, 2, 3, 4].map(logging).concat(logging(3) + logging(1), `${logging(2)}fe`, '00')
/** The last two have the same search key. */
const WORDS = [0n, 1n, 2n ** 160n - 1n, 2n ** 255n, 2n ** 40n, 2n ** 40n + 1n].map((value) =>
  bigIntToBytes(value, 32),
)
const RARE = bigIntToBytes(77n, 32)
const SIZES = [1, 0, 40, 3, 70, 1, 1, 33, 2, 5, 1, 1, 1, 1]

/** The same inputs in every run. Only the 36th transaction of a block has the rare word. */
async function callsOf(block: number, contracts: readonly string[]) {
  const call = fc.tuple(
    fc.constantFrom(...contracts),
    fc.array(fc.constantFrom(...WORDS), { minLength: 4, maxLength: 4 }),
  )
  const calls = await fc.sample(call, { seed: block, numRuns: SIZES[block]! })
  return calls.map(([to, words], at) =>
    at === 35
      ? { to: contracts[5]!, data: concatBytes(...words.with(2, RARE)) }
      : { to, data: concatBytes(...words) },
  )
}

interface Made {
  readonly storage: TableStorage
  readonly suite: CryptoSuite
  readonly rules?: VersionRules | undefined
  readonly contracts: readonly string[]
}

async function chainOf2x(given: CryptoSuite, rules?: VersionRules): Promise<Made> {
  const chain = await memoryChain({ suite: given, rules })
  const keys = given.keyPair(new Uint8Array(32).fill(9))
  const { block } = await chain.mine(
    ...CODES.map((code) => chain.transaction(undefined, deployer(code), keys)),
  )
  const contracts = block.receipts.map(({ contractAddress }) => contractAddress)
  for (const number of SIZES.keys()) {
    const calls = await callsOf(number, contracts)
    await chain.mine(...calls.map(({ to, data }) => chain.transaction(to, data, keys)))
  }
  return { storage: chain.storage, suite: given, rules, contracts }
}

/** Every third block starts with a heartbeat or a skipped transaction. */
async function chainOfEthereum(): Promise<Made> {
  const group = await Group.open()
  const contracts: string[] = []
  for (const code of CODES) contracts.push(await group.deploy(code))
  for (const number of SIZES.keys()) {
    const nonce = group.nonceOf(ALICE.address)
    const unlisted =
      number % 2 === 0
        ? group.eth(ALICE, { to: contracts[0], nonce: nonce + 1000n })
        : group.older(ALICE, { to: HEARTBEAT_ADDRESS })
    await group.mine(
      ...(number % 3 === 1 ? [unlisted] : []),
      ...(await callsOf(number, contracts)).map((call, at) =>
        group.eth(ALICE, { ...call, nonce: nonce + BigInt(at) }),
      ),
    )
  }
  return { storage: group.base.storage, suite, contracts }
}

/** A node that reads only whole blocks, or one with parts and this index. Its blocks are never in the cache for parts. */
function nodeOf(made: Made, locateLogs?: GroupService['locateLogs'] | 'whole blocks') {
  const chain: BlockStore = openBlockStore(made)
  const stored = openBlockStore(made)
  const isWhole = locateLogs === 'whole blocks'
  chain.parts = (number) =>
    isWhole ? partsOfBlock(stored.block(number)!, made.suite, made.rules) : stored.parts(number)
  const node = new TestService()
  const group = { ...node.group(1)!, chain, ...(!isWhole && { locateLogs }) }
  Object.assign(node, { group: () => group, groups: () => [group] })
  const rpc = new JsonRpc({ node, suite: made.suite, rules: made.rules }, silentLogger)
  const parts = { node, clock: systemClock, timers: systemTimers, log: silentLogger }
  const events = new EventPush({ ...parts, registrations: rpc.registrations! })
  const ask = (method: string, ...params: readonly unknown[]) =>
    rpc.handle(JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }), {
      refusals: 'now',
      path: '/eth/1',
    })
  const search = async ({ addresses, topics, fromBlock, toBlock }: Filter) => {
    const { promise, resolve } = Promise.withResolvers<void>()
    const pushes: string[] = []
    const push = (text: string) => pushes.push(text) && text.includes('"logs":null') && resolve()
    const states = { isOpen: true, isFull: false, isOverRate: false, mayRead: () => true }
    const request = { filterID: 'f', groupID: 1, addresses, topics, fromBlock, toBlock }
    expect(events.register(JSON.stringify(request), { name: '', push, ...states })).toBe(0)
    await promise
    const range = { fromBlock: hex(fromBlock), toBlock: hex(toBlock) }
    return { pushes, logs: await ask('eth_getLogs', { address: addresses, topics, ...range }) }
  }
  return { chain, ask, search }
}

interface Filter {
  readonly addresses: readonly string[]
  readonly topics: readonly (readonly string[] | null)[]
  readonly fromBlock: number
  readonly toBlock: number
}

const hex = (value: number): string => `0x${value.toString(16)}`

async function indexOf(made: Made, lacking = 0): Promise<GroupService['locateLogs']> {
  const chain = openBlockStore(made)
  const last = chain.height() - lacking
  const source = { ...chainSource({ chain, suite: made.suite }), height: () => last }
  const index = createIndexer({ source, place: memoryPlace(), suite: made.suite })
  await index.start()
  onTestFinished(() => index.stop())
  await index.reached(last)
  return index.locateLogs
}

describe.each([
  ['the standard suite', () => chainOf2x(suite)],
  ['the national suite', () => chainOf2x(suites.guomi)],
  ['a format with sums of gas', () => chainOf2x(suite, versionRules('2.6.0'))],
  ['the extension ethereum', chainOfEthereum],
])('a chain with %s', (_, make) => {
  it('gives the same logs with a complete, a lagging, a failing and no index', async () => {
    const made = await make()
    const whole = nodeOf(made, 'whole blocks')
    const indexes = [await indexOf(made), await indexOf(made, 9), () => Promise.reject(new Error())]
    const nodes = [...indexes, undefined].map((index) => nodeOf(made, index))
    const block = fc.nat(whole.chain.height())
    const words = fc.subarray([...WORDS, RARE].map((one) => to0x(one)))
    const filters = fc.record({
      addresses: fc.subarray(made.contracts.map((address) => `0x${address}`)),
      topics: fc.array(fc.option(words, { freq: 2 }), { maxLength: 4 }),
      ends: fc.tuple(block, block),
    })
    const property = fc.asyncProperty(filters, async ({ ends, ...pattern }) => {
      const filter = { ...pattern, fromBlock: Math.min(...ends), toBlock: Math.max(...ends) }
      const [expected, ...found] = await Promise.all(
        [whole, ...nodes].map((one) => one.search(filter)),
      )
      expect(expected?.logs).toContain('"result"')
      for (const one of found) expect(one).toEqual(expected)
    })
    await fc.assert(property, { numRuns: 40 })
  })

  it("gives the same answers to Ethereum's small reads from the parts of blocks", async () => {
    const made = await make()
    const [whole, node] = [nodeOf(made, 'whole blocks'), nodeOf(made)]
    const compare = async (method: string, ...params: readonly unknown[]) => {
      const expected = await whole.ask(method, ...params)
      expect(expected).toContain('"result"')
      expect(await node.ask(method, ...params)).toBe(expected)
    }
    await compare('eth_feeHistory', '0x100', 'latest', [10, 90])
    for (let number = 0; number <= whole.chain.height(); number++) {
      await compare('eth_getBlockByNumber', hex(number), false)
      await compare('eth_getBlockTransactionCountByNumber', hex(number))
      const { transactions } = whole.chain.block(number)!
      for (let index = 0; index <= transactions.length; index++)
        await compare('eth_getTransactionByBlockNumberAndIndex', hex(number), hex(index))
      for (const { hashText } of transactions)
        for (const name of ['TransactionReceipt', 'TransactionByHash', 'RawTransactionByHash'])
          await compare(`eth_get${name}`, `0x${hashText}`)
    }
  })
})

it('decodes no whole block for a rare log, one receipt, or the hashes of a block', async () => {
  const made = await chainOf2x(suite)
  const { chain, ask, search } = nodeOf(made, await indexOf(made))
  const reads = vi.spyOn(chain, 'block')
  const range = { fromBlock: 0, toBlock: chain.height() }
  const { logs, pushes } = await search({
    addresses: [],
    topics: [null, null, [to0x(RARE)]],
    ...range,
  })
  const found: { transactionHash: string; blockNumber: string }[] = JSON.parse(logs).result
  expect([found.length, pushes.length]).toEqual([2, 3])
  const { transactionHash, blockNumber } = found[0]!
  expect(await ask('eth_getTransactionReceipt', transactionHash)).toContain(to0x(RARE))
  expect(await ask('eth_getBlockByNumber', blockNumber, false)).toContain(transactionHash)
  expect(await ask('eth_feeHistory', '0x1', blockNumber, [50])).toContain('"reward"')
  expect(reads).not.toHaveBeenCalled()
})
