// @module-tag system
import { toHex } from '@bcos-ts/common'
import { eventually, until } from '@bcos-ts/common/internal/testing'
import {
  type Answered,
  checkAnswers,
  hasSchemas,
  UNLESS_SCHEMAS,
} from '@bcos-ts/fixtures/rpc/openrpc'
import type { DevNode } from '@bcos-ts/node'
import { Client, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'
import * as ethers from 'ethers'
import * as viem from 'viem'
import { generatePrivateKey, mnemonicToAccount, privateKeyToAccount } from 'viem/accounts'
import { foundry } from 'viem/chains'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { startDevChain } from '../src/index.ts'

/**
 * Stores the first word of its input, and logs it with the caller as topic. Reverts with the byte 0x2a for the word 0.
 * Without input it returns the time.
 */
const CODE = '0x36600c57425f5260205ff3fe5b5f3580601b57602a5f5360015ffd5b805f555f523360205fa100'
const INIT: viem.Hex = `0x60${(CODE.length / 2 - 1).toString(16)}8060095f395ff3${CODE.slice(2)}`
const PHRASE = `${'test '.repeat(11)}junk`
const first = mnemonicToAccount(PHRASE)
const OTHER: viem.Address = `0x${'12'.repeat(20)}`
const word = (value: number | bigint): viem.Hex => viem.toHex(value, { size: 32 })

const answers: Answered[] = []
const printed: string[] = []
let chain: DevNode
let contract: viem.Address

async function ask(method: string, ...params: readonly unknown[]) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
  const { result, error } = JSON.parse(
    await (await fetch(chain.url, { method: 'POST', body })).text(),
  )
  if (error === undefined) answers.push([method, result])
  return error ?? result
}

const store = (value: number, more: object = {}) =>
  ask('eth_sendTransaction', { from: first.address, to: contract, data: word(value), ...more })
const stored = async (block = 'latest') =>
  Number(await ask('eth_getStorageAt', contract, '0x0', block))
const time = async (block = 'latest') => Number(await ask('eth_call', { to: contract }, block))

beforeAll(async () => {
  chain = await startDevChain({ accountCount: 3, onLog: (line) => printed.push(line) })
})
afterAll(() => chain.stop())
beforeEach(async () => {
  await ask('hardhat_reset')
  const hash = await ask('eth_sendTransaction', { from: first.address, data: INIT })
  contract = (await ask('eth_getTransactionReceipt', hash)).contractAddress
})

describe('clients without a balance', () => {
  it('send all types of transactions with viem, which encodes them again from the answers', async () => {
    const account = privateKeyToAccount(generatePrivateKey())
    const client = viem
      .createWalletClient({ account, chain: foundry, transport: viem.http(chain.url) })
      .extend(viem.publicActions)
    const authorization = await client.signAuthorization({
      address: contract,
      executor: 'self',
      nonce: 4,
    })
    const accessList = [{ address: contract, storageKeys: [word(0)] }]
    for (const [index, fields] of [
      { type: 'legacy' as const },
      { type: 'eip2930' as const, accessList },
      { type: 'eip1559' as const, maxFeePerGas: 5n, maxPriorityFeePerGas: 1n },
      { type: 'eip7702' as const, authorizationList: [authorization] },
    ].entries()) {
      const hash = await client.sendTransaction({ to: contract, data: word(index + 1), ...fields })
      expect(await client.getTransactionReceipt({ hash })).toMatchObject({
        status: 'success',
        type: fields.type,
        effectiveGasPrice: 0n,
        logs: [{ data: word(index + 1) }],
      })
      const { input: data, ...mined } = await client.getTransaction({ hash })
      const raw = viem.serializeTransaction({ ...mined, data }, mined)
      expect(viem.keccak256(raw)).toBe(hash)
      expect((await ask('getTransactionByHash', 1, hash)).raw).toBe(raw)
      expect(
        (await ask('getTransactionReceiptByHashWithProof', 1, hash)).receiptProof,
      ).toBeDefined()
      await ask('eth_getTransactionByHash', hash)
      await ask('eth_getBlockByNumber', 'latest', true)
      await ask('eth_getBlockReceipts', 'latest')
    }
    expect(await client.getCode(account)).toBe(`0xef0100${contract.slice(2)}`)
  })

  it('deploy and hear events with ethers over WebSocket', async () => {
    const provider = new ethers.WebSocketProvider(chain.url.replace('http', 'ws'), undefined, {
      cacheTimeout: -1,
    })
    const wallet = ethers.Wallet.createRandom(provider)
    const deployed = await new ethers.ContractFactory([], INIT, wallet).deploy()
    const address = await (await deployed.waitForDeployment()).getAddress()
    const heard: string[] = []
    await provider.on({ address }, (log: ethers.Log) => heard.push(log.data))
    await provider.on('pending', (hash: string) => heard.push(hash))
    const sent = await wallet.sendTransaction({ to: address, data: word(7) })
    expect((await sent.wait())?.status).toBe(1)
    await eventually(() => expect(heard.toSorted()).toEqual([word(7), sent.hash].toSorted()))
    await expect(wallet.call({ to: address, data: word(0) })).rejects.toMatchObject({
      data: '0x2a',
    })
    await expect(wallet.sendTransaction({ to: address, nonce: 0 })).rejects.toMatchObject({
      code: 'NONCE_EXPIRED',
    })
    await provider.removeAllListeners()
    await provider.getBlockNumber()
    await provider.destroy()
  })

  it('use tables with transactions of 2.x', async () => {
    const client = new Client({ transport: httpTransport({ url: chain.url }) })
    const tables = new Tables(client, generateAccount(await client.suite()))
    await tables.create('t_fruit', 'name', ['price'])
    expect(await tables.insert('t_fruit', 'apple', { price: '5' })).toMatchObject({ code: 1 })
    expect(JSON.stringify(await ask('getTables', 1, '', 100))).toContain('t_fruit')
    expect((await ask('eth_getBlockByNumber', 'latest', true)).transactions).toMatchObject([
      { type: '0x0', nonce: '0x0' },
    ])
  })
})

