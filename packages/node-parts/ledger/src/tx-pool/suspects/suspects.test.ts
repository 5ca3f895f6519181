/** The test is the consensus of this pool: it fetches blocks, and says which of them fail. */
import { createLogger, EMPTY_BYTES, type LogRecord } from '@bcos-ts/common/internal'
import {
  CHAIN_ID,
  GROUP_ID,
  mine,
  openTestChain,
  suite,
  testNodes,
} from '@bcos-ts/fixtures/ledger/chain-kit'
import { signTransaction, type Transaction } from '@bcos-ts/protocol'
import type { Defect } from '@bcos-ts/protocol/internal/ports'
import { describe, expect, it } from 'vitest'
import { World } from '../../../test/world.ts'
import { createTxPool } from '../tx-pool.ts'

const nodes = testNodes(2)
const CONTRACT = 'aa'.repeat(20)
let lastNonce = 0n

function call(account: number, selector = 1): Transaction {
  const place = { chainId: BigInt(CHAIN_ID), groupId: BigInt(GROUP_ID), blockLimit: 500n }
  const unused = { gasPrice: 1n, gas: 1n, value: 0n, extraData: EMPTY_BYTES }
  const fields = { nonce: (lastNonce += 1n), to: CONTRACT, data: Uint8Array.of(0, 0, 0, selector) }
  const keys = suite.keyPair(new Uint8Array(32).fill(account))
  return signTransaction({ ...place, ...unused, ...fields }, keys, suite)
}

/** `slow` has the transactions whose solo runs fail. */
async function open(slow: ReadonlySet<Transaction> = new Set()) {
  const [world, chain] = [new World(), await openTestChain(nodes)]
  const log: LogRecord[] = []
  const soloRuns: Transaction[] = []
  const pool = createTxPool(
    { chainId: CHAIN_ID, groupId: GROUP_ID, shares: {} },
    {
      suite,
      chain: chain.store,
      clock: world,
      timers: world,
      logger: createLogger({ isOn: () => true, write: (record) => void log.push(record) }),
      runSolo: async (one) => {
        soloRuns.push(one)
        const failure = { defect: 'timeout', reason: 'it does not end' } as const
        return slow.has(one) ? { failure, tookMs: 3000 } : { tookMs: 1 }
      },
    },
  )
  const suspects = pool.suspects!
  const givenUp: [string, Defect][] = []
  suspects.onGivenUp((hash, defect) => void givenUp.push([hash, defect]))
  const next = () => pool.fetch(1000, new Set())
  const add = (...all: readonly Transaction[]): void => {
    for (const one of all) expect(pool.import(one, nodes[1]!.id).status).toBe(0)
  }
  const commit = async (transactions: readonly Transaction[]): Promise<void> => {
    const { block, hash } = await mine(chain, nodes, transactions)
    pool.removeMined(block, hash)
  }
  /** Proposes blocks until none is left. One with a differing transaction fails, and the sealers drop what they give up on. */
  const settle = async (differing: readonly Transaction[]) => {
    const rounds: (readonly Transaction[] | 'failed')[] = []
    for (let block = next(); block.length > 0; block = next()) {
      const hasFailed = block.some((one) => differing.includes(one))
      rounds.push(hasFailed ? 'failed' : block)
      if (hasFailed) suspects.noteDisagreement(block, true)
      else await commit(block)
      for (const [hash, defect] of givenUp.splice(0)) pool.dropForWork(hash, defect, true)
    }
    return rounds
  }
  return { world, pool, suspects, log, soloRuns, givenUp, next, add, commit, settle }
}

const committedIn = (rounds: readonly (readonly Transaction[] | 'failed')[]) =>
  rounds.flatMap((one) => (one === 'failed' ? [] : one))

