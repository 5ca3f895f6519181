/** Contracts of `defineContract` on whole chains, among other contracts and accounts. */
import { createRequire } from 'node:module'
import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import {
  deployer,
  memoryChain,
  type MemoryChain,
  suite,
  suites,
} from '@bcos-ts/fixtures/node/memory-chain'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { allTypes } from '@bcos-ts/fixtures/precompiled/all-types'
import { counter } from '@bcos-ts/fixtures/precompiled/counter'
import { runSolc } from '@bcos-ts/fixtures/solidity/solc'
import { chainContracts } from '@bcos-ts/node'
import { abiOf, defineContract, interfacesOf, nativeAddress, refuse } from '@bcos-ts/precompiled'
import { type Receipt, versionRules } from '@bcos-ts/protocol'
import { type AbiValue, decodeAbi, encodeAbi, encodeCall, selectorOf } from '@bcos-ts/protocol/abi'
import { describe, expect, it } from 'vitest'
import { chainWithLanes } from '../execution/chain-with-lanes.ts'

const COUNTER = nativeAddress(counter.address)
const contracts = chainContracts(suites, [counter, allTypes])
const [add, totalOf] = abiOf(counter)
const adding = (by: number) => encodeCall(add!, ['stock', by], suite)
const reading = encodeCall(totalOf!, ['stock'], suite)
const numberIn = ({ output }: Receipt) => decodeAbi(['int256'], output)[0]

/** Passes the call data to the counter with this instruction. The output is 1 after a success, and 0 after a failure. */
async function through(chain: MemoryChain, instruction: string, data: Uint8Array) {
  const value = instruction === 'f1' || instruction === 'f2' ? '6000' : ''
  const code = `366000600037 6000600036 6000 ${value} 615100 5a ${instruction} 600052 60206000f3`
  const { contractAddress } = await chain.send(undefined, deployer(code))
  return chain.send(contractAddress, data)
}

describe.each([
  ['2.x', {}],
  ['2.1', { rules: versionRules('2.1.0') }],
  ['Ethereum', { ethereum: { chainId: 20_200, balances: [] } }],
])('by the rules of %s', (_, init) => {
  it('only a plain call writes', async () => {
    const chain = await memoryChain({ contracts, ...init })
    expect(numberIn(await through(chain, 'fa', reading))).toBe(1n)
    for (const instruction of ['fa', 'f4', 'f2']) {
      const receipt = await through(chain, instruction, adding(9))
      expect([numberIn(receipt), receipt.logs]).toEqual([0n, []])
    }
    expect((await through(chain, 'f1', adding(2))).logs).toHaveLength(1)
    expect(numberIn(await chain.send(COUNTER, reading))).toBe(2n)
  })

  it('tables of users with the same name do not touch the state', async () => {
    const chain = await memoryChain({ contracts, ...init })
    const send = (to: number, name: string, ...texts: string[]) => {
      const types = texts.map(() => 'string')
      const selector = selectorOf(`${name}(${types.join()})`, suite)
      return chain.send(nativeAddress(to), concatBytes(selector, encodeAbi(types, texts)))
    }
    expect(numberIn(await send(0x1001, 'createTable', 'native_5100', 'key', 'value'))).toBe(0n)
    const { block } = await chain.mine(
      ...[adding(200), adding(300)].map((data) => chain.transaction(COUNTER, data)),
    )
    expect(block.receipts.map(numberIn)).toEqual([200n, 500n])
    const hash = suite.hash(encodeAbi(['string'], ['stock']))
    const key = `totals:${toHex(hash)}`
    expect(chain.storage.select('native_5100', key)).toHaveLength(1)
    expect(
      numberIn(await send(0x1002, 'update', 'native_5100', key, '{"value":""}', '{}', '')),
    ).toBe(0n)
    expect(numberIn(await send(0x1002, 'remove', 'native_5100', key, '{}', ''))).toBe(0n)
    expect(numberIn(await chain.send(COUNTER, reading))).toBe(500n)
  })
})

it(
  'Solidity calls the contract, and emits the same topics and data',
  { tags: 'system' },
  async () => {
    const content = `${interfacesOf(allTypes)}
    contract Twin {
      IAllTypes constant other = IAllTypes(address(0x5101));
      function place(uint64 id, IAllTypes.OrderStruct memory order, int8[2][] memory grid) external {
        other.place(id, order, grid);
        emit IAllTypes.Placed(id, other.orderOf(id), grid);
      }
      function mark(string memory text, bytes memory data, int24[] memory numbers, bytes3 tag) external {
        other.mark(text, data, numbers, tag);
        emit IAllTypes.Marked(text, data, numbers, tag);
        emit IAllTypes.Small(-1, tag, true);
      }
    }`
    const solc = createRequire(fileOf('solidity', '/')).resolve('solc-latest')
    const settings = {
      evmVersion: 'istanbul',
      outputSelection: { '*': { Twin: ['evm.bytecode.object'] } },
    }
    const output = JSON.parse(
      runSolc(solc, { language: 'Solidity', sources: { 'a.sol': { content } }, settings }),
    )
    expect(output.contracts, JSON.stringify(output.errors)).toBeDefined()
    const chain = await memoryChain({ contracts })
    const twin = await chain.send(
      undefined,
      fromHex(output.contracts['a.sol'].Twin.evm.bytecode.object),
    )
    const calls: [string, AbiValue[]][] = [
      [
        'place',
        [
          7,
          [
            'b0'.repeat(20),
            [
              ['苹果', 3],
              ['', 0],
              ['x'.repeat(33), 65_535],
            ],
          ],
          [[-128, 127]],
        ],
      ],
      ['mark', ['你好', '0x0102', [-5, 6], '0x010203']],
    ]
    for (const [name, values] of calls) {
      const item = abiOf(allTypes).find((one) => one.name === name)!
      const { logs } = await chain.send(twin.contractAddress, encodeCall(item, values, suite))
      const fields = logs.map(({ topics, data }) => ({ topics, data }))
      expect(logs[0]?.address).toBe(nativeAddress(allTypes.address))
      expect(fields.slice(0, logs.length / 2)).toEqual(fields.slice(logs.length / 2))
    }
  },
)

it('lanes give the serial result, also with wrong critical fields', async () => {
  const sums = defineContract({
    name: 'Sums',
    address: 0x5100,
    state: { sums: 'mapping(uint8 => uint256)' },
    events: ['Summed(uint256 sum)'],
    functions: {
      'add(uint8 key, uint8 declared)': {
        criticalFields: (_, declared) => [declared],
        run({ state, emit }, key) {
          state.sums.set(key, state.sums.get(key) + 1n)
          if (key === 0n) refuse('not 0')
          emit('Summed', state.sums.get(key))
        },
      },
    },
  })
  const { chain, jobs } = await chainWithLanes([sums])
  const serial = await memoryChain({ contracts: chainContracts(suites, [sums]) })
  for (const keys of [12, 12, 3]) {
    const transactions = Array.from({ length: 12 }, (_, at) =>
      chain.transaction(COUNTER, encodeCall(abiOf(sums)[0]!, [at % keys, at], suite)),
    )
    expect((await chain.mine(...transactions)).hash).toEqual(
      (await serial.mine(...transactions)).hash,
    )
  }
  expect(jobs()).toBeGreaterThan(0)
})
