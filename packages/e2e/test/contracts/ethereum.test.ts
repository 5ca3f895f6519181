// @module-tag long
/** A running group of four switches to Ethereum's rules, and viem and ethers use it as they are. */
import { appendFileSync, copyFileSync, renameSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { standardSuite } from '@bcos-ts/crypto'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { deployRecorder, numbersOf } from '@bcos-ts/fixtures/relay/message-run'
import { relayAll } from '@bcos-ts/fixtures/relay/relay-all'
import { runSolc } from '@bcos-ts/fixtures/solidity/solc'
import { startDevNode } from '@bcos-ts/node'
import { connectChains } from '@bcos-ts/relay'
import { addressOf, Client, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { Contract, ContractFactory, JsonRpcProvider, Wallet } from 'ethers'
import { type Abi, createWalletClient, type Hex, http, publicActions, webSocket } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'
import { allReach, expectEqualBlocks, heightOf, Load } from '../support/load.ts'

const CHAIN_ID = 7001
const SOURCE = `pragma solidity ^0.8.28;
contract Counter {
    uint256 public count;
    bool transient isBusy;
    event Added(address indexed by, uint256 amount);
    error TooMuch(uint256 amount);
    function add(uint256 amount) external {
        require(amount < 100, TooMuch(amount));
        isBusy = true;
        count += amount;
        emit Added(msg.sender, amount);
    }
    function spin() external { while (gasleft() > 1000) {} }
    function place() external view returns (uint256, uint256) { return (block.chainid, block.timestamp); }
}`

/** With the defaults of the compiler. */
function compile(): { abi: Abi; bytecode: Hex } {
  const solc = createRequire(import.meta.url).resolve('solc-latest')
  const settings = { outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } }
  const input = { language: 'Solidity', sources: { a: { content: SOURCE } }, settings }
  const { abi, evm } = JSON.parse(runSolc(solc, input)).contracts.a.Counter
  return { abi, bytecode: `0x${evm.bytecode.object}` }
}

const { abi, bytecode } = compile()
let chain: TestChain

const urlOf = (index: number): string => chain.nodes[index]!.url

beforeAll(async () => {
  chain = await startTestChain({
    prepare: ({ nodes }) => {
      const settings = join(nodes[1]!.folder, 'conf', 'group.1.ini')
      appendFileSync(settings, '\n[tx_execute]\n    own_thread=true\n')
    },
  })
})

afterAll(() => chain.dispose())

const viemAt = (transport: ReturnType<typeof http | typeof webSocket>) =>
  createWalletClient({ account: privateKeyToAccount(generatePrivateKey()), transport }).extend(
    publicActions,
  )

describe('a running group', () => {
  it('switches under load when all nodes and the committee have signed', async () => {
    const file = (name: string): string => join(dirname(chain.folder), name)
    const { client, folder } = chain.nodes[0]!
    // The owner keeps its key elsewhere.
    renameSync(join(chain.folder, 'owner.pem'), file('owner.pem'))
    const load = new Load(chain)
    const run = (...words: string[]) => bcosTs(['extension', ...words, '--rpc', urlOf(0)])
    const [own, copy] = [file('own.json'), file('copy.json')]
    expect((await run('propose', 'ethereum', '--chain-id', `${CHAIN_ID}`, '-o', own)).err).toBe('')
    copyFileSync(own, copy)
    for (const node of chain.nodes) await run('sign', own, '--node', node.folder)
    expect(await run('apply', own)).toMatchObject({
      exitCode: 1,
      out: expect.stringMatching(/committee, weight 1.*missing/),
    })
    await expect(
      viemAt(http(urlOf(0))).deployContract({ abi, bytecode, chain: null, gas: 10n ** 6n }),
    ).rejects.toThrow(/extension/)
    await run('sign', copy, '--account', file('owner.pem'))
    const { out } = await run('apply', own, copy)
    const since = Number(/has ethereum from block (\d+) on/.exec(out)?.[1])
    await allReach(chain, since + 3)
    await load.stop()
    await expectEqualBlocks(chain, since + 3)
    expect((await run('status', own)).err).toContain('it is on already')
    const hidden = file('hidden.json')
    await run('propose', 'hidden_transfers', '-o', hidden)
    for (const node of chain.nodes) await run('sign', hidden, '--node', node.folder)
    expect((await run('apply', hidden)).exitCode).toBe(1)
    await run('sign', hidden, '--account', file('owner.pem'))
    await run('apply', hidden)
    expect(await client.request('getExtensions')).toMatchObject({
      hidden_transfers: { isOn: true },
    })
    const preview = await bcosTs(['extension', 'preview', folder])
    expect(preview.out).toMatch(/^\d+ results differ in blocks 1 to/m)
  })

  it('serves viem from an account without balance, in the order of nonces', async () => {
    const client = viemAt(http(urlOf(1)))
    const wait = (hash: Hex, confirmations = 1) =>
      client.waitForTransactionReceipt({ hash, confirmations, pollingInterval: 100 })
    const deployed = await wait(await client.deployContract({ abi, bytecode, chain: null }))
    const counter = { abi, address: deployed.contractAddress!, chain: null }
    const listener = viemAt(webSocket(urlOf(2).replace('http', 'ws'), { reconnect: false }))
    const pushed: unknown[] = []
    const unwatch = listener.watchContractEvent({
      ...counter,
      onLogs: (logs) => pushed.push(...logs),
    })
    await listener.getBlockNumber()
    const add = { ...counter, functionName: 'add', gas: 100_000n }
    const hashes: Hex[] = []
    for (const nonce of [3, 2, 1])
      hashes.push(await client.writeContract({ ...add, args: [nonce], nonce }))
    expect((await wait(hashes[0]!, 6)).status).toBe('success')
    const read = (functionName: string, blockNumber?: bigint) =>
      client.readContract({ ...counter, functionName, blockNumber })
    expect([await read('count'), await read('count', deployed.blockNumber)]).toEqual([6n, 0n])
    const { timestamp } = await client.getBlock({ blockNumber: deployed.blockNumber })
    expect(await read('place', deployed.blockNumber)).toEqual([BigInt(CHAIN_ID), timestamp])
    const events = await client.getContractEvents({ ...counter, fromBlock: 0n })
    expect(events).toMatchObject([1n, 2n, 3n].map((amount) => ({ args: { amount } })))
    await expect.poll(() => pushed.length).toBe(3)
    await expect(
      client.simulateContract({ ...add, chain: undefined, args: [100] }),
    ).rejects.toThrow('TooMuch')
    unwatch()
    const spin = { ...counter, functionName: 'spin' }
    // A loop that burns all its gas uses its nonce, so the next transaction of its account follows it.
    const long = await client.writeContract({ ...spin, gas: 10n ** 8n })
    const next = await client.writeContract({ ...add, args: [1] })
    expect((await wait(next)).status).toBe('success')
    expect((await wait(long)).gasUsed).toBeGreaterThan(99_000_000n)
    // These 84 million rounds of BLAKE2 fit the gas limit, but exceed the limit of work.
    const blake = {
      to: `0x${'9'.padStart(40, '0')}`,
      data: `0x05000000${'00'.repeat(209)}`,
      chain: null,
    } as const
    await expect(client.sendTransaction(blake)).rejects.toThrow('TransactionTooMuchWork')
    const hash = await client.sendTransaction({ ...blake, gas: 10n ** 8n })
    const after = await client.writeContract({ ...add, args: [1] })
    expect(await wait(hash)).toMatchObject({ status: 'reverted', gasUsed: 10n ** 8n })
    expect((await wait(after)).status).toBe('success')
  })

  it('is read by the SDK with proofs, by the console and by export', async () => {
    const viem = viemAt(http(urlOf(0)))
    const { contractAddress: address, blockNumber } = await viem.waitForTransactionReceipt({
      hash: await viem.deployContract({ abi, bytecode, chain: null }),
      pollingInterval: 100,
    })
    const hash = await viem.writeContract({
      abi,
      address: address!,
      functionName: 'add',
      args: [4],
      chain: null,
    })
    const { client, folder } = chain.nodes[0]!
    const verify = { trusted: { number: 0, hash: await client.getBlockHashByNumber(0) } }
    const careful = new Client({ transport: client.transport, verify })
    const receipt = await careful.waitForReceipt(hash)
    expect(receipt).toMatchObject({ status: 0, from: addressOf(viem.account) })
    const { transactions } = await careful.getFullBlock(Number(blockNumber))
    expect(transactions.filter(({ raw }) => raw !== undefined)).toMatchObject([{ nonce: 0n }])
    const request = async (method: string, params: readonly unknown[]): Promise<unknown> =>
      JSON.parse(
        JSON.stringify(await client.transport.request(method, params)).replace(
          '"value":"0x0"',
          '"value":"0x1"',
        ),
      )
    const deceived = new Client({ transport: { request, close: async () => {} }, verify })
    await expect(deceived.getTransactionByHash(hash)).rejects.toMatchObject({
      code: 'SDK_UNVERIFIED',
    })

    const file = (name: string): string => join(dirname(chain.folder), name)
    writeFileSync(file('Counter.sol'), SOURCE)
    writeFileSync(file('Ready.json'), JSON.stringify({ abi, bytecode: { object: bytecode } }))
    const commands = [
      'deploy Counter',
      'deploy Ready',
      'call Ready latest add 2',
      `getTransactionByHash ${hash}`,
      `decodeTransaction ${hash} Ready`,
    ]
    const folders = [
      '--contracts',
      file(''),
      '--accounts',
      file('accounts'),
      '--state',
      file('state'),
    ]
    const typed = await bcosTs([
      'console',
      '--url',
      urlOf(0),
      ...folders,
      ...commands.flatMap((one) => ['-c', one]),
    ])
    expect(typed, typed.err).toMatchObject({
      exitCode: 0,
      out: expect.stringContaining('add(uint256)'),
    })
    expect(await bcosTs(['export', folder, '--to', file('tables')])).toMatchObject({ exitCode: 0 })
  })

  it('exchanges messages with a group that counts milliseconds', async () => {
    const plain = await startDevNode()
    onTestFinished(() => plain.stop())
    const sideAt = (name: string, url: string) => ({
      name,
      client: new Client({ transport: httpTransport({ url }), pollMs: 50 }),
      account: generateAccount(standardSuite),
    })
    const sides = await connectChains(sideAt('seconds', urlOf(0)), sideAt('plain', plain.url))
    const recorders = [await deployRecorder(sides[0]), await deployRecorder(sides[1])]
    for (const [at, { messenger, channel }] of sides.entries()) {
      await recorders[at]!.send('connect', messenger, channel, recorders[1 - at]!.address)
    }
    for (const recorder of recorders) await recorder.send('send', 10)
    expect(await relayAll(sides)).toEqual([])
    // The last message of each side is past its deadline.
    const numbers = { sent: 10, received: 9, answered: 10, refunded: 1, disorder: 0 }
    for (const recorder of recorders) expect(await numbersOf({ recorder })).toEqual(numbers)
  })

  it('serves ethers while a node is down, which then catches up', async () => {
    const gone = chain.nodes[3]!
    await gone.kill()
    const provider = new JsonRpcProvider(urlOf(0), undefined, {
      pollingInterval: 100,
      cacheTimeout: -1,
    })
    const wallet = new Wallet(generatePrivateKey(), provider)
    const deployed = await new ContractFactory(JSON.stringify(abi), bytecode, wallet).deploy()
    await deployed.waitForDeployment()
    const counter = new Contract(deployed.target, JSON.stringify(abi), wallet)
    await (await counter.getFunction('add').send(5)).wait()
    expect(await counter.getFunction('count').staticCall()).toBe(5n)
    const events = await counter.queryFilter(counter.getEvent('Added')(wallet.address))
    expect(events).toMatchObject([{ args: [wallet.address, 5n] }])
    provider.destroy()
    gone.start()
    const height = await heightOf(chain, 0)
    await allReach(chain, height)
    await expectEqualBlocks(chain, height)
    // The history has survived the kill.
    expect(
      await viemAt(http(gone.url)).getTransactionCount({
        address: addressOf(generateAccount(standardSuite)),
        blockNumber: 0n,
      }),
    ).toBe(0)
    const verified = await bcosTs(['verify', gone.folder, '--execute'])
    expect(verified.out).toContain('gives the stored state')
  })
})
