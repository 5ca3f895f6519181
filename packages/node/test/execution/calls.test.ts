// @module-tag system
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bigIntToBytes, silentLogger } from '@bcos-ts/common'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { LANE_THREAD } from '@bcos-ts/fixtures/node/lane-thread'
import { deployer, memoryChain } from '@bcos-ts/fixtures/node/memory-chain'
import { type BlockExecutor, createDeadline } from '@bcos-ts/protocol/ports'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { type CallsInit, openCalls } from '@bcos-ts/workers/internal'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'

const MISSING = new URL('./no-such-thread.mjs', import.meta.url)

/** Hashes its memory so many times as the caller says, and returns the last hash. */
const HASHER = `
  600035 5b 8015601857 60019003 6020600020600052 600356 5b 60206000f3
`
/** Takes a mebibyte of memory, and calls itself. */
const HOARDER = '6001 62100000 52 6000 6000 6000 6000 6000 30 61ffff 5a 03 f1'
const CHECK_GAS = 20_000
const FOR_EVER = 2n ** 60n

let folder: string
let cleanUp: (() => unknown)[] = []

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-calls-'))
})

afterEach(async () => {
  for (const clean of cleanUp.toReversed()) await clean()
  cleanUp = []
  rmSync(folder, { recursive: true })
})

async function open(entry: URL | undefined, limitMs?: number, more: Partial<CallsInit> = {}) {
  const path = join(folder, 'block')
  const storage = createLevelStorage({ path, isShared: true })
  const chain = await memoryChain({ storage })
  cleanUp.push(() => storage.stop())
  const clock = new ManualClock()
  const executor: Pick<BlockExecutor, 'call'> = {
    // On this thread, the work between two checks of a deadline takes a millisecond.
    call: (request, deadline) =>
      chain.executor.call(
        request,
        createDeadline(CHECK_GAS, (ahead) => {
          clock.advance(1)
          deadline?.check(ahead)
        }),
      ),
  }
  const calls = openCalls(
    { thread: { suiteName: 'standard', path, isFreeStorage: false }, entry, limitMs, ...more },
    { ...chain, executor, workClock: clock, timers: clock, logger: silentLogger },
  )
  cleanUp.push(() => calls.stop())
  const { contractAddress: to } = await chain.send(undefined, deployer(HASHER))
  const hashing = (times: bigint) => ({
    from: '12'.repeat(20),
    to,
    value: 0n,
    data: bigIntToBytes(times, 32),
  })
  return { chain, calls, clock, hashing }
}

describe('a read-only call', () => {
  it('has the result that the executor gives, however long it takes', async () => {
    const { chain, calls, hashing } = await open(LANE_THREAD, 3_600_000)
    for (const times of [0n, 1n, 300_000n, 300_001n, 2n]) {
      const request = hashing(times)
      expect(await calls.call(request)).toMatchObject(chain.executor.call(request))
      await chain.send(undefined, deployer(HASHER))
    }
  })

  it('leaves the thread of consensus when it takes long, and ends at the limit', async () => {
    const { calls, hashing } = await open(LANE_THREAD, 20)
    // Starts the thread, and marks this kind of call as slow.
    await expect(async () => calls.call(hashing(FOR_EVER))).rejects.toThrow('was cancelled')
    const order: string[] = []
    const endless = Promise.resolve(calls.call(hashing(FOR_EVER))).catch((error: unknown) => {
      order.push('the call')
      return error
    })
    // While it runs, or waits for its thread, so many may wait too.
    const others = Promise.allSettled(
      Array.from({ length: 110 }, async () => calls.call(hashing(FOR_EVER))),
    )
    // This follows all work on this thread, and no answer of another. A timer could come after one.
    await new Promise((resolve) => process.nextTick(resolve))
    order.push('something else')
    expect(await endless).toMatchObject({
      code: 'EXECUTOR_CALL_TOO_LONG',
      message:
        'the call was cancelled after 0.02 s, the limit of this node (tx_execute.call_time_limit)',
    })
    expect(order).toEqual(['something else', 'the call'])
    const ends = await others
    const codes = ends.map((end) => (end.status === 'rejected' ? end.reason.code : 'done'))
    expect(new Set(codes)).toEqual(new Set(['EXECUTOR_CALL_TOO_LONG', 'EXECUTOR_CALLS_WAIT']))
  })

  it('does not run when it has waited longer than its client', async () => {
    const { calls, clock, hashing } = await open(LANE_THREAD, 20)
    const endless = async () => calls.call(hashing(FOR_EVER))
    await expect(endless()).rejects.toMatchObject({ code: 'EXECUTOR_CALL_TOO_LONG' })
    const delayed = endless()
    clock.advance(9000)
    await expect(delayed).rejects.toMatchObject({ code: 'EXECUTOR_CALL_TOO_LONG' })
    const late = endless()
    clock.advance(100_000)
    await expect(late).rejects.toMatchObject({ code: 'EXECUTOR_CALLS_WAIT' })
  })

  it('passes the endless calls of another client, also when none may run inline', async () => {
    const { chain, calls, hashing } = await open(LANE_THREAD, 3_600_000, { hasInlineCalls: false })
    const flood = Array.from({ length: 2 }, async () => calls.call(hashing(FOR_EVER), 'greedy'))
    const ended = Promise.allSettled(flood)
    for (const times of [1n, 2n, 3n]) {
      const answer = calls.call(hashing(times), 'modest')
      expect(answer).toBeInstanceOf(Promise)
      const blockNumber = chain.store.height()
      expect(await answer).toEqual({ ...chain.executor.call(hashing(times)), blockNumber })
    }
    await calls.stop()
    expect(await ended).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }])
  })

  it('for the latest state outlasts a commit without a history', async () => {
    const { chain, calls, clock, hashing } = await open(LANE_THREAD, 3_600_000, {
      hasInlineCalls: false,
    })
    const request = hashing(1n)
    const block = chain.store.height()
    const answer = calls.inspector!.simulate({ ...request, block, isAtHead: true })
    let isOver = false
    void Promise.allSettled([answer]).then(() => (isOver = true))
    await chain.send(undefined, deployer(HASHER))
    // A call that meets the commit waits a moment for it.
    await expect.poll(() => (clock.advance(1), isOver)).toBe(true)
    expect(await answer).toMatchObject(chain.executor.call(request))
  })

  it('ends when it holds too much memory, and the next call runs', async () => {
    const limits = { memoryMiB: 16, hasInlineCalls: false }
    const { chain, calls, hashing } = await open(LANE_THREAD, 60_000, limits)
    const { contractAddress: to } = await chain.send(undefined, deployer(HOARDER))
    await expect(calls.call({ ...hashing(0n), to })).rejects.toMatchObject({
      code: 'EXECUTOR_CALL_TOO_LARGE',
      message: expect.stringContaining('tx_execute.call_memory_limit'),
    })
    expect(await calls.call(hashing(1n))).toMatchObject(chain.executor.call(hashing(1n)))
  })

  it.each([undefined, MISSING])('ends at the limit also where no thread helps', async (entry) => {
    const { calls, hashing } = await open(entry, 50)
    const endless = async () => calls.call(hashing(FOR_EVER))
    await expect(endless()).rejects.toMatchObject({ code: 'EXECUTOR_CALL_TOO_LONG' })
  })
})