describe('a block on which sealers disagree', () => {
  it.each([0, 17, 63])(
    'is halved until only transaction %i is left, which is named',
    async (at) => {
      const { pool, suspects, log, add, settle } = await open()
      const all = Array.from({ length: 64 }, (_, index) => call(1 + (index % 4)))
      const bad = all[at]!
      add(...all)
      const rounds = await settle([bad])
      expect(rounds.filter((one) => one === 'failed')).toHaveLength(1 + Math.log2(64))
      for (let account = 0; account < 4; account++) {
        const own = all.filter((one, index) => index % 4 === account && one !== bad)
        expect(committedIn(rounds).filter((one) => own.includes(one))).toEqual(own)
      }
      expect(pool.workRefusalOf(bad.hashText)).toMatchObject({
        status: 27,
        hazard: 'differentResults',
      })
      const facts = { hash: bad.hashText, contract: CONTRACT, selector: '00000001' }
      expect(suspects.defective()).toMatchObject([{ ...facts, isDropped: true }])
      expect(log.at(-1)).toMatchObject({
        message: 'A defective transaction is dropped',
        fields: facts,
      })
    },
  )

  it('frees the calls of another function with one halving, and new transactions at once', async () => {
    const { suspects, add, next, commit } = await open()
    const payments = Array.from({ length: 30 }, (_, index) => call(1 + index))
    add(...payments, call(40, 2))
    suspects.noteDisagreement(next(), true)
    const fresh = call(50)
    add(fresh)
    expect(next()).toEqual([fresh])
    await commit([fresh])
    expect(next()).toEqual(payments)
  })

  it('is only set aside while faulty sealers could be the cause', async () => {
    const { world, suspects, givenUp, add, next } = await open()
    const [one, later] = [call(1), call(1)]
    add(one)
    suspects.noteDisagreement([one], false)
    expect([next(), givenUp]).toEqual([[], []])
    await world.pass(1000)
    expect(next()).toEqual([one])
    suspects.noteDisagreement([one], false)
    add(later)
    expect(next()).toEqual([later])
  })
})

describe('a sender that repeats a defect', () => {
  it('shares no block with others, and waits for its pause', async () => {
    const { world, add, settle } = await open()
    const bad = Array.from({ length: 8 }, () => call(1))
    add(bad[0]!)
    await settle(bad)
    const honest = [call(2), call(3)]
    add(...bad.slice(1), ...honest)
    const rounds = await settle(bad)
    expect(rounds[0]).toEqual(honest)
    expect(rounds.filter((one) => one === 'failed')).toHaveLength(4)
    await world.pass(9000)
    expect(await settle(bad)).toEqual([])
    await world.pass(1000)
    expect(await settle(bad)).toEqual(['failed'])
  })

  it('gets solo runs for its slow transactions, and its sound one is proposed', async () => {
    const slow = [call(1), call(1)]
    const [sound, other] = [call(1), call(2)]
    const { world, suspects, soloRuns, givenUp, add, next } = await open(new Set(slow))
    add(...slow, sound, other)
    const transactions = next()
    const timeLimitMs = suspects.timeLimitMs(transactions, true)
    suspects.noteFailure({ transactions, index: 0, defect: 'timeout', timeLimitMs, reason: '' })
    expect([timeLimitMs, next(), givenUp]).toEqual([1000, [other], []])
    await world.pass(10)
    expect(soloRuns).toEqual([...slow, sound])
    expect(givenUp).toEqual(slow.map(({ hashText }) => [hashText, 'timeout']))
    expect(new Set(next())).toEqual(new Set([sound, other]))
    expect(suspects.timeLimitMs([sound], true)).toBe(3000)
  })
})

describe('an honest transaction', () => {
  it('is judged alone, and not after the transactions that a leader has put before it', async () => {
    const { world, suspects, givenUp, add, next } = await open()
    const victim = call(1)
    add(victim)
    const failure = { index: 1, defect: 'exception', timeLimitMs: 3000, reason: '' } as const
    suspects.noteFailure({ ...failure, transactions: [call(2), victim] })
    await world.pass(10)
    expect([next(), givenUp, suspects.defective()]).toEqual([[victim], [], []])
  })

  it('is given up only at its second timeout, because a machine can be paused', async () => {
    const { world, suspects, givenUp, add, next } = await open()
    const one = call(1)
    add(one)
    const failure = {
      transactions: [one],
      index: 0,
      defect: 'timeout',
      timeLimitMs: 3000,
      reason: '',
    } as const
    suspects.noteFailure(failure)
    await world.pass(10)
    expect([next(), givenUp]).toEqual([[one], []])
    suspects.noteFailure(failure)
    expect(givenUp).toEqual([[one.hashText, 'timeout']])
  })

  it('is held up by false reports only once, and one at a time', async () => {
    const { world, suspects, soloRuns, add, next } = await open()
    const all = [call(1), call(2), call(3)]
    add(...all)
    for (const { hashText } of all) suspects.noteReport(hashText, 'timeout', nodes[1]!.id)
    expect(next()).toEqual(all.slice(1))
    await world.pass(10)
    suspects.noteReport(all[0]!.hashText, 'timeout', nodes[1]!.id)
    expect([next(), soloRuns]).toEqual([all, [all[0]]])
  })
})
