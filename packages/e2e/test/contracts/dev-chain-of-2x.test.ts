// @module-tag system
/** Snapshots and time travel on chains of 2.x, as a client of the SDK sees them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fromHex } from '@bcos-ts/common'
import { type DevChain, type DevChainInit, startDevChain } from '@bcos-ts/dev-chain'
import { chainContracts, startDevNode } from '@bcos-ts/node'
import { abiOf, defineContract, nativeAddress } from '@bcos-ts/precompiled'
import { accountOf, Client, Contract, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'
import { compileText } from '@bcos-ts/solidity'
import { describe, expect, it, onTestFinished } from 'vitest'

const MONTH_MS = 30 * 86_400_000
const SOURCE = `pragma solidity ^0.8.20;
// block.timestamp counts milliseconds
contract Box {
  uint public value;
  event Stored(uint value);
  function store(uint given) public { value = given; emit Stored(given); }
  function time() public view returns (uint) { return block.timestamp; }
  function print() public view {
    (bool ok,) = address(0x636F6e736F6c652e6c6f67).staticcall(abi.encodeWithSignature("log(string)", "hello"));
    ok;
  }
}`
const notes = defineContract({
  name: 'Notes',
  address: 0x5100,
  state: { times: 'mapping(string => uint64)' },
  functions: {
    'save(string name)': ({ state, timestamp }, name) => void state.times.set(name, timestamp),
    'timeOf(string name) view returns (uint64)': ({ state }, name) => state.times.get(name),
  },
})

async function start(init: DevChainInit, scheme = 'http') {
  const chain = await startDevChain({ hasEthereum: false, ...init })
  const url = chain.url.replace('http', scheme)
  const transport = scheme === 'ws' ? webSocketTransport({ url }) : httpTransport({ url })
  const client = new Client({ transport })
  onTestFinished(async () => {
    await client.close()
    await chain.stop()
  })
  const suite = await client.suite()
  const account = accountOf(chain.accounts[0]!.secretKey, suite)
  const { abi, code } = compileText(SOURCE, 'Box', suite.name)
  const box = await Contract.deploy({ client, account, abi }, code, [])
  return { chain, client, transport, account, box }
}

async function post({ url }: Pick<DevChain, 'url'>, method: string, ...params: unknown[]) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
  const { result, error } = JSON.parse(await (await fetch(url, { method: 'POST', body })).text())
  return error ?? result
}

describe.each([
  { isGuomi: false, scheme: 'http' },
  { isGuomi: true, scheme: 'http' },
  { isGuomi: false, scheme: 'ws' },
  { isGuomi: true, scheme: 'ws' },
])('guomi $isGuomi over $scheme', ({ isGuomi, scheme }) => {
  it('reverts contracts, tables, native contracts, receipts and nonces', async () => {
    const contracts: DevChainInit['contracts'] = (suites) => chainContracts(suites, [notes])
    const { chain, client, account, box } = await start({ isGuomi, contracts }, scheme)
    const native = new Contract(nativeAddress(0x5100), { client, account, abi: abiOf(notes) })
    const tables = new Tables(client, account)
    await tables.create('t_lots', 'id', ['grams'])
    const signed = await client.sign(account, { to: box.address0x, data: new Uint8Array() })
    const id = await chain.snapshot()
    for (const value of [1n, 2n]) {
      const { receipt } = await box.send('store', value)
      await tables.insert('t_lots', 'a', { grams: '5' })
      await native.send('save', 'a')
      expect((await client.transactRaw(signed.raw)).blockNumber).toBe(6)
      expect(await box.read('value')).toBe(value)
      expect(await tables.select('t_lots', 'a')).toHaveLength(1)
      await chain.revert(id)
      expect(await client.getBlockNumber()).toBe(2)
      expect(await client.getTransactionReceipt(receipt.transactionHash)).toBeUndefined()
      expect([await box.read('value'), await native.read('timeOf', 'a')]).toEqual([0n, 0n])
      expect(await tables.select('t_lots', 'a')).toEqual([])
      expect(await box.pastEvents('Stored')).toEqual([])
    }
  })

  it('travels in milliseconds, by requests', async () => {
    const { transport, box } = await start({ isGuomi }, scheme)
    const before = Number(await box.read('time'))
    const id = await transport.request('dev_snapshot', [])
    expect(await transport.request('dev_increaseTime', [{ ms: MONTH_MS }])).toBe(before + MONTH_MS)
    expect(await box.read('time')).toBe(BigInt(before + MONTH_MS))
    await box.send('store', 1n)
    expect(await box.read('time')).toBeGreaterThan(before + MONTH_MS)
    await transport.request('dev_setNextBlockTime', [{ ms: before + 2 * MONTH_MS + 1 }])
    await box.send('store', 2n)
    expect(await box.read('time')).toBe(BigInt(before + 2 * MONTH_MS + 1))
    expect(await transport.request('dev_mine', [{ blocks: 3 }])).toBe(7)
    await transport.request('dev_revert', [{ id }])
    await box.send('store', 3n)
    expect(await box.read('time')).toBeLessThan(before + MONTH_MS)
  })

  it('lets a subscription go on, unless its events are reverted', async () => {
    const { chain, box } = await start({ isGuomi }, scheme)
    const [seen, errors]: [unknown[], unknown[]] = [[], []]
    box.events('Stored', ({ args }) => void seen.push(args['value']), {
      from: 0,
      onError: (error) => void errors.push(Reflect.get(error, 'code')),
    })
    await box.send('store', 1n)
    await expect.poll(() => seen).toEqual([1n])
    const id = await chain.snapshot()
    await chain.mine(5)
    await chain.revert(id)
    await box.send('store', 2n)
    await expect.poll(() => seen).toEqual([1n, 2n])
    expect(errors).toEqual([])
    await chain.revert(id)
    for (const value of [3n, 4n]) await box.send('store', value)
    await expect.poll(() => errors).toContain('SDK_ABANDONED_BLOCK')
    expect(seen).toEqual([1n, 2n])
  })
})

it.each(['http', 'ws'])('keeps the block limits of a client valid over %s', async (scheme) => {
  const { chain, client, account, box } = await start({}, scheme)
  const signed = await client.sign(account, { to: box.address0x, data: new Uint8Array() })
  const id = await chain.snapshot()
  await chain.mine(700)
  expect((await box.send('store', 1n)).receipt.blockNumber).toBe(702)
  await expect(client.transactRaw(signed.raw)).rejects.toMatchObject({
    details: { never: 'expired' },
  })
  await chain.revert(id)
  expect((await box.send('store', 2n)).receipt.blockNumber).toBe(2)
})

it("counts seconds in Ethereum's methods", async () => {
  const { chain, box } = await start({ isGuomi: true })
  const seconds = Math.floor(Number(await box.read('time')) / 1000) + 1000
  const id = await post(chain, 'evm_snapshot')
  await post(chain, 'evm_mine', seconds)
  expect(await box.read('time')).toBe(BigInt(1000 * seconds))
  await post(chain, 'evm_increaseTime', 3600)
  await post(chain, 'evm_mine')
  expect(await box.read('time')).toBeGreaterThanOrEqual(1000 * (seconds + 3600))
  expect([await post(chain, 'evm_revert', id), await post(chain, 'evm_revert', id)]).toEqual([
    true,
    false,
  ])
  expect(await post(chain, 'hardhat_setBalance', box.address0x, '0x1')).toHaveProperty('code')
})

it('has the accounts of startDevNode, which has none of these methods', async () => {
  const { chain } = await start({ isGuomi: true })
  const node = await startDevNode({ isGuomi: true })
  onTestFinished(() => node.stop())
  expect(chain.accounts).toEqual(node.accounts)
  for (const method of ['dev_snapshot', 'dev_mine', 'evm_snapshot', 'evm_increaseTime'])
    expect(await post(node, method)).toMatchObject({ code: -32_601 })
})

it('serves the methods of a module, and prints console.log', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-parts-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const parts = join(folder, 'parts.mjs')
  const method = '{ isOfGroup: true, params: [], run: ({ group }) => group.chain.height() }'
  writeFileSync(parts, `export default { rpcMethods: { height: ${method} } }`)
  const lines: string[] = []
  const { chain, box } = await start({ isGuomi: true, parts, onLog: (line) => lines.push(line) })
  const id = await chain.snapshot()
  await box.send('print')
  expect(await post(chain, 'height', 1)).toBe(2)
  await chain.revert(id)
  expect(await post(chain, 'height', 1)).toBe(1)
  expect(lines).toEqual(['hello'])
})

it('refuses what real sealers refuse, and goes on', async () => {
  const { client, account, box } = await start({ hasCppMembers: true })
  // A write, and then a CREATE for which the sender lacks the permission.
  const data = fromHex('6c60013255600060006000f05000600052600d6013f3')
  const { contractAddress: to } = await client.send(account, { data })
  const text = { name: '', type: 'string' } as const
  const abi = [{ type: 'function', name: 'insert', inputs: [text, text], outputs: [] }] as const
  const permission = new Contract(nativeAddress(0x1005), { client, account, abi })
  await permission.send('insert', '_sys_tables_', account.address0x)
  const stranger = generateAccount(account.suite)
  await expect(client.send(stranger, { to, data: new Uint8Array() })).rejects.toMatchObject({
    code: 'SDK_TRANSACTION_REFUSED',
  })
  expect((await box.send('store', 1n)).receipt.blockNumber).toBe(4)
})

it('refuses arguments that do not fit', async () => {
  const { chain } = await start({})
  const ethereum = await startDevChain()
  onTestFinished(() => ethereum.stop())
  const [first, second] = [await chain.snapshot(), await chain.snapshot()]
  await chain.revert(first)
  for (const attempt of [
    () => chain.revert(second),
    () => chain.revert('nothing'),
    () => chain.increaseTime(-1),
    () => chain.increaseTime(1.5),
    () => chain.increaseTime(Number.MAX_SAFE_INTEGER),
    () => chain.setNextBlockTime(1_800_000_000),
    () => chain.mine(250_001),
    () => ethereum.increaseTime(3600),
    () => startDevChain({ isGuomi: true, hasEthereum: true }),
    () => startDevChain({ hasEthereum: false, chainId: 5 }),
  ])
    await expect(attempt()).rejects.toMatchObject({ code: 'COMMON_INVALID_ARGUMENT' })
  expect(await post(chain, 'dev_increaseTime', { seconds: 5 })).toMatchObject({
    data: { code: 'COMMON_INVALID_ARGUMENT' },
  })
  const time = await ethereum.increaseTime(5000)
  expect(await ethereum.increaseTime(MONTH_MS)).toBe(time + MONTH_MS)
})
