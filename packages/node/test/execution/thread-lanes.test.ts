// @module-tag system
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type Clock,
  createLogger,
  silentLogger,
  systemTimers,
  type Timers,
  toHex,
} from '@bcos-ts/common'
import { ManualClock, until } from '@bcos-ts/common/internal/testing'
import type { LanePool, Profile } from '@bcos-ts/executor/internal'
import { benchChain } from '@bcos-ts/fixtures/node/bench-chain'
import { LANE_THREAD } from '@bcos-ts/fixtures/node/lane-thread'
import { memoryChain, type MemoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { compiled } from '@bcos-ts/fixtures/node/solidity'
import { TABLE_CONTRACTS } from '@bcos-ts/fixtures/node/table-contracts'
import { withEachDatabase } from '@bcos-ts/fixtures/storage-sql/databases'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { cachedStorage, createMemoryStorage, RowPrefetcher } from '@bcos-ts/storage-crud/internal'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { createThreadLanes, type ThreadLanesInit } from '@bcos-ts/workers/internal'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'

const DAG_TRANSFER = '5002'.padStart(40, '0')

/** Lanes are tried, whether they pay or not. */
const ALWAYS = { mayTry: () => true, note: () => {} }

const trusting: Profile = {
  costOf: () => 100,
  noteCost: () => {},
  mayRunBeside: () => true,
  noteConflict: () => {},
}

let folder: string
let cleanUp: (() => Promise<void>)[] = []

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-lanes-'))
})

afterEach(async () => {
  for (const clean of cleanUp.toReversed()) await clean()
  cleanUp = []
  rmSync(folder, { recursive: true })
})

interface Lanes {
  readonly chain: MemoryChain
  readonly pool: LanePool
  readonly warnings: readonly string[]
  /** Why a lane had no share in a block. */
  readonly absences: readonly string[]
}

async function openLanes(
  entry: URL,
  {
    workClock,
    ...options
  }: Pick<ThreadLanesInit, 'idleMs' | 'timeoutMs'> & { readonly workClock?: Clock } = {},
  timers: Timers = systemTimers,
): Promise<Lanes> {
  const path = join(folder, 'block')
  const storage = cachedStorage(createLevelStorage({ path, isShared: true }))
  const warnings: string[] = []
  const absences: string[] = []
  const logger = createLogger({
    isOn: () => true,
    write: ({ level, message, fields }) => {
      if (level === 'warn') warnings.push(message)
      if (level === 'debug') absences.push(String(fields['reason']))
    },
  })
  const pool = createThreadLanes(
    {
      count: 1,
      entry,
      thread: { suiteName: 'standard', path, isFreeStorage: false },
      ...options,
    },
    // Only a test that sets a time limit lets it pass.
    {
      timers,
      logger,
      storage,
      ...(options.timeoutMs === undefined && { workClock: new ManualClock() }),
      ...(workClock && { workClock }),
    },
  )
  await storage.start()
  cleanUp.push(
    async () => storage.stop(),
    async () => pool.stop(),
  )
  const overhead = { segment: 0, transaction: 0 }
  let microseconds = 0
  const parallel = {
    pool,
    now: () => (microseconds += 100),
    overhead,
    payoff: ALWAYS,
    profile: trusting,
  }
  return { chain: await memoryChain({ storage, parallel }), pool, warnings, absences }
}

const call = (signature: string, ...values: readonly (string | bigint)[]): Uint8Array => {
  const types = signature.slice(signature.indexOf('(') + 1, -1).split(',')
  const data = encodeAbi(types, values)
  const whole = new Uint8Array(4 + data.length)
  whole.set(selectorOf(signature, suite))
  whole.set(data, 4)
  return whole
}

