import { startDevChain } from '@bcos-ts/dev-chain'
import { keccak256, toHex, zeroAddress } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest'

const COUNTER = `0x${'12'.repeat(20)}` as const
const CALLER = `0x${'34'.repeat(20)}` as const
const FAILING = `0x${'56'.repeat(20)}` as const
const callOf = (address: string): string => `5f5f5f5f5f73${address.slice(2)}5af150`
const CODES = {
  // It logs, adds 1 to its slot 0, and returns the old value.
  [COUNTER]: '0x5f5fa05f54805f526001015f5560205ff3',
  [FAILING]: '0x5f5fa05f5ffd',
  [CALLER]: `0x${callOf(FAILING)}${callOf(COUNTER)}5f5fa0`,
}
const WITH_LOGS = { tracer: 'callTracer', tracerConfig: { withLog: true } }

let chain: Awaited<ReturnType<typeof startDevChain>>
let from: string

async function ask(method: string, ...params: readonly unknown[]) {
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
  const answer = await fetch(chain.url, { method: 'POST', body })
  const { result, error } = JSON.parse(await answer.text())
  return error ?? result
}

/** Mines one block with a call of each address. */
async function mine(...addresses: readonly string[]): Promise<string[]> {
  await ask('evm_setAutomine', false)
  const hashes = []
  for (const to of addresses)
    hashes.push(await ask('eth_sendTransaction', { from, to, gas: '0x40000' }))
  await ask('evm_mine')
  await ask('evm_setAutomine', true)
  return hashes
}

const traceCounter = (options: object, block = 'latest') =>
  ask('debug_traceCall', { from, to: COUNTER }, block, options)

beforeAll(async () => {
  chain = await startDevChain({ accountCount: 2 })
  ;[from] = await ask('eth_accounts')
})
afterAll(() => chain.stop())
beforeEach(async () => {
  await ask('hardhat_reset')
  for (const [address, code] of Object.entries(CODES)) await ask('anvil_setCode', address, code)
  await ask('evm_mine')
})

it('traces a call before the transaction at txIndex', async () => {
  expect(Number((await traceCounter({ ...WITH_LOGS, txIndex: '0x0' })).output)).toBe(0)
  await mine(COUNTER, COUNTER, COUNTER)
  for (const index of [0, 1, 2]) {
    const txIndex = toHex(index)
    const { output, logs } = await traceCounter({ ...WITH_LOGS, txIndex })
    expect([Number(output), logs[0].index]).toEqual([index, txIndex])
    const { storage } = (await traceCounter({ tracer: 'prestateTracer', txIndex }))[COUNTER]
    expect(Object.values(storage).map(Number)).toEqual([index])
  }
  expect(Number((await traceCounter(WITH_LOGS)).output)).toBe(3)
  const stateOverrides = { [COUNTER]: { stateDiff: { '0x0': '0x9' } } }
  const overridden = await traceCounter({ ...WITH_LOGS, txIndex: '0x2', stateOverrides })
  expect(Number(overridden.output)).toBe(9)
  expect((await traceCounter({ txIndex: '0x3' })).message).toContain('out of range')
  expect((await traceCounter({ txIndex: '0x0' }, '0x0')).message).toContain('genesis')
})

it('numbers logs as their receipts do', async () => {
  const [, hash] = await mine(COUNTER, CALLER)
  const { logs: mined } = await ask('eth_getTransactionReceipt', hash)
  expect(mined).toMatchObject([{ logIndex: '0x1' }, { logIndex: '0x2' }])
  const expected = { calls: [{}, { logs: [{ index: '0x1' }] }], logs: [{ index: '0x2' }] }
  expect(await ask('debug_traceTransaction', hash, WITH_LOGS)).toMatchObject(expected)
  expect((await ask('debug_traceBlockByNumber', 'latest', WITH_LOGS))[1].result).toMatchObject(
    expected,
  )
  const top = { tracer: 'callTracer', tracerConfig: { withLog: true, onlyTopCall: true } }
  expect((await ask('debug_traceTransaction', hash, top)).logs).toMatchObject(expected.logs)
})

it('shows the removal of a delegation', async () => {
  const [sender, owner] = chain.accounts.map(({ secretKey }) =>
    privateKeyToAccount(toHex(secretKey)),
  )
  let hash
  for (const [nonce, address] of [COUNTER, zeroAddress].entries()) {
    const terms = { chainId: 31_337, nonce }
    const authorizationList = [await owner!.signAuthorization({ ...terms, address })]
    const fees = { gas: 200_000n, maxFeePerGas: 0n, maxPriorityFeePerGas: 0n }
    const signed = await sender!.signTransaction({
      ...terms,
      ...fees,
      to: COUNTER,
      authorizationList,
    })
    hash = await ask('eth_sendRawTransaction', signed)
  }
  const address = owner!.address.toLowerCase()
  const [code, codeHash] = [`0xef0100${COUNTER.slice(2)}` as const, keccak256('0x')]
  for (const disableCode of [false, true]) {
    const options = { tracer: 'prestateTracer', tracerConfig: { diffMode: true, disableCode } }
    const { pre, post } = await ask('debug_traceTransaction', hash, options)
    expect(pre[address].codeHash).toBe(keccak256(code))
    expect(post[address]).toEqual({ nonce: 2, codeHash, ...(!disableCode && { code: '0x' }) })
  }
})

it('lists an empty account only with includeEmpty', async () => {
  const to = `0x${'78'.repeat(20)}`
  const trace = (tracerConfig: object) =>
    ask('debug_traceCall', { from, to }, 'latest', { tracer: 'prestateTracer', tracerConfig })
  expect((await trace({}))[to]).toBeUndefined()
  expect((await trace({ includeEmpty: true }))[to]).toEqual({ balance: '0x0' })
})

it.each([
  { overrides: { osakaTime: 0 } },
  { tracerConfig: { withLog: true } },
  { tracer: 'callTracer', tracerConfig: { withLogs: true } },
  { tracer: 'prestateTracer', tracerConfig: { diffMode: true, includeEmpty: true } },
  { txIndex: '0x0', stateOverrides: { [COUNTER]: { state: {} } } },
  { txIndex: -1 },
])('refuses the options %j', async (options) => {
  expect(await traceCounter(options)).toMatchObject({ code: -32_602 })
})

it('takes options that change no trace, and refuses those of calls for a transaction', async () => {
  const [hash] = await mine(COUNTER)
  const options = {
    tracer: 'callTracer',
    timeout: '10s',
    reexec: 128,
    disableStack: true,
    debug: false,
  }
  expect(await ask('debug_traceTransaction', hash, options)).toMatchObject({ type: 'CALL' })
  expect(await ask('debug_traceTransaction', hash, { txIndex: '0x0' })).toMatchObject({
    code: -32_602,
  })
})
