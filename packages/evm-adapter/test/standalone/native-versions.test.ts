/** The versions of a native contract in an EVM, their types, and calls to a contract that the EVM lacks. */
import {
  createEvm,
  type Evm,
  type EvmEvent,
  type EvmOptions,
  forkOf,
  type SendResult,
} from '@bcos-ts/evm-adapter'
import { compile } from '@bcos-ts/fixtures/evm-adapter/standalone/compile'
import { defineContract, forEvm } from '@bcos-ts/precompiled'
import { describe, expect, expectTypeOf, it } from 'vitest'

const PLACE = { name: 'Meter', address: 0x5200 } as const
const first = defineContract({
  ...PLACE,
  state: { total: 'uint64' },
  events: ['Charged(uint64 fee)'],
  functions: {
    'charge() returns (uint64)'({ state, emit }) {
      state.total.set(state.total.get() + 3n)
      emit('Charged', 3n)
      return state.total.get()
    },
  },
})
const second = defineContract({
  ...PLACE,
  since: 20,
  state: { total: 'uint64' },
  events: ['Charged(uint64 fee)', 'Paid(address indexed rider)'],
  functions: {
    'charge() returns (uint64)'({ state, emit }) {
      state.total.set(state.total.get() + 50n)
      emit('Charged', 50n)
      return state.total.get()
    },
    'pay()': ({ emit, sender }) => emit('Paid', sender),
  },
})
const silent = defineContract({ name: 'Silent', address: 0x5201, functions: { 'run()'() {} } })

describe('the versions of a contract', () => {
  it('share their state, and the block number of a call chooses among them', () => {
    const evm = createEvm({ contracts: [forEvm(second), forEvm(first)] })
    const meter = evm.native('Meter')
    evm.setBlock({ blockNumber: 19 })
    expect(meter.send('charge')).toMatchObject({ result: 3n, events: [{ args: { fee: 3n } }] })
    expect(() => meter.send('pay')).toThrow(expect.objectContaining({ code: 'EVM_CALL_FAILED' }))
    expect(meter.read('charge', [], { blockNumber: 20 })).toBe(53n)
    evm.setBlock({ blockNumber: 20 })
    expect(meter.send('pay').events).toMatchObject([{ name: 'Paid' }])
    expect(meter.events('Charged', meter.send('charge'))).toMatchObject([{ args: { fee: 50n } }])
  })

  it('begin with the earliest one that is given, whatever its height', () => {
    expect(
      createEvm({ contracts: [forEvm(second)] })
        .native('Meter')
        .read('charge'),
    ).toBe(50n)
  })

  it('are refused where a node refuses them', () => {
    const twice = [forEvm(second), forEvm(first), forEvm(second)]
    expect(() => createEvm({ contracts: twice })).toThrow('with different "since"')
    const functions = { 'run()'() {} }
    const retyped = defineContract({ ...PLACE, since: 5, state: { total: 'string' }, functions })
    expect(() => createEvm({ contracts: [forEvm(first), forEvm(retyped)] })).toThrow(
      'would misread total',
    )
  })
})

describe('the compiler', () => {
  const contracts = [forEvm(first), forEvm(second), forEvm(silent)]

  it('checks names, also in a fork, and narrows events', () => {
    const evm = createEvm({ contracts })
    expectTypeOf(() => forkOf('', 0, { contracts })).returns.resolves.toEqualTypeOf<typeof evm>()
    // @ts-expect-error -- no contract has this name
    expect(() => evm.native('Metre')).toThrow('which has Meter, Silent')
    // @ts-expect-error -- this is a function of another contract
    expect(() => evm.native('Meter').send('run')).toThrow('run is unknown')
    const { result, events } = evm.native('Meter').send('charge')
    expectTypeOf(result).toEqualTypeOf<bigint>()
    for (const event of events) {
      if (event.name === 'Paid') expectTypeOf(event.args.rider).toExtend<string>()
      else expectTypeOf(event.args.fee).toEqualTypeOf<bigint>()
    }
  })

  it('accepts names and contracts that it does not know', () => {
    const typed = createEvm({ contracts })
    const wide: Evm = typed
    const options: EvmOptions = { contracts }
    const name = ['Meter'].join()
    const results: SendResult[] = [
      typed.native(name).send('charge'),
      typed.native('Meter').send('charge'),
      wide.native('Meter').send('charge'),
      createEvm(options).native('Meter').send('charge'),
    ]
    expect(results.map(({ events }) => events[0]?.name)).toEqual(results.map(() => 'Charged'))
    expectTypeOf(typed.native('Silent').send('run').events).toEqualTypeOf<readonly EvmEvent[]>()
  })
})

describe.each(['osaka', '2.x'] as const)('a missing contract under the rules of %s', (hardfork) => {
  const artifact = compile(
    `interface IMeter { function charge() external returns (uint64); function pay() external; }
    contract Caller {
      function charge() public { IMeter(address(0x5200)).charge(); }
      function pay() public { IMeter(address(0x5200)).pay(); }
      function fail() public { revert(); } }`,
    'istanbul',
  )
  /** As a node answers for a native contract. */
  const state = {
    account: (address: string) => (BigInt(address) === 0x5200n ? { code: '0xfe' } : undefined),
    storage: () => 0n,
  }

  it.each(['charge', 'pay'])('is named when %s calls it', (name) => {
    expect(() => createEvm({ hardfork, state }).deploy(artifact('Caller')).send(name)).toThrow(
      /0x5200 was called, a native contract of the chain .* the option "contracts"/,
    )
    expect(() => createEvm({ hardfork }).deploy(artifact('Caller')).send(name)).toThrow(
      /0x5200 has no code.* the option "contracts"/,
    )
  })

  it('is not blamed for another failure', () => {
    const evm = createEvm({ hardfork })
    const caller = evm.deploy(artifact('Caller'))
    const call = { from: `0x${'5200'.padStart(40, '0')}`, to: caller.address }
    expect(evm.send({ ...call, data: caller.encode('fail') }).reason).toBe(
      'reverted without a reason',
    )
  })
})
