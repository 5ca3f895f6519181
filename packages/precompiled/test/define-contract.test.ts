import { createRequire } from 'node:module'
import { inspect } from 'node:util'
import { concatBytes, fromHex, utf8 } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { allTypes } from '@bcos-ts/fixtures/precompiled/all-types'
import { counter } from '@bcos-ts/fixtures/precompiled/counter'
import { expectRightState } from '@bcos-ts/fixtures/precompiled/random-state'
import { World } from '@bcos-ts/fixtures/precompiled/world'
import { runSolc } from '@bcos-ts/fixtures/solidity/solc'
import {
  abiOf,
  type ContractCall,
  defineContract,
  type Hex,
  interfacesOf,
  nativeAddress,
  refuse,
  solidityOf,
  testContract,
  type ViewCall,
} from '@bcos-ts/precompiled'
import { versionRules } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf, signatureOf } from '@bcos-ts/protocol/abi'
import { createBlockTables } from '@bcos-ts/storage-crud'
import * as fc from 'fast-check'
import { describe, expect, expectTypeOf, it } from 'vitest'

const parts = { suite: standardSuite, createBlockTables }
const ALICE: Hex = `0x${'a1'.repeat(20)}`
const BOB: Hex = `0x${'b0'.repeat(20)}`
const ORDER = { buyer: BOB, lines: [{ name: '苹果', count: 3n }] }

describe.each([standardSuite, guomiSuite])(
  'the types of the ABI, with the suite $name',
  (suite) => {
    const start = () => testContract(allTypes, { suite, createBlockTables })

    it('passes nested values through arguments, state, results and events', () => {
      const test = start()
      const { events } = test.call('place', 7, ORDER, [[-128, 127]])
      const args = { id: 7n, order: expect.stringMatching(/^0x.{64}$/), grid: [[-128n, 127n]] }
      expect(events).toEqual([{ name: 'Placed', args }])
      const { result } = test.call('orderOf', 7n)
      expect(result).toEqual(ORDER)
      expectTypeOf(result).toEqualTypeOf<{
        readonly buyer: Hex
        readonly lines: readonly { readonly name: string; readonly count: bigint }[]
      }>()
      const [event] = events
      if (event?.name === 'Placed') {
        expectTypeOf(event.args.order).toEqualTypeOf<Hex>()
        expectTypeOf(event.args.grid).toEqualTypeOf<readonly (readonly [bigint, bigint])[]>()
      }
      expect(test.call('mark', '', '0x', [], '0x010203').events[1]?.args).toEqual([
        -1n,
        '0x010203',
        true,
      ])
    })

    it('has zeros for what is not set, and a value for each combination of keys', () => {
      const test = start().with({ sender: ALICE })
      const { result } = test.call('pair')
      expectTypeOf(result).toEqualTypeOf<readonly [Hex, readonly [boolean, boolean]]>()
      expect(result).toEqual(['0x0000', [false, false]])
      const long = 'x'.repeat(5000)
      test.call('allow', long, 0)
      expect(test.call('allowance', ALICE, long).result).toEqual([true, 0n])
      expect(test.call('allowance', BOB, long).result).toEqual([false, 0n])
      test.call('forget', long)
      expect(test.call('allowance', ALICE, long).result).toEqual([false, 0n])
    })

    it.each(['', 'é', '\uFEFFa', '\uFFFD', '你好😀', 'a\0 '])('keeps the text %j', (text) => {
      expect(start().call('echo(string text) pure returns (string)', text).result).toBe(text)
    })
  },
)

