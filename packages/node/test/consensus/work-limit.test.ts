import { concatBytes, EMPTY_BYTES } from '@bcos-ts/common/internal'
import {
  assembled,
  deployer,
  memoryChain,
  type MemoryChain,
  suite,
} from '@bcos-ts/fixtures/node/memory-chain'
import { type Transaction, TransactionStatus } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { describe, expect, it } from 'vitest'
import { chainWithLanes } from '../execution/chain-with-lanes.ts'

const address = (digits: string): string => digits.padStart(40, '0')
const word = (value: number): string => value.toString(16).padStart(64, '0')

/** Creates contracts whose constructors loop until their gas is gone. Each returns it. */
const returningGas = (count: string): Uint8Array =>
  assembled(`635b600056 6000 52 61${count} 5b 6004 601c 6000 f0 50 6001 90 03 80 600b 57 00`)

/** Uses 220 million gas for memory, which takes no time. */
const LARGE_MEMORY = '6000 62a40000 52 00'

const call = (name: string, values: readonly string[]): Uint8Array => {
  const types = values.map(() => 'string' as const)
  return concatBytes(selectorOf(`${name}(${types.join()})`, suite), encodeAbi(types, values))
}

const propose = (chain: MemoryChain, ...transactions: readonly Transaction[]) =>
  chain.executor.execute(chain.proposal(...transactions), { isWorkLimited: true })

const excess = (scope: string, index: number, limit: number): unknown =>
  expect.objectContaining({ code: 'EXECUTOR_WORK_LIMIT', details: { scope, index, limit } })