describe('the accounts', () => {
  it('are those of Hardhat', async () => {
    const third = mnemonicToAccount(PHRASE, { addressIndex: 2 })
    expect((await ask('eth_accounts'))[2]).toBe(third.address.toLowerCase())
    expect(toHex(chain.accounts[2]!.secretKey)).toBe(toHex(third.getHdKey().privateKey!))
    expect(BigInt(await ask('eth_getBalance', third.address))).toBe(viem.parseEther('10000'))
    expect(await ask('eth_chainId')).toBe(viem.toHex(31_337))
    expect(await ask('web3_clientVersion')).toMatch(/^anvil-compatible\/bcos-ts\/\d/)
  })

  it('sign as a library does', async () => {
    const message = await first.signMessage({ message: 'héllo' })
    expect(await ask('personal_sign', viem.toHex('héllo'), first.address)).toBe(message)
    expect(await ask('eth_sign', first.address, viem.toHex('héllo'))).toBe(message)
    const fields = (...all: string[]) =>
      all.map((one) => ({ type: one.split(' ')[0]!, name: one.split(' ')[1]! }))
    const data = {
      domain: { name: 'a', chainId: 31_337, verifyingContract: OTHER },
      types: {
        Mail: fields('Person[] to', 'int8 n', 'bytes4 b', 'bytes c', 'bool[2][] d', 'Box e'),
        Person: fields('string name', 'address wallet'),
        Box: fields('uint256 size'),
      },
      primaryType: 'Mail' as const,
      message: {
        to: [{ name: 'é', wallet: OTHER }],
        n: -3,
        b: '0x01020304',
        c: '0x',
        d: [[true, false]],
        e: { size: '77' },
      },
    }
    const sign = (changes: object) =>
      ask(
        'eth_signTypedData_v4',
        first.address,
        JSON.stringify({ ...data, message: { ...data.message, ...changes } }),
      )
    expect(await sign({})).toBe(await first.signTypedData(data))
    expect((await sign({ n: 200 })).message).toBe('invalid n: expected int8, got 200')
    for (const more of [{ gasPrice: '0x1' }, { gasPrice: '0x1', accessList: [] }, {}]) {
      const hash = await store(1, more)
      const { from } = ethers.Transaction.from(await ask('eth_getRawTransactionByHash', hash))
      expect(from).toBe(first.address)
    }
  })

  it('include impersonated contracts, also in traces after a revert', async () => {
    expect((await store(1, { from: contract })).message).toContain('unknown account')
    await ask('anvil_impersonateAccount', contract)
    const hash = await store(1, { from: contract })
    await ask('evm_revert', await ask('evm_snapshot'))
    expect((await ask('eth_getTransactionReceipt', hash)).from).toBe(contract)
    expect((await ask('debug_traceTransaction', hash, { tracer: 'callTracer' })).from).toBe(
      contract,
    )
    await ask('hardhat_stopImpersonatingAccount', contract)
    expect((await store(1, { from: contract })).message).toContain('unknown account')
  })
})

