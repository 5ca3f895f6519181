/** Refusals in a group with C++ sealers, whose pools learn of none. */
import {
  createMetrics,
  EMPTY_BYTES,
  type Metrics,
  silentLogger,
  to0x,
  toHex,
} from '@bcos-ts/common/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { executeWithinLimit } from '@bcos-ts/consensus/internal'
import { Cluster } from '@bcos-ts/fixtures/node/cluster'
import { deployer, memoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { createBlockCommitter, createTxPool } from '@bcos-ts/ledger'
import { Screening } from '@bcos-ts/ledger/internal'
import { signTransaction, type Transaction } from '@bcos-ts/protocol'
import type { CppSealers, SubmissionOutcome } from '@bcos-ts/protocol/internal/ports'
import { TransactionTimes } from '@bcos-ts/telemetry'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

/** Reads 50,000 slots. */
const HEAVY = '6200c350 5b 80 54 50 6001 90 03 80 6004 57'
/** Calls a native contract without data. */
const FATAL = '6000 6000 6000 6000 6000 611004 5a f1'
const REFUSED = [
  ['TransactionTooMuchWork', HEAVY],
  ['TransactionEndsCppNodes', FATAL],
] as const
/** A call with more than four bytes sets a flag. Other calls are fatal if the instruction `test` makes the flag true. */
const switched = (test: string): string =>
  `36 6004 14 600c 57 6001 33 55 00 5b 33 54 ${test} 6014 57 00 5b ${FATAL}`
const [FATAL_AFTER_SETTING, FATAL_BEFORE_SETTING] = [switched('5b'), switched('15')]
const SETTING = new Uint8Array(5)
const NO_CONTRACT = 'aa'.repeat(20)
const DATA = new Uint8Array(4)

let nonce = 1000n
function signed(to: string | undefined, data: Uint8Array = DATA, sender = 1): Transaction {
  const ids = { chainId: 1n, groupId: 1n, nonce: (nonce += 1n), blockLimit: 900n }
  const fields = { ...ids, gasPrice: 1n, gas: 1n, value: 0n, extraData: EMPTY_BYTES, to, data }
  return signTransaction(fields, suite.keyPair(new Uint8Array(32).fill(sender)), suite)
}

const droppedFor = (word: string) => ({ type: 'dropped', reason: expect.stringContaining(word) })

describe('a sealer that refuses a proposal', () => {
  async function refusing(code: string, cppSealers: () => CppSealers, isInPool = true) {
    const chain = await memoryChain()
    const refused = signed((await chain.send(undefined, deployer(code))).contractAddress)
    const time = { clock: { nowMs: () => 0 }, timers: { after: () => () => {} } }
    const parts = { ...time, suite, chain: chain.store, hasCppMembers: () => true, cppSealers }
    const pool = createTxPool({ chainId: 1, groupId: 1, shares: {} }, parts)
    const outcomes: SubmissionOutcome[] = []
    if (isInPool) pool.submit(refused, (outcome) => void outcomes.push(outcome))
    pool.checkProposal([refused])
    executeWithinLimit(chain.proposal(refused), { executor: chain.executor, pool }, {})
    const commit = async (transactions: readonly Transaction[]): Promise<void> => {
      expect(pool.checkProposal(transactions)).toBeUndefined()
      const { block, hash } = await chain.mine(...transactions)
      pool.removeMined(block, hash)
    }
    return {
      chain,
      parts,
      pool,
      refused,
      outcomes,
      commit,
      next: (limit = 9) => pool.fetch(limit, new Set()),
    }
  }

  it.each(REFUSED)('answers %s only after a block has used the nonce', async (word, code) => {
    const { pool, refused, outcomes, commit, next } = await refusing(code, () => 'some')
    const payment = signed(NO_CONTRACT, DATA, 2)
    pool.submit(payment)
    expect(next().map((one) => [one.nonce, toHex(one.data)])).toEqual([
      [refused.nonce, refused.hashText],
      [payment.nonce, toHex(DATA)],
    ])
    expect([outcomes, next(1).length]).toEqual([[], 1])
    await commit(next())
    expect([outcomes, next()]).toMatchObject([[droppedFor(word)], []])
    expect(pool.checkProposal([refused])).toContain('NonceCheckFail')
  })

  it.each(['some', 'quorum'] as const)(
    'gives the receipt if C++ sealers (%s) commit it',
    async (kind) => {
      const { refused, outcomes, commit, next } = await refusing(HEAVY, () => kind)
      await commit([refused])
      expect([outcomes, next()]).toMatchObject([[{ type: 'mined', receipt: { status: 0 } }], []])
    },
  )

  it('leaves heavy work to a quorum of C++ sealers while they are one', async () => {
    let kind: CppSealers = 'quorum'
    const { pool, refused, next } = await refusing(HEAVY, () => kind)
    expect([next(), pool.submit(signed(NO_CONTRACT)).reason]).toEqual([[], 'Success'])
    kind = 'some'
    expect(next()[0]?.nonce).toBe(refused.nonce)
  })

  it('cancels what such a quorum fails to commit in four further proposals', async () => {
    const { pool, refused, next } = await refusing(HEAVY, () => 'quorum')
    const counts = [1, 2, 3, 4].map(() => {
      pool.dropForWork(refused.hashText)
      return next().length
    })
    expect(counts).toEqual([0, 0, 0, 1])
  })

  it('waits for no cancellation after the reports of sealers that know no C++ member', async () => {
    const { pool } = await refusing(FATAL, () => 'some')
    const isKept = (): boolean => {
      const reported = signed(NO_CONTRACT)
      pool.submit(reported)
      pool.dropForWork(reported.hashText, 'undoneWrites', true)
      return pool.has(reported.hashText)
    }
    expect(isKept()).toBe(false)
    pool.noteHazard('', 'endsCppNodes')
    expect(isKept()).toBe(true)
  })

  it('cancels a fatal call also beside such a quorum, and without having it in its pool', async () => {
    const { refused, next } = await refusing(FATAL, () => 'quorum', false)
    expect(next().map((one) => one.nonce)).toEqual([refused.nonce])
  })

  it.each([
    ['some', 0],
    ['none', 1],
  ] as const)(
    'is judged by a node without the reason: with C++ sealers (%s), omissions are %i',
    async (kind, expected) => {
      const { chain, parts, refused, next } = await refusing(HEAVY, () => 'some')
      let [nowMs, omissions] = [0, 0]
      const metrics: Metrics = {
        ...createMetrics(),
        series:
          ({ name }) =>
          (value) =>
            void (omissions += name.includes('omissions') ? value : 0),
      }
      const own = { ...parts, metrics, clock: { nowMs: () => nowMs }, cppSealers: () => kind }
      const other = createTxPool({ chainId: 1, groupId: 1, shares: {} }, own)
      other.submit(refused)
      nowMs = 50_000
      const { block, hash } = await chain.mine(...next())
      other.removeMined(block, hash)
      expect(omissions).toBe(expected)
      expect(other.submit(refused).reason.includes('NonceCheckFail')).toBe(kind === 'some')
    },
  )

  it('answers at once and cancels nothing without C++ sealers', async () => {
    const { outcomes, next } = await refusing(FATAL, () => 'none')
    expect([outcomes, next()]).toMatchObject([[droppedFor('EndsCppNodes')], []])
  })
})

describe('screening', () => {
  async function screened(code: string) {
    const chain = await memoryChain()
    const { contractAddress } = await chain.send(undefined, deployer(code))
    const due: (() => void)[] = []
    const timers = { after: (_: number, run: () => void) => (due.push(run), () => {}) }
    const parts = { suite, timers, clock: { nowMs: () => 0 }, chain: chain.store }
    const pool = createTxPool({ chainId: 1, groupId: 1 }, { ...parts, hasCppMembers: () => true })
    const committer = createBlockCommitter({ ...parts, pool, onCommitted: () => {} })
    let ticks = 0
    const times = new TransactionTimes(() => (ticks += 1))
    times.watch({ ...parts, pool })
    const executor = times.timed(chain.executor)
    const passed: Transaction[] = []
    const host = {
      ...parts,
      pool,
      committer,
      executor,
      wallClock: parts.clock,
      logger: silentLogger,
    }
    const head = { ticket: () => 0, hasPassed: () => true, advance: () => {} }
    const group = { head, isVoting: () => true, isNeeded: () => true }
    const screening = new Screening(
      { ...host, ...group, refuse: (hash, hazard) => pool.dropUnsent(hash, hazard) },
      (one) => void passed.push(one),
    )
    pool.onAdded((one) => screening.add(one))
    /** Returns what the peers have got since the last call. */
    const send = async (...transactions: readonly Transaction[]): Promise<Transaction[]> => {
      for (const one of transactions) pool.submit(one)
      for (let round = 0; round < 10; round++) {
        due.shift()?.()
        await committer.exclusively(async () => {})
      }
      return passed.splice(0)
    }
    const execute = (...all: readonly Transaction[]) => executor.execute(chain.proposal(...all))
    const [setting, call] = [signed(contractAddress, SETTING), signed(contractAddress)]
    return { pool, times, committer, execute, send, setting, call }
  }

  it.each([
    ['fatal', 'with', FATAL_AFTER_SETTING],
    ['fatal', 'after', FATAL_AFTER_SETTING],
    ['safe', 'with', FATAL_BEFORE_SETTING],
    ['safe', 'after', FATAL_BEFORE_SETTING],
  ])(
    'waits for the block of a transaction that makes a call %s, which is sent %s it',
    async (kind, when, code) => {
      const { pool, committer, execute, send, setting, call } = await screened(code)
      const ofOther = signed(NO_CONTRACT, DATA, 2)
      const early = when === 'after' ? await send(setting) : []
      expect(new Set([...early, ...(await send(setting, call, ofOther))])).toEqual(
        new Set([setting, ofOther]),
      )
      expect(pool.has(call.hashText)).toBe(true)
      await committer.commit(execute(setting), [])
      expect([await send(), pool.workRefusalOf(call.hashText)?.hazard]).toEqual(
        kind === 'safe' ? [[call], undefined] : [[], 'endsCppNodes'],
      )
    },
  )

  it('passes on the stream of a busy sender in its order, without waiting for a block', async () => {
    const { send, setting } = await screened(FATAL_AFTER_SETTING)
    const all = Array.from({ length: 600 }, () => signed(setting.to, SETTING))
    expect([...(await send(...all.slice(0, 50))), ...(await send(...all.slice(50)))]).toEqual(all)
  })

  it('does not refuse a call that the own proposal has after a transaction that makes it safe', async () => {
    const { pool, committer, execute, send, setting, call } = await screened(FATAL_BEFORE_SETTING)
    const outcomes: string[] = []
    pool.submit(call, ({ type }) => void outcomes.push(type))
    const proposed = execute(setting, ...pool.fetch(9, new Set()))
    expect(await send()).toEqual([])
    await committer.commit(proposed, [])
    expect(outcomes).toEqual(['mined'])
  })

  it('leaves the times of a block as they are', async () => {
    const { times, committer, execute, send, setting } = await screened(FATAL_AFTER_SETTING)
    const executed = execute(setting)
    await send(signed(NO_CONTRACT))
    await committer.commit(executed, [])
    expect(times.of(setting.hashText)).toMatchObject({ executionStartMs: 1, executionEndMs: 2 })
  })
})

describe('three sealers and an absent C++ sealer', { tags: 'system' }, () => {
  let cluster: Cluster
  const groupOf = (position: number) => cluster.nodes[position]!.running.service.group(1)!
  const submit = (one: Transaction): Promise<SubmissionOutcome> =>
    new Promise((resolve) => void groupOf(0).pool.submit(one, resolve))
  const deploy = async (code: string): Promise<string | undefined> => {
    const outcome = await submit(signed(undefined, deployer(code)))
    return outcome.type === 'mined' ? outcome.receipt.contractAddress : undefined
  }

  beforeAll(async () => {
    cluster = new Cluster({
      size: 4,
      groups: { 1: [0, 1, 2, 3] },
      alterSettings: (text) => text.replace('cpp_members=false', 'cpp_members=true'),
    })
    await Promise.all(cluster.nodes.slice(0, 3).map((node) => node.start()))
  })
  afterAll(() => cluster.stop())

  it.each(REFUSED)('pass on all payments of a busy client, but not its %s', async (word, code) => {
    const sender = word.length
    const refused = signed(await deploy(code), DATA, sender)
    const payments = Array.from({ length: 300 }, () => signed(NO_CONTRACT, DATA, sender))
    const seen: string[] = []
    for (const position of [1, 2])
      groupOf(position).pool.onAdded(({ hashText }) => void seen.push(hashText))
    const outcomes = await Promise.all(payments.toSpliced(150, 0, refused).map(submit))
    expect(outcomes.filter(({ type }) => type !== 'mined')).toMatchObject([droppedFor(word)])
    expect(seen).not.toContain(refused.hashText)
  })

  it('give the reason to a client that waits until its call is held', async () => {
    const { raw } = signed(await deploy(FATAL))
    const pool = groupOf(0).pool
    // An observer refuses like this. A cancellation would need a block within the time limit of the method.
    const stop = pool.onAdded(({ hashText }) =>
      queueMicrotask(() => pool.dropUnsent(hashText, 'endsCppNodes')),
    )
    const answer = await cluster.nodes[0]!.ask('sendRawTransactionAndHold', 1, to0x(raw))
    stop()
    expect(answer).toMatchObject({ error: { message: expect.stringContaining('EndsCpp') } })
  })

  it('use the nonce of a call that has come from the C++ pool, and only then say why', async () => {
    const refused = signed(await deploy(FATAL))
    const { pool, chain } = groupOf(0)
    const ask = () => cluster.nodes[0]!.ask('getTransactionReceipt', 1, to0x(refused.hash))
    await cluster.nodes[2]!.stop()
    pool.import(refused, cluster.nodes[3]!.nodeId)
    pool.dropForWork(refused.hashText, 'endsCppNodes')
    expect(await ask()).toMatchObject({ result: null })
    await cluster.nodes[2]!.start()
    await until('the call has left the pool', () => !pool.has(refused.hashText))
    expect(await ask()).toMatchObject({ error: { message: expect.stringContaining('EndsCpp') } })
    expect(chain.block(chain.height())?.transactions.map((one) => one.nonce)).toEqual([
      refused.nonce,
    ])
  })
})