describe('a proposed transaction', () => {
  it('is refused for the gas that its inner frames return, and executed in a committed block', async () => {
    const chain = await memoryChain()
    const light = chain.transaction(undefined, deployer('00'))
    const heavy = chain.transaction(undefined, returningGas('0002'))
    expect(() => propose(chain, light, heavy)).toThrow(excess('transaction', 1, 450_000_000))
    const { block } = await chain.mine(light, heavy)
    expect(block.receipts.map(({ status }) => status)).toEqual([0, 0])
  })

  it('may use all its gas, also in an inner frame', async () => {
    const chain = await memoryChain()
    const loop = chain.transaction(undefined, assembled('5b600056'))
    const inner = chain.transaction(undefined, returningGas('0001'))
    const statuses = propose(chain, loop, inner).block.receipts.map(({ status }) => status)
    expect(statuses).toEqual([TransactionStatus.outOfGas, TransactionStatus.none])
  })

  it.each([
    ['rounds of BLAKE2', '9', `0f000000${'00'.repeat(209)}`],
    ['pairings', '8', '00'.repeat(192 * 400)],
    ['a long exponent', '5', `${word(1)}${word(100_000)}${word(1)}03`],
  ])('is refused for %s before they begin', async (_, to, data) => {
    const chain = await memoryChain()
    const heavy = chain.transaction(address(to), assembled(data))
    expect(() => propose(chain, heavy)).toThrow(excess('transaction', 0, 450_000_000))
  })

  it('is refused for creations from long code, whose price is fixed', async () => {
    const chain = await memoryChain()
    const heavy = chain.transaction(undefined, assembled('5b 620fffff 6000 6000 f0 50 6000 56'))
    expect(() => propose(chain, heavy)).toThrow(excess('transaction', 0, 450_000_000))
  })

  it('is refused for searches in a table, whose price is fixed', async () => {
    const chain = await memoryChain()
    const fields = Array.from({ length: 200 }, (_, i) => `f${i}`).join()
    await chain.send(address('1001'), call('createTable', ['t', 'k', fields]))
    const row = call('insert', ['t', 'k', '{"k":"k","f0":"1"}', ''])
    await chain.mine(...Array.from({ length: 50 }, () => chain.transaction(address('1002'), row)))
    const repeating = '36 6000 6000 37 5b 6000 6000 36 6000 6000 611002 5a f1 50 6006 56'
    const { contractAddress } = await chain.send(undefined, deployer(repeating))
    const search = call('select', ['t', 'k', '{"f0":{"gt":"5"}}', ''])
    const heavy = chain.transaction(contractAddress, search)
    expect(() => propose(chain, heavy)).toThrow(excess('transaction', 0, 450_000_000))
  })

  it.each([
    ['accounts', '3b'],
    ['balances', '31'],
    ['slots', '54'],
  ])('is refused for reading ever new %s, but not for the same one', async (_, instruction) => {
    const chain = await memoryChain()
    const reading = (key: string): Transaction =>
      chain.transaction(
        undefined,
        assembled(`61ffff 5b ${key} ${instruction} 50 6001 90 03 80 6003 57 00`),
      )
    expect(propose(chain, reading('30')).block.receipts[0]?.status).toBe(0)
    expect(() => propose(chain, reading('5a'))).toThrow(excess('transaction', 0, 450_000_000))
  })

  it('is refused for comparing long values again and again', async () => {
    const chain = await memoryChain()
    await chain.send(address('1001'), call('createTable', ['t', 'k', 'v']))
    const row = JSON.stringify({ k: 'k', v: '1'.repeat(500_000) })
    expect(await chain.send(address('1002'), call('insert', ['t', 'k', row, '']))).toMatchObject({
      status: 0,
    })
    const repeating =
      '36 6000 6000 37 611000 5b 6000 6000 36 6000 6000 611002 5a f1 50 6001 90 03 80 6009 57 00'
    const { contractAddress } = await chain.send(undefined, deployer(repeating))
    const search = call('select', ['t', 'k', '{"v":{"gt":"5"}}', ''])
    const heavy = chain.transaction(contractAddress, search)
    expect(() => propose(chain, heavy)).toThrow(excess('transaction', 0, 450_000_000))
  })

  it('is refused for verifying proofs, whose price is fixed', async () => {
    const chain = await memoryChain()
    const repeating = (count: string): string =>
      `36 6000 6000 37 61${count} 5b 6000 6000 36 6000 6000 615006 5a f1 50 6001 90 03 80 6009 57 00`
    const verify = call('curve25519VRFVerify', ['input', 'key', 'proof'])
    const using = async (count: string): Promise<Transaction> => {
      const { contractAddress } = await chain.send(undefined, deployer(repeating(count)))
      return chain.transaction(contractAddress, verify)
    }
    const [few, many] = [await using('0064'), await using('2710')]
    expect(propose(chain, few).block.receipts[0]?.status).toBe(0)
    expect(() => propose(chain, many)).toThrow(excess('transaction', 0, 450_000_000))
  })

  it('is refused for logs that would make its block too large for peers', async () => {
    const chain = await memoryChain()
    const heavy = chain.transaction(undefined, assembled('620fffff 6000 a0'.repeat(14)))
    expect(() => propose(chain, heavy)).toThrow(excess('transaction', 0, 450_000_000))
  })

  it('may do more in a group with a higher gas limit', async () => {
    const chain = await memoryChain({ txGasLimit: 1_000_000_000 })
    const heavy = chain.transaction(address('9'), assembled(`0f000000${'00'.repeat(209)}`))
    expect(() => propose(chain, heavy)).toThrow(excess('transaction', 0, 1_500_000_000))
  })
})

it('ends a block at the same transaction with and without lanes', async () => {
  const lanes = await chainWithLanes()
  for (const chain of [await memoryChain(), lanes.chain]) {
    const { contractAddress } = await chain.send(undefined, deployer(LARGE_MEMORY))
    const all = Array.from({ length: 9 }, () => chain.transaction(contractAddress, EMPTY_BYTES))
    expect(() => propose(chain, ...all)).toThrow(excess('block', 7, 1_500_000_000))
    expect(propose(chain, ...all.slice(0, 7)).block.receipts).toHaveLength(7)
  }
  expect(lanes.jobs()).toBe(2)
})