describe('calls', () => {
  it('read old blocks, overrides and code without an address', async () => {
    await store(5)
    await store(6)
    expect([await stored('0x1'), await stored('0x2'), await stored()]).toEqual([0, 5, 6])
    const slots = { [contract]: ['0x0', word(1)], [OTHER]: ['0x0'] }
    expect(await ask('eth_getStorageValues', slots, '0x2')).toEqual({
      [contract.toLowerCase()]: [word(5), word(0)],
      [OTHER.toLowerCase()]: [word(0)],
    })
    expect(await ask('eth_capabilities')).toMatchObject({
      head: { number: '0x3' },
      state: { disabled: false, oldestBlock: '0x0' },
      stateproofs: { disabled: true },
    })
    expect(await ask('eth_config')).toMatchObject({
      current: { activationTime: 0, chainId: await ask('eth_chainId') },
      next: null,
    })
    expect(await ask('eth_getCode', contract, '0x0')).toBe('0x')
    expect(await ask('eth_call', { data: INIT })).toBe(CODE)
    expect(await ask('eth_call', { to: OTHER, input: '0x01', data: '0x01' })).toBe('0x')
    const reader = { [OTHER]: { code: '0x5f545f5260205ff3', state: { [word(0)]: word(9) } } }
    const { hash: blockHash } = await ask('eth_getBlockByNumber', '0x1', false)
    expect(await ask('eth_call', { to: OTHER }, { blockHash }, reader)).toBe(word(9))
    const deployer = '0x4e59b44847b379578588920cA78FbF26c0B4956C'
    expect(await ask('eth_call', { to: deployer, data: viem.concat([word(1), INIT]) })).toBe(
      viem.getCreate2Address({ from: deployer, salt: word(1), bytecode: INIT }).toLowerCase(),
    )
  })

  it('estimate the lowest limit, and report reverts', async () => {
    const call = { from: first.address, to: contract, data: word(1) }
    const gas = Number(await ask('eth_estimateGas', call))
    expect(await store(1, { gas: viem.toHex(gas - 1) })).toEqual({
      code: -32_000,
      message: 'out of gas',
      data: '0x',
    })
    expect(await ask('eth_estimateGas', { from: OTHER, to: OTHER, value: '0x1' })).toEqual({
      code: -32_000,
      message: 'insufficient funds for gas * price + value',
    })
    expect(await store(1, { gas: viem.toHex(gas) })).toMatch(/^0x/)
    const reverted = { code: 3, message: 'execution reverted', data: '0x2a' }
    expect(await ask('eth_estimateGas', { ...call, data: word(0) })).toEqual(reverted)
    expect(await store(0, { gas: '0xffff' })).toEqual(reverted)
    expect(await ask('eth_getBlockReceipts', 'latest')).toMatchObject([{ status: '0x0' }])
    expect((await ask('eth_createAccessList', call)).accessList).toEqual([
      { address: contract, storageKeys: [word(0)] },
    ])
    expect(await ask('eth_feeHistory', 2, 'latest', [50])).toMatchObject({
      baseFeePerGas: ['0x0', '0x0', '0x0'],
      reward: [['0x0'], ['0x0']],
    })
  })

  it('are traced', async () => {
    const txHash = await store(4)
    const options = { tracer: 'callTracer' }
    const expected = [{ txHash, result: { type: 'CALL', input: word(4) } }]
    expect(await ask('debug_traceBlockByNumber', 'latest', options)).toMatchObject(expected)
    const call = { to: contract, data: word(5) }
    const before = await ask('debug_traceCall', call, 'latest', { tracer: 'prestateTracer' })
    expect(before[contract].storage).toEqual({ [word(0)]: word(4) })
    expect((await ask('debug_traceTransaction', txHash, { tracer: 'other' })).message).toContain(
      '"callTracer"',
    )
  })
})

