/** The executor names the transaction that throws or does not end, and stays usable. */
import { concatBytes, silentLogger, systemTimers } from '@bcos-ts/common'
import { DEFECTIVE, defectiveContract } from '@bcos-ts/fixtures/node/defective-contract'
import { deployer, memoryChain, suite, suites } from '@bcos-ts/fixtures/node/memory-chain'
import { chainContracts } from '@bcos-ts/node'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { createDeadline } from '@bcos-ts/protocol/ports'
import { cachedStorage, createMemoryStorage } from '@bcos-ts/storage-crud'
import { openCalls } from '@bcos-ts/workers/internal'
import { describe, expect, it } from 'vitest'

const dataOf = (signature: string, ...numbers: readonly bigint[]): Uint8Array =>
  concatBytes(
    selectorOf(signature, suite),
    encodeAbi(
      numbers.map(() => 'uint256'),
      numbers,
    ),
  )

async function open() {
  const contracts = chainContracts(suites, [defectiveContract(() => 1n)])
  const chain = await memoryChain({ contracts, storage: cachedStorage(createMemoryStorage()) })
  const call = (signature: string, ...numbers: readonly bigint[]) =>
    chain.transaction(DEFECTIVE, dataOf(signature, ...numbers))
  const request = (signature: string, ...numbers: readonly bigint[]) => ({
    from: ZERO_ADDRESS,
    to: DEFECTIVE,
    value: 0n,
    data: dataOf(signature, ...numbers),
  })
  return { ...chain, call, request }
}

describe('a proposed block', () => {
  it.each([
    ['recurse(uint256)', [1_000_000n], 'exception'],
    ['readRecursively()', [], 'exception'],
    ['loop()', [], 'timeout'],
    ['hang()', [], 'timeout'],
  ] as const)(
    'ends at %s, and later blocks read the right rows',
    async (signature, numbers, hazard) => {
      const chain = await open()
      await chain.mine(
        ...[1n, 2n, 3n].map((key) => chain.call('store(uint256,uint256)', key, 7n * key)),
      )
      const transactions = [chain.call(signature, ...numbers), chain.call('count()')]
      // An exception must not depend on how soon a slow machine reaches it.
      const options = { isWorkLimited: true, timeLimitMs: hazard === 'timeout' ? 20 : Infinity }
      expect(() => chain.executor.execute(chain.proposal(...transactions), options)).toThrow(
        expect.objectContaining({
          code: 'EXECUTOR_UNSAFE_TRANSACTION',
          details: { index: 0, hazard },
        }),
      )
      await chain.mine(chain.call('store(uint256,uint256)', 2n, 5n))
      const stored = [1n, 2n, 3n].map((key) =>
        chain.executor.call(chain.request('load(uint256)', key)),
      )
      expect(stored.map(({ output }) => output.at(-1))).toEqual([7, 5, 21])
    },
  )

  it('names the position and the error of a transaction after others', async () => {
    const chain = await open()
    const block = chain.proposal(chain.call('count()'), chain.call('recurse(uint256)', 1_000_000n))
    expect(() => chain.executor.execute(block, { isWorkLimited: true })).toThrow(
      'transaction 1 is unsafe: its execution throws: Maximum call stack size exceeded',
    )
  })

  it('is not blamed for the time of work that the executor counts', async () => {
    const chain = await open()
    const { contractAddress: loop } = await chain.send(undefined, deployer('5b 6000 56'))
    const block = chain.proposal(chain.transaction(loop, new Uint8Array(4)))
    const [limited, plain] = [{ isWorkLimited: true, timeLimitMs: 3000 }, {}].map(
      (options) => chain.executor.execute(block, options).hash,
    )
    expect(limited).toEqual(plain)
  })
})

describe('a call of a custom contract', () => {
  it('ends at the time limit although it checks no deadline', async () => {
    const chain = await open()
    const calls = openCalls(
      { limitMs: 20 },
      { ...chain, timers: systemTimers, logger: silentLogger },
    )
    expect(() => calls.call(chain.request('hang()'))).toThrow(
      expect.objectContaining({ code: 'EXECUTOR_CALL_TOO_LONG' }),
    )
  })

  it('announces its code as endless, so that it leaves the thread of the group', async () => {
    const chain = await open()
    const announced: (number | undefined)[] = []
    const deadline = createDeadline(1000, (ahead) => void announced.push(ahead))
    chain.executor.call(chain.request('load(uint256)', 1n), deadline)
    expect(announced).toContain(Infinity)
  })
})
