/** Old events come from the index of the node, and are the same as those of the receipts. */
import { recordOf, to0x, utf8 } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import { compileText } from '@bcos-ts/solidity'
import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { RpcError } from '../src/errors.ts'
import { type ClientInit, Contract, httpTransport, type ResumableEvent } from '../src/index.ts'
import { devChain } from './dev-chain.ts'
import { clientOf } from './support.ts'

const SOURCE = `
pragma solidity ^0.8.0;
contract Clock {
  event Tick(uint256 indexed key);
  event Tock(int256 key);
  function run(uint256 count) public { emit Tock(-1); for (uint256 i = 0; i < count; i++) emit Tick(i); }
}`
const RECEIPTS = 'getBatchReceiptsByBlockNumberAndRange'
const TICK = to0x(standardSuite.hash(utf8('Tick(uint256)')))
const BOTH = ['Tick', 'Tock']

type Change = (
  answer: Readonly<Record<string, unknown>>,
  filter: Readonly<Record<string, unknown>>,
) => unknown

describe('a search of old events', () => {
  const chain = devChain('standard')
  const { abi, code } = compileText(SOURCE, 'Clock', 'standard')
  let address: string
  let expected: ResumableEvent[]

  /** A reader whose node changes the answers of its index. */
  function reader(change: Change = (answer) => answer, init: Partial<ClientInit> = {}) {
    const transport = httpTransport({ url: chain.url })
    const methods: string[] = []
    const request = async (method: string, params: readonly unknown[]): Promise<unknown> => {
      methods.push(method)
      const answer = await transport.request(method, params)
      return method === 'findEvents' ? change(recordOf(answer), recordOf(params[1])) : answer
    }
    const client = clientOf({ ...transport, request }, init)
    const count = (method: string): number => methods.filter((one) => one === method).length
    return { clock: new Contract(address, { client, abi }), count }
  }
  const refusing = (rpcCode: number) => () =>
    Promise.reject(new RpcError('findEvents', rpcCode, 'no'))

  beforeAll(async () => {
    const clock = await Contract.deploy({ ...chain, abi }, code)
    address = clock.address
    // Block 5 has more logs than a page, and pages end inside later blocks.
    for (const count of [1, 2, 0, 1100, 600, 600, 3]) await clock.send('run', count)
    await Promise.all([clock.send('run', 2), clock.send('run', 2)])
  })

  beforeEach(async () => {
    expected ??= await reader(refusing(-32_601)).clock.pastEvents('*')
  })

  it('reads the receipts where the node has no index, and asks for it only once', async () => {
    const { clock, count } = reader(refusing(-32_601))
    await clock.pastEvents('Tock')
    expect(expected).toHaveLength(2310 + 9)
    expect(await clock.pastEvents('*')).toEqual(expected)
    expect(count('findEvents')).toBe(1)
  })

  it('finds the same events and positions in the index', async () => {
    for (const names of ['*', BOTH]) {
      const { clock, count } = reader()
      expect(await clock.pastEvents(names)).toEqual(expected)
      // Block 5 is full of these events, so the next one is read too.
      expect(count(RECEIPTS)).toBe(2)
    }
  })

  it('reads no receipts for rare values', async () => {
    const { clock, count } = reader()
    const ticks = expected.filter(({ args }) => args['key'] === 2n)
    expect(await clock.pastEvents('Tick', { args: { key: 2 } })).toEqual(ticks)
    expect(await clock.pastEvents('Tick', { topics: ['0x2'] })).toEqual(ticks)
    expect(await clock.pastEvents('Tock', { args: { key: -1 } })).toHaveLength(9)
    expect(count(RECEIPTS)).toBe(0)
  })

  it('gets only the wanted logs from the index for a value that is longer than an address', async () => {
    const sizes: number[] = []
    const { clock } = reader((page) => (sizes.push([page['items']].flat().length), page))
    expect(await clock.pastEvents('Tick', { args: { key: 2n ** 200n } })).toEqual([])
    expect(sizes).toEqual([0])
  })

  const upTo = (block: number, { items }: Readonly<Record<string, unknown>>) =>
    [items].flat().filter((item) => Number(recordOf(item)['blockNumber']) <= block)
  it.each<[string, Change]>([
    ['is behind', (page) => ({ ...page, items: upTo(3, page), next: null, indexedBlock: 3 })],
    ['is empty', () => ({ items: [], next: null, indexedBlock: -1 })],
    ['has a new kind of gap', (page) => ({ ...page, items: [], gaps: [{ kind: 'lost' }] })],
    ['is refused to the token', refusing(-100_021)],
    ['fails after a page', (page, { fromBlock }) => (fromBlock === 0 ? page : refusing(-32_603)())],
    [
      'runs out of time for long ranges',
      (page, { fromBlock, toBlock }) =>
        Number(toBlock) - Number(fromBlock) > 1 ? { ...page, items: [], next: '0' } : page,
    ],
  ])('loses nothing if the index %s', async (_, change) => {
    expect(await reader(change).clock.pastEvents(BOTH)).toEqual(expected)
  })

  it('drops an answer of the index if the chain has changed during the search', async () => {
    const { clock } = reader((page, { event, toBlock }) =>
      event === TICK
        ? { ...page, items: [], blockHashes: { [Number(toBlock)]: `0x${'ab'.repeat(32)}` } }
        : page,
    )
    expect(await clock.pastEvents(BOTH)).toEqual(expected)
  })

  it('asks for no hash of a block, and once for the height', async () => {
    const { clock, count } = reader()
    expect(await clock.pastEvents('Tock')).toHaveLength(9)
    expect(['findEvents', 'getBlockNumber', 'getBlockHashByNumber'].map(count)).toEqual([1, 1, 0])
  })

  it('does not trust the index in a client that verifies', async () => {
    const trusted = { number: 0, hash: await chain.client.getBlockHashByNumber(0) }
    const { clock, count } = reader(undefined, { verify: { trusted } })
    expect(await clock.pastEvents('Tock', { to: 4 })).toHaveLength(3)
    expect(count('findEvents')).toBe(0)
  })

  it('goes on with new blocks', async () => {
    const { clock, count } = reader()
    const seen: ResumableEvent[] = []
    const to = (await chain.client.getBlockNumber()) + 1
    const { ended } = clock.events('Tock', (event) => void seen.push(event), { from: 0, to })
    await expect.poll(() => seen).toHaveLength(9)
    await clock.as(chain.account).send('run', 0)
    await ended
    expect([seen.length, count(RECEIPTS)]).toEqual([10, 1])
  })
})
