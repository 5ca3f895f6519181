// @module-tag system
import { systemRandom, to0x, utf8 } from '@bcos-ts/common'
import { guomiSuite } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { chainContracts, openChain } from '@bcos-ts/node'
import { type Block, GENESIS_DEFAULTS, merkleRoot, type Receipt } from '@bcos-ts/protocol'
import {
  type AbiValue,
  decodeErrorText,
  decodeEvent,
  decodeResult,
  encodeCall,
} from '@bcos-ts/protocol/internal/abi'
import { accountOf } from '@bcos-ts/sdk'
import { type CompiledContract, compileText } from '@bcos-ts/solidity'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { describe, expect, it } from 'vitest'

const SEALER = 'ab'.repeat(64)
const account = accountOf(systemRandom.bytes(32), guomiSuite)

/** A chain with SM in memory, executed by everything that executes in a running node. */
async function chain() {
  const suites = await createNodeSuites()
  const storage = createMemoryStorage()
  await storage.start()
  const genesis = {
    ...GENESIS_DEFAULTS,
    groupId: 1,
    sealers: [SEALER],
    epochSealerCount: 1,
    timestamp: 1_600_000_000_000n,
  }
  const suite = suites.guomi
  return openChain({ suite, storage, genesis, ...chainContracts(suites, []) })
}

const transaction = (nonce: bigint, data: Uint8Array, to?: string) =>
  account.sign({
    nonce,
    gasPrice: 1n,
    gas: 100_000_000n,
    blockLimit: 500n,
    to,
    value: 0n,
    data,
    chainId: 1n,
    groupId: 1n,
    extraData: new Uint8Array(0),
  })

/** Deploys a contract and calls it, all in one block; the receipts of the calls. */
async function run(
  { abi, code }: CompiledContract,
  calls: readonly (readonly [name: string, ...args: AbiValue[]])[],
) {
  const { store, executor } = await chain()
  const execute = (transactions: Block['transactions']): readonly Receipt[] => {
    const header = {
      ...store.head(),
      number: 1,
      parentHash: store.headHash(),
      transactionsRoot: merkleRoot(
        transactions.map((one) => one.hash),
        guomiSuite,
      ),
      sealerList: [SEALER],
      extraData: [],
    }
    return executor.execute({ header, transactions, receipts: [], signatures: [] }).block.receipts
  }
  const deploy = transaction(0n, code)
  const [{ contractAddress, status }] = execute([deploy]) as [Receipt]
  expect(status).toBe(0)
  const itemOf = (name: string) => abi.find((item) => item.name === name)!
  const sent = calls.map(([name, ...args], index) =>
    transaction(BigInt(index + 1), encodeCall(itemOf(name), args, guomiSuite), contractAddress),
  )
  return execute([deploy, ...sent])
    .slice(1)
    .map((receipt, index) => ({
      receipt,
      events: receipt.logs.map((log) => decodeEvent(abi, log, guomiSuite)),
      values: () => decodeResult(itemOf(calls[index]![0]), receipt.output),
    }))
}

/** More functions than a compiler compares one by one when it may search. */
const MANY = Array.from(
  { length: 24 },
  (_, index) => `function f${index}() public pure returns (uint256) { return ${index}; }`,
).join('\n')

const source = (pragma: string) => `pragma solidity ${pragma};
contract Inner {
  uint256[] private list;
  event Added(uint256 indexed value);
  function add(uint256 value) public returns (uint256) {
    require(value > 0, "nothing to add");
    list.push(value);
    emit Added(value);
    return list.length;
  }
}
contract Outer {
  Inner private inner;
  mapping(string => uint256) private counts;
  event Made(address inner, string words);
  constructor() public { inner = new Inner(); emit Made(address(inner), "made"); }
  ${MANY}
  function add(uint256 value) public returns (uint256) { return inner.add(value); }
  function count(string memory name) public returns (uint256) { emit Made(address(0), name); return ++counts[name]; }
  function low(uint256 value) public returns (bool ok) {
    ${pragma.includes('0.4') ? 'ok = address(inner).call(abi.encodeWithSignature("add(uint256)", value));' : '(ok, ) = address(inner).call(abi.encodeWithSignature("add(uint256)", value));'}
  }
  function fail() public pure { revert("no way"); }
}`

describe.each(['^0.4.25', '^0.5.0', '^0.6.0', '^0.8.0'])(
  'a contract for SM, compiled by %s',
  (pragma) => {
    it('is called, calls, records events and fails with its words as on any chain', async () => {
      const results = await run(compileText(source(pragma), 'Outer', 'guomi'), [
        ...Array.from({ length: 24 }, (_, index) => [`f${index}`] as const),
        ['add', 7n],
        ['add', 0n],
        ['low', 5n],
        ['count', 'a'],
        ['count', 'a'],
        ['fail'],
      ])
      for (let index = 0; index < 24; index++) {
        expect(results[index]!.values()).toEqual([BigInt(index)])
      }
      const [added, refused, low, , counted, failed] = results.slice(24)
      expect(added!.values()).toEqual([1n])
      expect(refused!.receipt.status).toBe(22)
      expect(low!.values()).toEqual([true])
      expect(counted!.values()).toEqual([2n])
      expect(counted!.events).toMatchObject([{ name: 'Made', values: [{}, { value: 'a' }] }])
      expect(decodeErrorText(failed!.receipt.output, guomiSuite)).toBe('no way')
    })
  },
)