/** The same transfers on both chains, in blocks that lanes take part in when they can. */
async function transferOnBoth(serial: MemoryChain, lanes: MemoryChain): Promise<void> {
  const save = Array.from({ length: 8 }, (_, i) =>
    serial.transaction(DAG_TRANSFER, call('userSave(string,uint256)', `user${i}`, 100n)),
  )
  const move = Array.from({ length: 20 }, (_, i) =>
    serial.transaction(
      DAG_TRANSFER,
      call('userTransfer(string,string,uint256)', `user${i % 8}`, `user${(3 * i) % 7}`, 5n),
    ),
  )
  for (const block of [save, move]) {
    const expected = await serial.mine(...block)
    expect(toHex((await lanes.mine(...block)).hash)).toBe(toHex(expected.hash))
  }
}

/** The cache and the seven threads of a node with eight cores. They take all batches before the block goes on. */
async function openEightCores() {
  const profile = { ...trusting, costOf: () => 1000 }
  const path = join(folder, 'block')
  const storage = cachedStorage(createLevelStorage({ path, isShared: true }))
  const thread = { suiteName: 'standard', path, isFreeStorage: false } as const
  const lanes = createThreadLanes(
    { count: 7, cores: 8, entry: LANE_THREAD, thread },
    { timers: systemTimers, logger: silentLogger, storage, workClock: new ManualClock() },
  )
  await storage.start()
  cleanUp.push(
    async () => storage.stop(),
    async () => lanes.stop(),
  )
  const batches: number[] = []
  const pool: LanePool = {
    size: lanes.size!,
    ready: (wanted) => lanes.ready(wanted),
    begin: (job) => {
      batches.push(job.unitCount)
      const results = lanes.begin(job).finish()
      return { take: () => undefined, finish: () => results }
    },
  }
  let microseconds = 0
  const overhead = { segment: 0, transaction: 0 }
  const parallel = { pool, now: () => (microseconds += 100), overhead, payoff: ALWAYS, profile }
  const [chain, serial] = [
    await benchChain(storage, { parallel }),
    await benchChain(createMemoryStorage()),
  ]
  const mine = async (to: string | undefined, data: readonly Uint8Array[]) => {
    const block = data.map((one) => serial.transaction(to, one))
    const expected = await serial.mine(block)
    expect((await chain.mine(block)).hash).toEqual(expected.hash)
    return expected.block.receipts
  }
  return { lanes, batches, mine }
}

describe('the lanes of eight cores', () => {
  it('execute a contract with tables as one thread does', async () => {
    const { lanes, batches, mine } = await openEightCores()
    const [created] = await mine(undefined, [compiled(TABLE_CONTRACTS).get('Accounts')!])
    await until('the lanes are ready', () => lanes.ready() === 7)
    const names = Array.from({ length: 32 }, (_, i) => `user${i}`)
    const pay = (from: string, i: number): Uint8Array =>
      call('pay(string,string,int256,uint256)', from, names[16 + i]!, 5n, 1n)
    const accounts = created!.contractAddress
    await mine(
      accounts,
      names.map((name) => call('open(string)', name)),
    )
    for (let round = 0; round < 2; round++) await mine(accounts, names.slice(0, 16).map(pay))
    // The first block with a function finds out how many objects it creates.
    // Each lane has three batches for its 4 ms of a block of 32 calls, and two for its 2 ms of a block of 16.
    expect(batches).toEqual([24, 24, 16, 16, 16])
  })
})

