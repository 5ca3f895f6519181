/** The types that a program gets for its own native contracts and JSON-RPC methods, and the values behind them. */
import { createEvm, type Evm, forkOf } from '@bcos-ts/evm-adapter'
import { Cluster, suites } from '@bcos-ts/fixtures/node/cluster'
import { chainContracts, startDevNode } from '@bcos-ts/node'
import { defineParts, type Parts } from '@bcos-ts/node/parts'
import { defineContract, forEvm, refuse } from '@bcos-ts/precompiled'
import { Client, Contract, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, expectTypeOf, it, onTestFinished } from 'vitest'

const state = { used: 'mapping(string => uint64)' } as const
const first = defineContract({
  name: 'Quota',
  address: 0x5100,
  state,
  events: ['Used(string farm, uint64 amount)'],
  functions: {
    'use(string farm, uint64 amount)'(call, farm, amount) {
      call.state.used.set(farm, amount)
      call.emit('Used', farm, amount)
    },
    'usedBy(string farm) view returns (uint64)': (call, farm) =>
      farm === '' ? refuse('请填写农场') : call.state.used.get(farm),
  },
})
const second = defineContract({
  name: 'Quota',
  address: 0x5100,
  since: 2,
  state,
  events: ['Used(string farm, uint64 amount, bool isLate)'],
  functions: {
    'use(string farm, uint64 amount)': ({ emit }, farm, amount) => emit('Used', farm, amount, true),
    'lot() pure returns ((string product, uint64 grams))': () => ({ product: 'tea', grams: 5n }),
  },
})

describe.each([false, true])('a native contract in the SDK, national: %s', (isGuomi) => {
  it('has the types and the events of all its versions', async () => {
    const chain = await startDevNode({
      isGuomi,
      contracts: (all) => chainContracts(all, [first, second]),
    })
    const client = new Client({ transport: httpTransport({ url: chain.url }), pollMs: 20 })
    onTestFinished(() => client.close().then(() => chain.stop()))
    const init = { client, account: generateAccount(await client.suite()) }
    const old = Contract.native(first, init)
    await old.send('use', 'farm', 5n)
    expectTypeOf(await old.read('usedBy', 'farm')).toEqualTypeOf<bigint>()

    const quota = Contract.native([second, first], init)
    await quota.send('use', 'farm', 6n)
    const lot = await quota.read('lot')
    expectTypeOf(lot.grams).toEqualTypeOf<bigint>()
    expect({ ...lot }).toEqual({ product: 'tea', grams: 5n })
    expect(await quota.at({ block: 1 }).read('usedBy', 'farm')).toBe(5n)
    expect((await quota.pastEvents('Used')).map(({ args }) => args)).toEqual([
      { farm: 'farm', amount: 5n },
      { farm: 'farm', amount: 6n, isLate: true },
    ])

    // @ts-expect-error -- the amount is no text
    await expect(quota.send('use', 'farm', 'much')).rejects.toThrow('amount')
    // @ts-expect-error -- the first version lacks this function
    await expect(old.read('lot')).rejects.toThrow('lot')
    expect(() => Contract.native([first, { ...second, address: 0x5101 }], init)).toThrow(
      'its versions',
    )
  })
})

it('reads each block with the names of its own version', async () => {
  const scale = { name: 'Scale', address: 0x5100 }
  const inGrams = defineContract({
    ...scale,
    events: ['Weighed(uint64 grams)'],
    functions: {
      'weigh()': ({ emit }) => emit('Weighed', 1000n),
      'last() view returns (uint64 weight, uint64 price)': () => [1n, 2n],
    },
  })
  const inKilos = defineContract({
    ...scale,
    since: 2,
    events: ['Weighed(uint64 kilos)', 'Checked()'],
    functions: {
      'weigh()': ({ emit }) => emit('Weighed', 1n),
      'check()': ({ emit }) => emit('Checked'),
      'last() view returns (uint64 price, uint64 weight)': () => [2n, 1n],
    },
  })
  const chain = await startDevNode({ contracts: (all) => chainContracts(all, [inGrams, inKilos]) })
  const client = new Client({ transport: httpTransport({ url: chain.url }), pollMs: 20 })
  onTestFinished(() => client.close().then(() => chain.stop()))
  const init = { client, account: generateAccount(await client.suite()) }
  const contract = Contract.native([inGrams, inKilos], init)
  for (const args of [{ grams: 1000n }, { kilos: 1n }]) {
    expect((await contract.send('weigh')).events).toEqual([{ name: 'Weighed', args }])
    expect({ ...(await contract.read('last')) }).toEqual({ weight: 1n, price: 2n })
  }
  expect({ ...(await contract.at({ block: 1n }).read('last')) }).toEqual({ weight: 1n, price: 2n })
  const events = await contract.pastEvents('Weighed')
  expect(events.map(({ args }) => args)).toEqual([{ grams: 1000n }, { kilos: 1n }])

  const joined = new Contract(contract.address, { client, abi: [...inGrams.abi, ...inKilos.abi] })
  await expect(joined.read('last')).rejects.toThrow('order their names differently')
  await contract.send('check')
  await expect(Contract.native(inGrams, init).pastEvents('Weighed')).rejects.toMatchObject({
    code: 'SDK_UNDECODED_LOG',
  })
})