describe('call data', async () => {
  const world = await new World({ custom: [allTypes] }).start()
  const send = (signature: string, data: Uint8Array) =>
    world.open().call({
      to: nativeAddress(allTypes.address),
      origin: ALICE.slice(2),
      input: concatBytes(selectorOf(signature, standardSuite), data),
    })
  const words = (...values: bigint[]) =>
    encodeAbi(
      values.map(() => 'uint256'),
      values,
    )
  const SMALL = 'echo(uint8,int8,bool,address,bytes1)'

  it.each([
    ['a large uint8', SMALL, words(256n, 0n, 0n, 0n, 0n)],
    ['a large int8', SMALL, words(0n, 128n, 0n, 0n, 0n)],
    ['a bool of 2', SMALL, words(0n, 0n, 2n, 0n, 0n)],
    ['a long address', SMALL, words(0n, 0n, 0n, 1n << 160n, 0n)],
    ['a long bytes1', SMALL, words(0n, 0n, 0n, 0n, 1n)],
    ['a missing argument', SMALL, words(0n, 0n, 0n, 0n)],
    ['a huge length', 'count(bytes[])', words(32n, 1n << 200n)],
    ['a huge offset', 'count(bytes[])', words(1n << 64n, 0n)],
    ['overlapping offsets', 'count(bytes[])', words(32n, 2n, 64n, 64n, 0n)],
    ['invalid UTF-8', 'echo(string)', encodeAbi(['bytes'], [fromHex('c328')])],
  ])('with %s fail the call', (_, signature, data) => {
    const text = expect.stringMatching(/^the arguments of AllTypes\.\w+ do not fit \(/)
    expect(send(signature, data)).toEqual({ type: 'failed', text })
  })

  it('may have a suffix, but no unknown selector', () => {
    expect(send(SMALL, concatBytes(words(5n, 0n, 0n, 0n, 0n), utf8('tag')))).toMatchObject({
      output: words(5n),
    })
    expect(send('other()', words())).toMatchObject({
      text: 'AllTypes has no function with this selector',
    })
  })

  it('get an answer after any change of a byte', async () => {
    const [place] = abiOf(allTypes)
    const good = encodeAbi(place!.inputs, [
      1,
      [
        BOB,
        [
          ['ab', 2],
          ['', 3],
        ],
      ],
      [[1, -1]],
    ])
    await fc.assert(
      fc.property(fc.nat(good.length - 1), fc.nat(255), (at, byte) => {
        const outcome = send(signatureOf(place!), good.with(at, byte))
        if (outcome.type === 'failed') expect(outcome.text).toMatch(/^the arguments of/)
      }),
    )
  })

  it('and results can be long, up to the limit of work', { tags: 'system' }, () => {
    expect(send('range(uint256)', words(130_000n)).type).toBe('done')
    const tooMuch = { text: expect.stringMatching(/^too much work/) }
    expect(send('range(uint256)', words(300_000n))).toMatchObject(tooMuch)
    expect(send('count(bytes[])', new Uint8Array(5_000_000))).toMatchObject(tooMuch)
    expect(send('echo(string)', encodeAbi(['string'], ['a'.repeat(2_000_000)])).type).toBe('done')
    expect(send('fill(uint256)', words(10_000n)).type).toBe('done')
    expect(send('fill(uint256)', words(1n << 255n))).toMatchObject(tooMuch)
  })
})

describe('a defined contract', () => {
  let late: () => void
  const probe = defineContract({
    name: 'Probe',
    address: 0x5102,
    state: { count: 'uint8' },
    events: ['Seen()'],
    functions: {
      'put(uint256 count)': ({ state }, count) => state.count.set(count),
      'get() view returns (uint8)': ({ state }) => state.count.get(),
      'log()': ({ emit }) => emit('Seen'),
      'putAndRefuse()'({ state }) {
        state.count.set(9)
        refuse('余额不足')
      },
      'loose()': {
        allowsDelegatedCalls: true,
        allowsStaticWrites: true,
        run: ({ state }) => state.count.set(1),
      },
      'where() view returns (address, address, uint256, uint256)': (call) => [
        call.sender,
        call.origin,
        call.timestamp,
        call.blockNumber,
      ],
      'burn(uint256 gas) pure': ({ charge }, gas) => charge(gas),
      // @ts-expect-error A view function cannot write.
      'cheat() view': ({ state }) => state.count.set(1),
      // @ts-expect-error The result has another type.
      'wrong() returns (uint8)': () => '1',
      'half() returns (string)': () => '😀'.slice(0, 1),
      // @ts-expect-error The event has no field.
      'surplus()': ({ emit }) => emit('Seen', 1),
      'keep()'({ state }) {
        late = () => state.count.set(3)
      },
    },
  })

  it('refuses delegated calls, and rows and logs in a static call, unless it allows them', () => {
    const test = testContract(probe, parts)
    expect(() => test.with({ isDelegated: true }).call('get')).toThrow('refuses DELEGATECALL')
    const reader = test.with({ isStatic: true })
    expect(() => reader.call('put', 1)).toThrow('Probe.put cannot write in a static call')
    expect(() => reader.call('log')).toThrow('Probe.log cannot write in a static call')
    expect(reader.call('get').result).toBe(0n)
    reader.with({ isDelegated: true }).call('loose')
    expect(test.call('get').result).toBe(1n)
  })

  it('is rolled back after a refusal, and cannot write after its call', () => {
    const test = testContract(probe, parts)
    test.call('put', 2)
    expect(() => test.call('putAndRefuse')).toThrow(
      expect.objectContaining({
        code: 'PRECOMPILED_CALL_REFUSED',
        details: { reason: '余额不足' },
      }),
    )
    test.call('keep')
    expect(late).toThrow('after it had returned')
    expect(test.call('get').result).toBe(2n)
  })

  it('names its mistakes', () => {
    const test = testContract(probe, parts)
    expect(() => test.call('put', 256)).toThrow(
      'Probe.put set count to a value that does not fit (uint8)',
    )
    expect(() => test.call('cheat')).toThrow('Probe.cheat is view, but writes')
    expect(() => test.call('wrong')).toThrow('returned a result that does not fit (uint8)')
    expect(() => test.call('half')).toThrow('returned a result that does not fit (string)')
    expect(() => test.call('surplus')).toThrow('emitted values that do not fit Seen()')
  })

  it('knows its caller and its block', () => {
    const options = {
      sender: ALICE.replace('a1', 'A1'),
      origin: BOB,
      timestamp: 5,
      blockNumber: 9n,
    }
    expect(testContract(probe, parts).with(options).call('where').result).toEqual([
      ALICE,
      BOB,
      5n,
      9n,
    ])
  })

  it('pays for rows, bytes and its own computation', () => {
    const test = testContract(counter, parts)
    const gasOf = (name: string) => test.call('add', name, 1).gas
    expect([gasOf('a'), gasOf('a'), gasOf('a'.repeat(3200))]).toEqual([30_156, 14_188, 46_154])
    const all = testContract(allTypes, parts)
    expect(all.call('fill', 100).gas).toBeGreaterThan(100 * 10_000)
    expect(testContract(probe, parts).call('burn', 5000).gas).toBe(5006)
    expect(() => testContract(probe, parts).call('burn', 1n << 200n)).toThrow('too much work')
  })

  it('keeps rows that follow a reverted first write in the same block', async () => {
    const world = await new World({ custom: [probe] }).start()
    const call = (signature: string, ...values: number[]) => ({
      to: nativeAddress(probe.address),
      origin: ALICE.slice(2),
      input: concatBytes(
        selectorOf(signature, world.suite),
        encodeAbi(
          values.map(() => 'uint8'),
          values,
        ),
      ),
    })
    await world.block((block) =>
      [call('putAndRefuse()'), call('put(uint256)', 4)].map((one) => block.call(one)),
    )
    await world.block((block) => block.call(call('putAndRefuse()')))
    expect(world.open().call(call('get()'))).toMatchObject({ output: encodeAbi(['uint8'], [4]) })
  })

  it('gives critical fields for any call data', async () => {
    const keyed = defineContract({
      name: 'Keyed',
      address: 0x5103,
      functions: {
        'touch(string[] names)': { criticalFields: (names) => [names[0]!.trim(), 1n], run() {} },
      },
    })
    const { session } = (await new World({ custom: [keyed] }).start()).open()
    const fieldsOf = (data: Uint8Array) =>
      session.criticalFields(
        nativeAddress(0x5103),
        concatBytes(selectorOf('touch(string[])', standardSuite), data),
        true,
      )
    expect(fieldsOf(encodeAbi(['string[]'], [['甲']]))).toEqual(['甲', '1'])
    expect(fieldsOf(encodeAbi(['string[]'], [[]]))).toEqual([''])
    expect(fieldsOf(fromHex('ff'))).toEqual([])
  })
})

it.each(['2.0.0', '2.1.0', '2.4.0', '2.9.0'])(
  'the state survives reverts on a chain of %s',
  async (version) => {
    for (let seed = 0; seed < 10; seed++)
      await expectRightState({ rules: versionRules(version) }, seed)
  },
)

it('helper functions can take the call', () => {
  const STATE = { owner: 'address' } as const
  const EVENTS = ['Taken(address owner)'] as const
  const isFree = ({ state }: ViewCall<typeof STATE>) => !state.owner.has()
  function take(call: ContractCall<typeof STATE, (typeof EVENTS)[number]>): void {
    if (!isFree(call)) refuse('taken')
    call.state.owner.set(call.sender)
    call.emit('Taken', call.sender)
  }
  const seat = defineContract({
    name: 'Seat',
    address: 0x5100,
    state: STATE,
    events: EVENTS,
    functions: { 'take()': take },
  })
  const test = testContract(seat, parts).with({ sender: BOB })
  expect(test.call('take').events).toEqual([{ name: 'Taken', args: { owner: BOB } }])
  expect(() => test.call('take')).toThrow('taken')
})

it.each<object>([
  { address: 0x1000 },
  { name: 'my contract' },
  { event: [] },
  { state: { a: 'mapping(string => uint7)' } },
  { state: { 'a:b': 'bool' } },
  { state: { a: 'mapping(string => bool' } },
  { events: ['A(bool indexed, bool indexed, bool indexed, bool indexed)'] },
  { events: ['A()', 'A(bool)'] },
  { functions: { 'f()': { run() {}, allowDelegatedCalls: true } } },
  { functions: { 'f()': {} } },
  ...[
    'f',
    'f(string memory)',
    'f(() a)',
    'f(bool[0] a)',
    'f(bool [] a)',
    'f(Order a)',
    'f(bool a, bool a)',
    'f() payable',
    'f(bool indexed a)',
    'f(uint08)',
  ].map((signature) => ({ functions: { [signature]: () => {} } })),
])('refuses the definition %j', (change) => {
  expect(() => defineContract({ name: 'A', address: 0x5100, functions: {}, ...change })).toThrow(
    expect.objectContaining({ code: 'PRECOMPILED_INVALID_DECLARATION' }),
  )
})

it('tells the author of a test what is wrong with a call', () => {
  const test = testContract(allTypes, parts)
  expect(() => test.call('echo', 'a')).toThrow('must be exactly one of echo(string), echo(uint8,')
  expect(() => test.call('orderOf', -1)).toThrow('the arguments of orderOf must fit (uint64)')
  expect(() => test.with({ sender: 'alice' }).call('pair')).toThrow('sender must be an address')
  expect(() => test.with({ from: ALICE } as never)).toThrow('from is none of sender')
  expect(() => testContract(allTypes, undefined as never)).toThrow('{ suite, createBlockTables }')
})

it('shows the author of a test the exception of the contract, and keeps it out of the receipt', () => {
  const thrown = [new Error('no tariff'), new TypeError('no tariff'), 'no tariff']
  const functions = {
    'ship(uint8 at)'(_: unknown, at: bigint): void {
      // oxlint-disable-next-line typescript/only-throw-error -- a contract can throw any value
      throw thrown[Number(at)]
    },
    'later()': (): void => void Promise.reject(thrown[0]),
  }
  const shop = defineContract({ name: 'Shop', address: 0x5100, functions })
  const test = testContract(shop, { suite: standardSuite, createBlockTables })
  for (const [at, cause] of thrown.entries()) {
    const message = expect.stringContaining(`the contract threw ${String(cause)}`)
    const details = { reason: expect.not.stringContaining('tariff') }
    expect(() => test.call('ship', at)).toThrow(
      expect.objectContaining({ message, cause, details }),
    )
  }
  const showsIt = {
    asymmetricMatch: (error: unknown) => inspect(error, { depth: 4 }).includes('no tariff'),
  }
  expect(() => test.call('later')).toThrow(expect.objectContaining({ cause: showsIt }))
})

/** The oldest compilers cannot index a text or a list in a file with structs. */
const withPlainEvents = { ...allTypes, eventAbi: allTypes.eventAbi!.slice(2) }

it.each([
  ['solc-latest', 'IAllTypes', interfacesOf, allTypes],
  ['solc-latest', 'AllTypes', solidityOf, allTypes],
  ['solc-0.6', 'AllTypes', solidityOf, allTypes],
  ['solc-0.4', 'AllTypes', solidityOf, withPlainEvents],
])(
  '%s finds the same functions and events in %s',
  { tags: 'system' },
  (solc, name, textOf, contract) => {
    const compiler = createRequire(fileOf('solidity', '/')).resolve(solc)
    const input = {
      language: 'Solidity',
      sources: { 'a.sol': { content: textOf(contract) } },
      settings: { outputSelection: { '*': { '*': ['abi'] } } },
    }
    const output = JSON.parse(runSolc(compiler, input))
    expect(output.contracts?.['a.sol'], JSON.stringify(output.errors)).toBeDefined()
    const linesOf = (abi: ReturnType<typeof abiOf>) =>
      abi
        .map((one) =>
          [
            signatureOf(one),
            signatureOf({ ...one, inputs: one.outputs ?? [] }),
            one.stateMutability,
            one.inputs?.map(({ indexed }) => indexed),
          ].join(),
        )
        .toSorted()
    expect(linesOf(output.contracts['a.sol'][name].abi)).toEqual(linesOf(abiOf(contract)))
  },
)