it('old blocks keep the gas price of their time', async () => {
  const abi = viem.parseAbi([
    'function grantCommitteeMember(address)',
    'function setGasPrice(uint256)',
  ])
  const govern = (to: string, call: viem.EncodeFunctionDataParameters<typeof abi>) =>
    store(0, { to: `0x${to.padStart(40, '0')}`, data: viem.encodeFunctionData(call) })
  await govern('1008', { abi, functionName: 'grantCommitteeMember', args: [first.address] })
  const hashes = [await store(1)]
  for (const price of [7n, 9n, 0n]) {
    await govern('4003', { abi, functionName: 'setGasPrice', args: [price] })
    expect(BigInt(await ask('eth_gasPrice'))).toBe(price)
    hashes.push(await store(1, { maxPriorityFeePerGas: '0x1' }))
  }
  await ask('evm_revert', await ask('evm_snapshot'))
  const receipts = await Promise.all(hashes.map((hash) => ask('eth_getTransactionReceipt', hash)))
  expect(receipts.map(({ effectiveGasPrice }) => Number(effectiveGasPrice))).toEqual([0, 8, 10, 0])
  const { baseFeePerGas, reward } = await ask('eth_feeHistory', '0x7', 'latest', [50])
  expect(baseFeePerGas.map(Number)).toEqual([0, 0, 7, 7, 9, 9, 0, 0])
  expect(reward.flat().map(Number)).toEqual([0, 0, 1, 0, 1, 0, 0])
  const { blockNumber, gasUsed } = receipts[1]
  const balanceAt = async (block: number) =>
    BigInt(await ask('eth_getBalance', first.address, viem.toHex(block)))
  const paid = (await balanceAt(Number(blockNumber) - 1)) - (await balanceAt(Number(blockNumber)))
  expect(paid).toBe(8n * BigInt(gasUsed))
})

describe('tests control', () => {
  it('snapshots of state, blocks, filters, the index of logs and the clock', async () => {
    const [filter, start] = [await ask('eth_newFilter', {}), await time()]
    const id = await ask('evm_snapshot')
    await ask('evm_increaseTime', 100_000)
    await ask('hardhat_mine', '0x1')
    const gone = await store(1)
    const later = await ask('evm_snapshot')
    expect(await time()).toBeGreaterThanOrEqual(start + 100_000)
    expect(await ask('eth_getFilterChanges', filter)).toHaveLength(1)
    expect([await ask('evm_revert', id), await ask('evm_revert', later)]).toEqual([true, false])
    expect(await ask('eth_getTransactionReceipt', gone)).toBeNull()
    expect(await stored()).toBe(0)
    await store(2)
    expect(await time()).toBeLessThan(start + 100_000)
    expect(await ask('eth_getFilterChanges', filter)).toMatchObject([{ data: word(2) }])
    expect(await ask('eth_getLogs', { fromBlock: '0x0' })).toMatchObject([{ blockNumber: '0x2' }])
  })

  it('a reset, which tools notice', async () => {
    const { instanceId } = await ask('hardhat_metadata')
    expect((await ask('hardhat_reset', { forking: {} })).message).toContain('cannot fork')
    await ask('hardhat_reset')
    const after = await ask('hardhat_metadata')
    expect(after).toMatchObject({ chainId: 31_337, latestBlockNumber: 0 })
    expect(after.instanceId).not.toBe(instanceId)
  })

  it('the time of blocks', async () => {
    await ask('evm_setNextBlockTimestamp', 4e9)
    expect(await time('pending')).toBe(4e9)
    await ask('hardhat_mine', '0x3', '0x3c')
    expect([await time('0x2'), await time()]).toEqual([4e9, 4e9 + 120])
    expect((await ask('evm_mine', 4e9)).message).toContain('not later')
    await ask('evm_setIntervalMining', 100)
    await until('further blocks are mined', async () => Number(await ask('eth_blockNumber')) > 4)
  })

  it('the pool', async () => {
    await ask('evm_setAutomine', false)
    const filter = await ask('eth_newPendingTransactionFilter')
    const hashes = await Promise.all([store(1), store(2)])
    const late = await store(3, { nonce: '0x9' })
    expect(await ask('eth_getFilterChanges', filter)).toHaveLength(3)
    expect(await ask('eth_getTransactionCount', first.address, 'pending')).toBe('0x3')
    expect(await ask('eth_getTransactionByHash', late)).toMatchObject({ blockNumber: null })
    expect((await ask('txpool_content')).queued[first.address.toLowerCase()]['9'].hash).toBe(late)
    expect(await ask('getPendingTransactions', 1)).toHaveLength(3)
    expect(await ask('hardhat_dropTransaction', late)).toBe(true)
    expect(await ask('txpool_status')).toEqual({ pending: '0x2', queued: '0x0' })
    await ask('evm_mine')
    const { transactions } = await ask('eth_getBlockByNumber', 'latest', false)
    expect(new Set(transactions)).toEqual(new Set(hashes))
  })

  it('accounts, without a block', async () => {
    await ask('hardhat_setBalance', OTHER, '0x5')
    await ask('hardhat_setNonce', OTHER, '0x7')
    await ask('hardhat_setCode', OTHER, CODE)
    await ask('hardhat_setStorageAt', OTHER, '0x1', word(8))
    const read = (name: string, ...more: string[]) => ask(`eth_get${name}`, OTHER, ...more)
    expect([await read('Balance'), await read('TransactionCount')]).toEqual(['0x5', '0x7'])
    expect([await read('Code'), await read('StorageAt', '0x1')]).toEqual([CODE, word(8)])
    expect(await ask('eth_blockNumber')).toBe('0x1')
  })
})

