/** Solidity calls a contract of `defineContract` in `createEvm` as it does on the parts of a node. */
import { fromHex, toHex } from '@bcos-ts/common'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { createEvm, formatTrace, tableAccountState } from '@bcos-ts/evm-adapter'
import { executeTransaction, type World } from '@bcos-ts/executor/internal'
import { compile } from '@bcos-ts/fixtures/evm-adapter/standalone/compile'
import {
  createNativeContracts,
  defineContract,
  forEvm,
  helloWorld,
  interfacesOf,
  refuse,
} from '@bcos-ts/precompiled'
import { ZERO_HASH } from '@bcos-ts/protocol/internal'
import { ETHEREUM_ACCOUNTS } from '@bcos-ts/protocol/internal/ethereum'
import { createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { assembleParts } from '../../src/standalone/parts.ts'

const notes = defineContract({
  name: 'Notes',
  address: 0x5100,
  state: { texts: 'mapping(uint8 => string)', count: 'uint64' },
  events: ['Saved(address indexed by, uint8 key, uint256 time, uint256 number)'],
  functions: {
    'save(uint8 key, string text) returns (uint64)'(call, key, text) {
      const { state } = call
      state.count.set(state.count.get() + 1n)
      if (text === '') state.texts.delete(key)
      else state.texts.set(key, text)
      call.emit('Saved', call.sender, key, call.timestamp, call.blockNumber)
      if (text === 'no') refuse('不行')
      if (text === 'bug') throw new TypeError('no tariff')
      return state.count.get()
    },
    'read(uint8 key) view returns (string, bool)': ({ state }, key) => [
      state.texts.get(key),
      state.texts.has(key),
    ],
  },
})
const artifact = compile(
  `${interfacesOf(notes)}
  contract Caller { uint public calls;
    function save(uint8 key, string memory text) public { INotes(address(0x5100)).save(key, text); }
    function relay(uint8 kind, bool fails, bytes memory data) public returns (bool ok, bytes memory output) {
      calls++;
      if (kind == 0) (ok, output) = address(0x5100).call(data);
      if (kind == 1) (ok, output) = address(0x5100).staticcall(data);
      if (kind == 2) (ok, output) = address(0x5100).delegatecall(data);
      if (kind == 3) (ok, output) = address(0x5100).call{gas: 15000}(data);
      if (kind == 4) (ok, output) = address(this).call(abi.encodeCall(this.relay, (0, true, data)));
      if (kind == 5) { new Child(data); (ok, output) = address(0x5100).call(data); }
      require(!fails, "undone");
    } }
  contract Child { constructor(bytes memory data) { (bool ok, ) = address(0x5100).call(data); require(ok); } }`,
  'istanbul',
)
const SENDER = 'a1'.repeat(20)
const GAS = 5_000_000n
const NO_FEES = { maxFeePerGas: 0n, maxPriorityFeePerGas: 0n, accessList: [], authorizations: [] }

/** The executor on the tables and native contracts of a node. */
async function openChain(hardfork: 'osaka' | '2.x') {
  const hasEthereum = hardfork === 'osaka'
  const storage = createMemoryStorage()
  await storage.start()
  const contracts = createNativeContracts({ builtIn: [], extensions: [notes] })
  const init = { hardfork, suite, standard: suite, chainId: 1337n, curves: undefined }
  const { world } = assembleParts(init)
  const genesis = createBlockTables({ storage, hash: suite.hash })
  genesis.create(ETHEREUM_ACCOUNTS, undefined)
  await storage.commit(genesis.finish(0))
  return async (number: number, calls: readonly { to?: string; data: Uint8Array }[]) => {
    const tables = createBlockTables({ storage, hash: suite.hash })
    const timestamp = BigInt(hasEthereum ? 1000 * number : number)
    const context = { tables, suite, timestamp, hasEthereum, isFreeStorage: false }
    const openNative = () => contracts.open({ ...context, parentHash: ZERO_HASH })
    const older = tableAccountState(suite.hash)(tables)
    const ofBlock: World = {
      ...world,
      tables,
      accounts: hasEthereum ? older.ofEthereum!() : older,
      native: openNative(),
      extension: world.extension && { ...world.extension, openNative },
      header: { number, timestamp, gasLimit: GAS },
      txGasLimit: GAS,
      tracer: undefined,
    }
    const ethereum = hasEthereum ? NO_FEES : undefined
    const terms = { origin: SENDER, value: 0n, gas: GAS, gasPrice: 0n, isSigned: false, ethereum }
    const receipts = calls.map(({ to, data }) =>
      executeTransaction({ ...terms, to: to?.slice(2), data }, ofBlock),
    )
    await storage.commit(tables.finish(number))
    return receipts
  }
}

const logText = (log: { address: string; topics: readonly Uint8Array[]; data: Uint8Array }) =>
  [log.address.slice(-40), ...log.topics.map(toHex), toHex(log.data)].join()

it.each(['osaka', '2.x'] as const)(
  'gives the status, output, gas and logs of a node under the rules of %s',
  async (hardfork) => {
    const contracts = [forEvm(notes)]
    const model = createEvm({ hardfork, contracts })
    const caller = model.deploy(artifact('Caller'), [], { from: SENDER })
    const native = model.native('Notes')
    const key = fc.nat(1)
    const text = fc.constantFrom('', 'a', '文'.repeat(40), 'no', 'bug')
    const input = fc.oneof(
      { weight: 4, arbitrary: fc.tuple(key, text).map((args) => native.encode('save', args)) },
      { weight: 2, arbitrary: key.map((one) => native.encode('read', [one])) },
      { weight: 1, arbitrary: fc.uint8Array({ maxLength: 5 }) },
    )
    const call = fc.oneof(
      input.map((data) => ({ to: native.address, data })),
      fc
        .tuple(fc.nat(5), fc.constantFrom(false, false, true), input)
        .map((args) => ({ to: caller.address, data: caller.encode('relay', args) })),
    )
    const deployment = { data: fromHex(Object(artifact('Caller')).evm.bytecode.object) }
    const blocks = fc.array(fc.array(call, { maxLength: 8 }), { minLength: 1, maxLength: 4 })
    const property = fc.property(blocks, async (later) => {
      const execute = await openChain(hardfork)
      const evm = createEvm({ hardfork, contracts, gas: GAS })
      for (const [at, calls] of [[deployment], ...later].entries()) {
        evm.setBlock({ blockNumber: at + 1, timestamp: at + 1 })
        const receipts = await execute(at + 1, calls)
        for (const [index, receipt] of receipts.entries()) {
          const { status, gasUsed, logs, output } = evm.send({ from: SENDER, ...calls[index] })
          expect(status === 'success').toBe(receipt.status === 0)
          expect(gasUsed).toBe(Number(receipt.gasUsed))
          expect(logs.map(logText)).toEqual(receipt.logs.map(logText))
          if (at > 0) expect(toHex(output)).toBe(toHex(receipt.output))
        }
      }
    })
    await fc.assert(property, { numRuns: 60 })
  },
)

function open() {
  const evm = createEvm({ contracts: [forEvm(notes)] })
  return { evm, caller: evm.deploy(artifact('Caller')), native: evm.native('Notes') }
}

it('decodes events and reasons, and shows the exception of the author', () => {
  const { evm, caller, native } = open()
  const args = { by: caller.address, key: 1n, time: 0n, number: 0n }
  expect(caller.send('save', [1, 'a']).events).toEqual([
    { address: native.address, name: 'Saved', args },
  ])
  const failure = (to: typeof caller, text: string) =>
    evm.send({ to: to.address, data: to.encode('save', [1, text]), trace: true })
  for (const to of [caller, native])
    expect(failure(to, 'no')).toMatchObject({ status: 'revert', reason: '不行' })
  const { cause, reason, trace } = failure(caller, 'bug')
  expect(cause).toEqual(new TypeError('no tariff'))
  expect(reason).toBe(
    'native contract Notes.save threw a TypeError: the contract threw TypeError: no tariff',
  )
  expect(formatTrace(trace)).toContain(`\n  Notes.save(key: 1, text: "bug") failed: ${reason}`)
  expect(() => caller.send('save', [1, 'bug'])).toThrow(expect.objectContaining({ cause }))
})

it('has the state in snapshots and in canonical bytes', () => {
  const [one, two] = [open(), open()]
  for (const text of ['x'.repeat(99), 'a']) one.native.send('save', [1, text])
  for (const text of ['', 'a']) two.native.send('save', [1, text])
  expect(one.evm.save()).toEqual(two.evm.save())
  const snapshot = one.evm.snapshot()
  one.native.send('save', [1, 'b'])
  two.evm.load(one.evm.save())
  one.evm.restore(snapshot)
  expect([one, two].map(({ native }) => native.read('read', [1]))).toEqual([
    ['a', true],
    ['b', true],
  ])
})

it('refuses wrong contracts, and one that uses its own EVM', () => {
  expect(() => createEvm({ contracts: [Object(notes)] })).toThrow('forEvm of @bcos-ts/precompiled')
  expect(() => createEvm({ contracts: [forEvm(notes), forEvm(notes)] })).toThrow('Notes and Notes')
  expect(() => forEvm(Object(helloWorld))).toThrow('must be a result of defineContract')
  // @ts-expect-error -- no contract has this name
  expect(() => open().evm.native('Note')).toThrow('which has Notes')
  const functions = { 'run()': (): void => evm.setBalance(SENDER, 1) }
  const nested = defineContract({ name: 'Nested', address: 0x5101, functions })
  const evm = createEvm({ contracts: [forEvm(nested)] })
  expect(() => evm.native('Nested').send('run')).toThrow('the EVM is running a call')
  expect(evm.getBalance(SENDER)).toBe(0n)
})
