import { createRequire } from 'node:module'
import { fromHex } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { runSolc } from '@bcos-ts/fixtures/solidity/solc'
import { type AbiItem, encodeAbi, encodeCall, selectorOf } from '@bcos-ts/protocol/abi'
import { beforeAll, describe, expect, it } from 'vitest'
import { Contract, decodeContractError, decodeInput, generateAccount } from '../src/index.ts'
import { setup } from './support.ts'

const SOURCE = `
pragma solidity ^0.8.0;

error Low(uint256 needed, uint256 there);
error Wrapped(address target, bytes reason);
error Plain();
error Unnamed(string, uint8[]);

contract Inner {
  error Secret(uint256 code);
  function fail(uint256 code) public pure { revert Secret(code); }
}

contract Vault {
  uint256 public balance = 3;
  Inner private inner = new Inner();
  constructor(uint256 start) { if (start == 0) revert Plain(); }
  function take(uint256 amount) public returns (uint256) {
    if (amount > balance) revert Low({ needed: amount, there: balance });
    balance -= amount;
    return balance;
  }
  function run(uint256 kind) public returns (uint256) {
    uint256[] memory list = new uint256[](1);
    if (kind == 0x01) assert(false);
    if (kind == 0x11) return balance - 4;
    if (kind == 0x12) return balance / (kind - 0x12);
    if (kind == 0x32) return list[kind];
    if (kind == 1000) revert("in words");
    uint8[] memory numbers = new uint8[](2);
    if (kind == 1001) revert Unnamed("a b", numbers);
    if (kind == 1002) inner.fail(7);
    try inner.fail(8) {} catch (bytes memory reason) { revert Wrapped(address(inner), reason); }
    return 0;
  }
}`

const ABI = [
  { type: 'constructor', inputs: [{ name: 'start', type: 'uint256' }] },
  { type: 'error', name: 'Plain', inputs: [] },
  {
    type: 'error',
    name: 'Low',
    inputs: [
      { name: 'needed', type: 'uint256' },
      { name: 'there', type: 'uint256' },
    ],
  },
  {
    type: 'function',
    name: 'take',
    inputs: [{ name: 'amount', type: 'uint256' }],
    outputs: [{ name: '', type: 'uint256' }],
  },
] as const

const require = createRequire(import.meta.url)

type Artifact = { readonly abi: readonly AbiItem[]; readonly code: Uint8Array }

function compile(): Readonly<Record<'Inner' | 'Vault', Artifact>> {
  const solc = require.resolve('solc-latest')
  const input = {
    language: 'Solidity',
    sources: { a: { content: SOURCE } },
    settings: {
      evmVersion: 'istanbul',
      outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } },
    },
  }
  const { contracts } = JSON.parse(runSolc(solc, input))
  const artifactOf = (name: string): Artifact => ({
    abi: contracts.a[name].abi,
    code: fromHex(contracts.a[name].evm.bytecode.object),
  })
  return { Inner: artifactOf('Inner'), Vault: artifactOf('Vault') }
}

const account = generateAccount(standardSuite)
let compiled: ReturnType<typeof compile>

beforeAll(() => {
  compiled = compile()
})

async function vault(more: readonly AbiItem[] = []) {
  const { client } = await setup('websocket')
  const abi = [...compiled.Vault.abi, ...more]
  return Contract.deploy({ client, account, abi }, compiled.Vault.code, [1])
}

describe('a contract of Solidity 0.8 that fails', () => {
  it('says so with the errors of its ABI, in calls, transactions and receipts', async () => {
    const contract = await vault()
    const contractError = {
      name: 'Low',
      args: { needed: 9n, there: 3n },
      text: 'Low(needed: 9, there: 3)',
    }
    await expect(contract.send('take', 9)).rejects.toMatchObject({
      code: 'SDK_TRANSACTION_FAILED',
      message: expect.stringMatching(/failed: Low\(needed: 9, there: 3\) \(status 22\)$/),
      contractError,
    })
    await expect(contract.call('take', 9)).rejects.toMatchObject({
      code: 'SDK_CALL_FAILED',
      details: { reason: 'Low(needed: 9, there: 3)' },
      contractError,
    })
    const receipt = await contract.transact('take', 9)
    expect(contract.decodeError(receipt.output)).toEqual(contractError)
    expect(contract.decodeError((await contract.transact('take', 1)).output)).toBeUndefined()
  })

  it('also when it is deployed, and with an ABI that the compiler knows', async () => {
    const { client } = await setup('http')
    const { code } = compiled.Vault
    const init = { client, account, abi: ABI }
    await expect(Contract.deploy(init, code, [0])).rejects.toThrow(
      /failed: Plain\(\) \(status 22\)/,
    )
    const contract = await Contract.deploy(init, code, [1])
    await expect(contract.call('take', 4)).rejects.toThrow('Low(needed: 4, there: 3)')
  })

  it.each([
    [0x01, 'an assertion is false (panic 0x01)'],
    [0x11, 'an arithmetic operation overflowed or underflowed (panic 0x11)'],
    [0x12, 'a division or modulo by zero (panic 0x12)'],
    [0x32, 'an array index is out of bounds (panic 0x32)'],
    [1000, 'in words'],
    [1001, 'Unnamed("a b", [0, 0])'],
  ])('for %s: %s', async (kind, reason) => {
    const contract = await vault()
    await expect(contract.call('run', kind)).rejects.toMatchObject({ details: { reason } })
  })

  it('names errors of contracts that it calls, where their ABI is there', async () => {
    const alone = await vault()
    await expect(alone.call('run', 1002)).rejects.toThrow(/the error 0x[0-9a-f]{8} of no known ABI/)
    await expect(alone.call('run', 1003)).rejects.toThrow(/Wrapped\(target: 0x\w{40}, reason: 0x/)
    const both = await vault(compiled.Inner.abi)
    await expect(both.call('run', 1002)).rejects.toThrow('failed: Secret(code: 7)')
    await expect(both.call('run', 1003)).rejects.toThrow(
      /reason: Secret\(code: 8\)\) \(status 22\)/,
    )
  })
})

describe('errors and inputs are decoded without a contract', () => {
  it.each([standardSuite, guomiSuite])('for $name chains', (suite) => {
    const output = new Uint8Array([
      ...selectorOf('Low(uint256,uint256)', suite),
      ...encodeAbi(['uint256', 'uint256'], [5n, 3n]),
    ])
    expect(decodeContractError(ABI, output, suite)?.args).toEqual({ needed: 5n, there: 3n })
    expect(decodeContractError(ABI, output.subarray(0, 40), suite)).toBeUndefined()
    expect(decodeContractError(ABI, new Uint8Array(0), suite)).toBeUndefined()
    const take = ABI[3]
    const input = encodeCall(take, [7n], suite)
    expect(decodeInput(ABI, input, suite)).toEqual({
      name: 'take',
      signature: 'take(uint256)',
      values: [7n],
      args: { amount: 7n },
    })
    expect(decodeInput(ABI, output, suite)).toBeUndefined()
    expect(() => decodeInput(ABI, input.subarray(0, 20), suite)).toThrow(
      expect.objectContaining({ code: 'PROTOCOL_INVALID_ABI' }),
    )
  })

  it('through a contract too', async () => {
    const contract = await vault()
    const { receipt } = await contract.send('take', 2)
    expect(contract.decodeInput(receipt.input)).toMatchObject({
      name: 'take',
      args: { amount: 2n },
    })
  })
})