describe('lanes in threads', () => {
  it('read the state of the node’s database and give the blocks of serial execution', async () => {
    const { chain, pool, warnings, absences } = await openLanes(LANE_THREAD)
    await until('the lane is ready', () => pool.ready() === 1)
    await transferOnBoth(await memoryChain(), chain)
    expect(pool.ready()).toBe(1)
    expect([warnings, absences]).toEqual([[], []])
  })

  it('are done without, with one word in the log, when their threads cannot start', async () => {
    const nowhere = new URL('./no-such-module.mjs', import.meta.url)
    const { chain, pool, warnings } = await openLanes(nowhere)
    expect(pool.ready()).toBe(0)
    await until('the log has a warning', () => warnings.length > 0)
    await transferOnBoth(await memoryChain(), chain)
    expect(pool.ready()).toBe(0)
    expect(warnings).toEqual(['Parallel execution is paused: its threads failed'])
  })

  it('are done without when a thread dies in the middle of a block', async () => {
    const dying = new URL('./lane-thread-that-dies.mjs', import.meta.url)
    const { chain, pool, warnings } = await openLanes(dying, { timeoutMs: 200 })
    await until('the lane is ready', () => pool.ready() === 1)
    await transferOnBoth(await memoryChain(), chain)
    expect(warnings).toHaveLength(1)
  })

  it('take part again after a pause when they have answered too late', async () => {
    const clock = { ms: 0, stepMs: 0, nowMs: (): number => (clock.ms += clock.stepMs) }
    const late = new URL('./lane-thread-that-dies.mjs', import.meta.url)
    const { chain, pool, warnings } = await openLanes(late, { timeoutMs: 200, workClock: clock })
    await until('the lane is ready', () => pool.ready() === 1)
    clock.stepMs = 200
    await transferOnBoth(await memoryChain(), chain)
    clock.stepMs = 0
    expect([pool.ready(), warnings.length]).toEqual([0, 1])
    clock.ms += 10_000
    await until('the lane is ready', () => pool.ready() === 1)
  })

  it('stop when nobody has used them for a while, and start again', async () => {
    const idleChecks: (() => void)[] = []
    const idleMs = 123_456
    const after: Timers['after'] = (delayMs, check) => {
      if (delayMs !== idleMs) return systemTimers.after(delayMs, check)
      idleChecks.push(check)
      return () => {}
    }
    const { chain, pool } = await openLanes(LANE_THREAD, { idleMs }, { ...systemTimers, after })
    await until('the lane is ready', () => pool.ready() === 1)
    // The lanes were used before the first check, but not before the second.
    for (let check = 0; check < 2; check++) idleChecks.shift()?.()
    expect(pool.ready()).toBe(0)
    await until('the lane is ready', () => pool.ready() === 1)
    await transferOnBoth(await memoryChain(), chain)
  })
})

withEachDatabase(
  'lanes in threads',
  (databases) => {
    it('give the blocks of serial execution, also when rows are missing in the cache', async () => {
      const { system, server, nameOf } = databases()
      const { host, port, user, password } = server
      const database = { system, host, port, user, password, name: nameOf(1), startSeconds: 60 }
      const thread = {
        suiteName: 'standard',
        path: folder,
        isFreeStorage: false,
        database,
      } as const
      const lanes = createThreadLanes(
        { count: 1, entry: LANE_THREAD, thread, timeoutMs: 60_000 },
        { timers: systemTimers, logger: silentLogger },
      )
      let reports = 0
      // This thread takes no unit, so every result comes from the server's rows.
      const pool: LanePool = {
        ready: () => lanes.ready(),
        begin: (job) => {
          const results = lanes.begin(job).finish()
          reports += results.length
          return { take: () => undefined, finish: () => results }
        },
      }
      const prefetcher = new RowPrefetcher(databases().open(1))
      const storage = cachedStorage(prefetcher, { bytesMax: 10_000 })
      cleanUp.push(
        async () => storage.stop(),
        async () => lanes.stop(),
      )
      const overhead = { segment: 0, transaction: 0 }
      const chain = await benchChain(storage, {
        readStorage: prefetcher.tablesOn(storage),
        wrap: (executor) => prefetcher.executor(executor, { suite }),
        parallel: { pool, now: () => 0, overhead, payoff: ALWAYS, profile: trusting },
      })
      const serial = await benchChain(createMemoryStorage())
      await until('the lane is ready', () => pool.ready() === 1)
      for (let round = 0; round < 4; round++) {
        const block = Array.from({ length: 60 }, (_, i) =>
          serial.transaction(
            DAG_TRANSFER,
            call('userSave(string,uint256)', `user${i + 20 * round}`, 5n),
          ),
        )
        expect((await chain.mine(block)).hash).toEqual((await serial.mine(block)).hash)
      }
      expect(reports).toBeGreaterThanOrEqual(4)
    })
  },
  { long: 'mysql' },
)