it('gives a native contract in an EVM its types', () => {
  const other = defineContract({
    name: 'Other',
    address: 0x5101,
    functions: { 'ping()': () => {} },
  })
  const evm = createEvm({ contracts: [forEvm(first), forEvm(other)] })
  evm.native('Quota').send('use', ['farm', 5])
  expectTypeOf(evm.native('Quota').read('usedBy', ['farm'])).toEqualTypeOf<bigint>()
  expectTypeOf(evm).toExtend<Evm>()
  // @ts-expect-error -- that is a function of the other contract
  expect(() => evm.native('Quota').send('ping')).toThrow('ping')
})

it('runs the version of its block in a fork, and names a native contract that the fork lacks', async () => {
  const chain = await startDevNode({ contracts: (all) => chainContracts(all, [first, second]) })
  const client = new Client({ transport: httpTransport({ url: chain.url }), pollMs: 20 })
  onTestFinished(() => client.close().then(() => chain.stop()))
  const quota = Contract.native(first, { client, account: generateAccount(await client.suite()) })
  for (const amount of [1n, 2n]) await quota.send('use', 'farm', amount)
  const seen: unknown[] = []
  for (const block of [1, 2]) {
    const fork = await forkOf(chain.url, block, { contracts: [forEvm(first), forEvm(second)] })
    const { events } = await fork.fetching(() => fork.native('Quota').send('use', ['farm', 5]))
    seen.push(events[0]?.args)
  }
  expect(seen).toEqual([
    { farm: 'farm', amount: 5n },
    { farm: 'farm', amount: 5n, isLate: true },
  ])
  const bare = await forkOf(chain.url)
  await expect(bare.fetching(() => bare.at(second.abi, quota.address).read('lot'))).rejects.toThrow(
    /0x5100 was called, a native contract .* the option "contracts"/,
  )
})

const parts = defineParts({
  contracts: [first],
  rpcMethods: {
    getUsed: {
      isOfGroup: true,
      params: ['string'],
      run: async ({ group }, [farm]) => ({
        farm,
        used: await group.native(first).read('usedBy', farm),
      }),
    },
    forgetful: {
      isOfGroup: true,
      params: ['string'],
      run: ({ group }, [farm]) => ({ used: group.native(first).read('usedBy', farm) }),
    },
    getHeight: { isOfGroup: true, params: [], run: ({ group }) => group.chain.height() },
    repeat: { params: ['string', 'integer'], run: (_, [text, count]) => text.repeat(count) },
    hash: { params: [], run: ({ suite }) => suite.hash(new Uint8Array()) },
    nothing: { params: [], run: () => {} },
  },
})

describe('own JSON-RPC methods in the SDK', () => {
  const cluster = new Cluster({ size: 1, groups: { 1: [0] }, parts: { ...parts, module: '' } })
  const transport = {
    request: (method: string, params: readonly unknown[]) =>
      cluster.nodes[0]!.result(method, ...params),
    close: async () => {},
  }
  const client = new Client({ transport })
  beforeAll(() => cluster.start())
  afterAll(() => cluster.stop())

  it('have the parameters of their declaration, and their result as JSON has it', async () => {
    const [ofGroup, ofNode] = [client.methods<typeof parts>(), client.node.methods<typeof parts>()]
    expectTypeOf(parts).toExtend<Parts>()
    expectTypeOf<keyof typeof ofGroup>().toEqualTypeOf<'getUsed' | 'forgetful' | 'getHeight'>()
    expectTypeOf(ofNode.repeat).parameters.toEqualTypeOf<[string, number]>()
    const used = await ofGroup.getUsed('farm')
    expectTypeOf(used).toEqualTypeOf<{ farm: string; used: `${bigint}` }>()
    expect(used).toEqual({ farm: 'farm', used: '0' })
    expect(await ofNode.repeat('ab', 2)).toBe('abab')
    expectTypeOf(ofNode.hash).returns.resolves.toEqualTypeOf<`0x${string}`>()
    expect(await ofNode.hash()).toBe(`0x${suites.standard.hash(new Uint8Array()).toHex()}`)
    expectTypeOf(ofNode.nothing).returns.resolves.toBeNull()
    // @ts-expect-error -- a farm is text
    await expect(ofGroup.getUsed(5)).rejects.toThrow('-32602')
  })

  it('pass the refusal of a contract on', async () => {
    await expect(client.methods<typeof parts>().getUsed('')).rejects.toThrow('请填写农场')
  })

  it.for(['farm', ''])('fail if they forget to await a read of %j', async (farm) => {
    await expect(client.methods<typeof parts>().forgetful(farm)).rejects.toThrow('without await')
  })

  it('do not compile with a wrong use of a parameter or a contract', () => {
    const wrong = defineParts({
      rpcMethods: {
        // @ts-expect-error -- text has no such method
        round: { params: ['string'], run: (_, [text]) => text.toFixed() },
        use: {
          isOfGroup: true,
          params: [],
          // @ts-expect-error -- the function writes
          run: ({ group }) => group.native(first).read('use', '', 1n),
        },
        // @ts-expect-error -- a method about the node has no group
        height: { params: [], run: ({ group }) => group },
      },
    })
    expect(Object.keys(wrong.rpcMethods ?? {})).toHaveLength(3)
  })

  it('answer the methods of bcos-ts with checked types', async () => {
    expect((await client.getExtensions())['documents']).toMatchObject({ isOn: false })
    expect(await client.getBalance('11'.repeat(20))).toBe(0n)
    const lying = new Client({
      transport: { ...transport, request: async () => ({ documents: { isOn: 'yes' } }) },
    })
    await expect(lying.getExtensions()).rejects.toMatchObject({ code: 'SDK_INVALID_ANSWER' })
  })
})
