import { toHex } from '@bcos-ts/common'
import { startDevNode } from '@bcos-ts/node'
import { Client, Contract, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { compileText } from '@bcos-ts/solidity'
import { encodeFunctionData, erc20Abi, parseAbi } from 'viem'
import { expect, expectTypeOf, it, onTestFinished } from 'vitest'

const SOURCE = `
pragma solidity ^0.8.0;
contract Token {
  event Transfer(address indexed from, address indexed to, uint256 value);
  mapping(address => uint256) public balanceOf;
  function transfer(address to, uint256 value) public returns (bool) {
    balanceOf[to] += value;
    emit Transfer(msg.sender, to, value);
    return true;
  }
}`
const BOB = `0x${'b0'.repeat(20)}` as const

it('takes the ABIs of viem with their types, and encodes as viem does', async () => {
  const node = await startDevNode({ accountCount: 1 })
  onTestFinished(() => node.stop())
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  onTestFinished(() => client.close())
  const account = generateAccount(await client.suite())
  const { code } = compileText(SOURCE, 'Token')
  const token = await Contract.deploy({ client, account, abi: erc20Abi }, code)

  const { result } = await token.send('transfer', BOB, 7)
  expectTypeOf(result).toEqualTypeOf<boolean>()
  expect([result, await token.read('balanceOf', BOB)]).toEqual([true, 7n])
  expect(`0x${toHex(await token.encode('transfer', BOB, 7))}`).toBe(
    encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [BOB, 7n] }),
  )

  const abi = parseAbi(['event Transfer(address indexed, address indexed to, uint256)'])
  const unnamed = new Contract(token.address, { client, abi })
  const [event] = await unnamed.pastEvents('Transfer', { args: { to: BOB } })
  expectTypeOf(event!.args[2]).toEqualTypeOf<bigint>()
  expect(event?.args).toEqual({ 0: account.address0x, to: BOB, 2: 7n })
})