it.each(['^0.4.25', '^0.5.0', '^0.6.0', '^0.8.0'])(
  'a hash that %s makes of a written text is that of the chain',
  async (pragma) => {
    const text = `pragma solidity ${pragma}; contract Roles {
      bytes32 private constant ADMIN = keccak256("ADMIN");
      function written() public pure returns (bytes32, bytes32) { return (ADMIN, keccak256("t5")); }
      function made(string memory role) public pure returns (bytes32) { return keccak256(bytes(role)); }
    }`
    const results = await run(compileText(text, 'Roles', 'guomi'), [
      ['written'],
      ['made', 'ADMIN'],
      ['made', 't5'],
    ])
    const [written, ...made] = results.map(({ values }) => values())
    expect(written).toEqual(made.flat())
  },
)

const hashOf = (text: string): string => to0x(guomiSuite.hash(utf8(text)))
const selectorOf = (signature: string): string => hashOf(signature).slice(0, 10)

/** The first result of each function, which has no parameters. */
async function resultsOf(text: string, names: readonly string[]) {
  const results = await run(
    compileText(text, 'A', 'guomi'),
    names.map((name) => [name] as const),
  )
  return Object.fromEntries(results.map(({ values }, index) => [names[index], values()[0]]))
}

it.each(['^0.4.25', '^0.5.0', '^0.6.0', '^0.8.0'])(
  '%s leaves written constants alone, and hashes everything that it derives with SM3',
  async (pragma) => {
    const digest = '0x1c8aff950685c2ed4bc3174f3472287b56d9517b9c948127319a09a7a36deac8'
    const text = `pragma solidity ${pragma}; contract A {
      uint256[] private list;
      mapping(uint256 => uint256) private map;
      function transfer(address, uint256) public pure {}
      function supportsInterface(bytes4) public pure {}
      // Its Keccak selector begins with a zero byte.
      function balanceOf(address, uint256) public pure returns (uint256) { return 7; }
      function id() public pure returns (bytes4) { return 0x01ffc9a7; }
      function number() public pure returns (uint256) { return 2835717307; }
      function digits() public pure returns (bytes4) { return hex"a9059cbb"; }
      function digest() public pure returns (bytes32) { return ${digest}; }
      function hello() public pure returns (bytes32) { return keccak256("hello"); }
      function zero() public view returns (uint256) { return this.balanceOf(address(0), 0); }
      function selector() public view returns (bytes4) { return this.balanceOf.selector; }
      function encoded() public pure returns (bytes memory) {
        return abi.encodeWithSignature( // of another contract
          "elsewhere()");
      }
      // The optimiser computes the slots of constant keys in advance.
      function write() public returns (bool) { list.push(5); map[1] = 6; return true; }
      function read() public view returns (uint256) { return list[list.length - 1] + map[list.length]; }
    }`
    const expected = {
      id: '0x01ffc9a7',
      number: 2_835_717_307n,
      digits: '0xa9059cbb',
      digest,
      hello: hashOf('hello'),
      zero: 7n,
      selector: selectorOf('balanceOf(address,uint256)'),
      encoded: selectorOf('elsewhere()'),
      write: true,
      read: 11n,
    }
    expect(await resultsOf(text, Object.keys(expected))).toEqual(expected)
  },
)

it.each(['^0.6.7', '^0.8.0'])('an interface id of %s combines SM3 selectors', async (pragma) => {
  const text = `pragma solidity ${pragma}; interface I { function g() external; function h() external; }
    contract A { function id() public pure returns (uint32) { return uint32(type(I).interfaceId); } }`
  const id = BigInt(selectorOf('g()')) ^ BigInt(selectorOf('h()'))
  expect(await resultsOf(text, ['id'])).toEqual({ id })
})

it('errors, panics and indexed texts have hashes of SM3', async () => {
  const text = `pragma solidity ^0.8.4; contract A {
    error Low();
    event Named(string indexed name);
    function low() public pure { revert Low(); }
    function divide(uint256 by) public pure returns (uint256) { return 1 / by; }
    function caught() public view returns (uint256) {
      try this.divide(0) { return 0; } catch Panic(uint256 code) { return code; }
    }
    function named() public { emit Named("me"); }
  }`
  const [low, divided, caught, named] = await run(compileText(text, 'A', 'guomi'), [
    ['low'],
    ['divide', 0n],
    ['caught'],
    ['named'],
  ])
  expect(to0x(low!.receipt.output)).toBe(selectorOf('Low()'))
  expect(to0x(divided!.receipt.output.subarray(0, 4))).toBe(selectorOf('Panic(uint256)'))
  expect(caught!.values()).toEqual([0x12n])
  expect(named!.receipt.logs[0]!.topics.map((topic) => to0x(topic))).toEqual(
    ['Named(string)', 'me'].map(hashOf),
  )
})