const traceOf = (code: string, options: object = {}) =>
  ask('debug_traceCall', { to: OTHER, gas: '0x100000' }, 'latest', {
    stateOverrides: { [OTHER]: { code } },
    ...options,
  })

describe('tools learn why a transaction has failed', () => {
  it('from its receipt and its steps', async () => {
    await store(0, { gas: '0x10000' })
    const [{ revertReason, transactionHash }] = await ask('eth_getBlockReceipts', 'latest')
    const trace = await ask('debug_traceTransaction', transactionHash, { enableMemory: true })
    expect([revertReason, trace.returnValue, trace.failed]).toEqual(['0x2a', '0x2a', true])
    expect(trace.structLogs.at(-1)).toMatchObject({
      pc: 26,
      op: 'REVERT',
      stack: ['0x0', '0x1', '0x0'],
      memory: ['0x2a'.padEnd(66, '0')],
    })
    expect((await traceOf('0x60075f555f01')).structLogs.slice(2)).toMatchObject([
      { op: 'SSTORE', gasCost: 22_100, storage: { [word(0)]: word(7) } },
      { op: 'PUSH0' },
      { op: 'ADD', error: 'stack underflow' },
    ])
    expect((await traceOf(CODE, { limit: 2 })).structLogs).toHaveLength(2)
    expect((await traceOf('0x5f62010000525b600656', { enableMemory: true })).message).toContain(
      '64 MiB',
    )
  })

  it.each([
    ['insufficient balance for transfer', '0x5f5f5f5f6001335af1'],
    ['insufficient balance for transfer', '0x5f5f6001f0'],
    ['write protection', '0x36600c575f5f60015f305afa5b5f5f55'],
    ['invalid input of a precompiled contract', '0x5f5f60035f600861fffffa'],
  ])('from an inner call: %s', async (error, code) => {
    expect((await traceOf(code, { tracer: 'callTracer' })).calls).toMatchObject([{ error }])
  })
})

const simulate = (blockStateCalls: readonly object[], more: object = {}) =>
  ask('eth_simulateV1', { blockStateCalls, ...more })

describe('a simulation', () => {
  it('runs blocks after each other, and keeps nothing', async () => {
    const client = viem.createPublicClient({ transport: viem.http(chain.url) })
    const reader = { address: contract, code: '0x5f545f5260205ff3' } as const
    const blocks = await client.simulateBlocks<readonly { to: viem.Address }[]>({
      traceTransfers: true,
      blocks: [
        {
          calls: [5, 0].map((value) => ({
            account: first.address,
            to: contract,
            data: word(value),
            value: 9n,
          })),
        },
        { blockOverrides: { time: 2n ** 33n }, calls: [{ to: contract }] },
        { stateOverrides: [reader], calls: [{ to: contract }] },
        {
          stateOverrides: [{ ...reader, state: [{ slot: word(1), value: word(1) }] }],
          calls: [{ to: contract }],
        },
      ],
    })
    expect(blocks.map(({ calls }) => calls.map(({ data }) => data))).toEqual([
      ['0x', '0x2a'],
      [word(2 ** 33)],
      [word(5)],
      [word(0)],
    ])
    expect(blocks[0]?.calls).toMatchObject([
      { logs: [{ address: `0x${'ee'.repeat(20)}`, data: word(9) }, { address: contract }] },
      { status: 'failure', logs: [] },
    ])
    expect(await stored()).toBe(0)
    const [one, two] = await simulate(
      [
        {
          blockOverrides: { number: '0x3' },
          calls: [{ data: '0x6002405f5260205ffd' }, { data: '0xfe' }],
        },
      ],
      { returnFullTransactions: true },
    )
    expect(two.calls).toMatchObject([{ returnData: one.hash }, { error: { code: -32_015 } }])
    expect(await ask('eth_call', { to: contract }, 'latest', {}, { time: '0x7' })).toBe(word(7))
  })

  it.each([
    [-38_010, { calls: [{ from: first.address, nonce: '0x0' }] }],
    [-38_011, { calls: [{ nonce: '0x1' }] }],
    [-38_012, { blockOverrides: { baseFeePerGas: '0x1' }, calls: [{}] }],
    [-38_013, { calls: [{ gas: '0x1' }] }],
    [-38_014, { calls: [{ value: '0x1' }] }],
    [-38_015, { blockOverrides: { gasLimit: '0x186a0' }, calls: [{}, {}] }],
    [-38_020, { blockOverrides: { number: '0x1' } }],
    [-38_021, { blockOverrides: { time: '0x1' } }],
    [-38_026, { blockOverrides: { number: '0xffffff' } }],
    [-32_602, { blockOverrides: { withdrawals: [{}] } }],
    [-32_602, { calls: [{ blobVersionedHashes: [word(1)] }] }],
    [
      -32_603,
      { stateOverrides: { [OTHER]: { nonce: '0xffffffffffffffff' } }, calls: [{ from: OTHER }] },
    ],
  ])('is refused with %i', async (code, block) => {
    expect(await simulate([block], { validation: true })).toMatchObject({ code })
  })
})

it('leaves code or storage out of a prestate', async () => {
  const account = { code: '0x60015f55', stateDiff: { [word(0)]: word(7) } }
  const trace = (tracerConfig: object) =>
    ask('debug_traceCall', { to: OTHER, blobVersionedHashes: [] }, 'latest', {
      tracer: 'prestateTracer',
      tracerConfig,
      stateOverrides: { [OTHER]: account },
    })
  const [balance, storage] = [expect.any(String), account.stateDiff]
  const codeHash = viem.keccak256('0x60015f55')
  expect((await trace({ disableCode: true }))[OTHER]).toEqual({ balance, codeHash, storage })
  expect((await trace({ disableStorage: true }))[OTHER]).toEqual({
    balance,
    code: account.code,
    codeHash,
  })
  expect((await trace({ diffMode: true, disableCode: true })).pre[OTHER]).toEqual({
    balance,
    codeHash,
    storage,
  })
  expect((await trace({ diffMode: true, disableStorage: true })).post[OTHER]).toBeUndefined()
})

it('prints console.log once for a transaction and once for a call', async () => {
  await ask('hardhat_setCode', OTHER, '0x365f5f375f5f365f6a636f6e736f6c652e6c6f675afa')
  const abi = viem.parseAbi(['function log(string, uint256, bool)'])
  const data = viem.encodeFunctionData({ abi, args: ['has %d', 2n ** 80n, true] })
  await store(0, { to: OTHER, data })
  await ask('eth_call', { to: OTHER, data })
  expect(printed).toEqual([`has ${2n ** 80n} true`, `has ${2n ** 80n} true`])
})

it('sets time, price and gas limit, and sends from any account', async () => {
  await ask('anvil_autoImpersonateAccount', true)
  await ask('hardhat_setBalance', OTHER, '0xffffffff')
  await ask('evm_setBlockGasLimit', '0x100000')
  await ask('evm_setTime', 1000 * 2 ** 33)
  for (const price of ['0x7', '0x9']) {
    await ask('hardhat_setNextBlockBaseFeePerGas', price)
    await store(1, { from: OTHER })
  }
  const [a, b] = await Promise.all(
    ['0x2', '0x3'].map((one) => ask('eth_getBlockByNumber', one, false)),
  )
  expect([a.baseFeePerGas, b.baseFeePerGas, b.gasLimit]).toEqual(['0x7', '0x9', '0x100000'])
  expect(Number(await ask('eth_getBalance', OTHER))).toBe(
    0xffff_ffff - 7 * a.gasUsed - 9 * b.gasUsed,
  )
  expect(await time()).toBeGreaterThan(2 ** 33)
})

it.skipIf(!hasSchemas)(`all answers match the OpenRPC schemas${UNLESS_SCHEMAS}`, async () => {
  for (const name of ['gasPrice', 'maxPriorityFeePerGas', 'blobBaseFee', 'baseFee', 'syncing']) {
    await ask(`eth_${name}`)
  }
  await ask('net_version')
  await ask('txpool_contentFrom', OTHER)
  expect(checkAnswers(answers).flaws).toEqual([])
})
