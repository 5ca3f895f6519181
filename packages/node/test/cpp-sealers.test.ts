/** Refusals in a group with C++ sealers, whose pools learn of none. */
import { EMPTY_BYTES, to0x, toHex } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { createTxPool } from '@bcos-ts/ledger'
import { signTransaction, type Transaction } from '@bcos-ts/protocol'
import { completePool } from '@bcos-ts/protocol/internal/parts'
import type { CppSealers, SubmissionOutcome } from '@bcos-ts/protocol/ports'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { executeWithinLimit } from '../../consensus/src/sealer/work-limit.ts'
import { Cluster } from './cluster.ts'
import { deployer, memoryChain, suite } from './memory-chain.ts'

/** Reads 50,000 slots. */
const HEAVY = '6200c350 5b 80 54 50 6001 90 03 80 6004 57'
/** Calls a native contract without data. */
const FATAL = '6000 6000 6000 6000 6000 611004 5a f1'
const REFUSED = [
  ['TransactionTooMuchWork', HEAVY],
  ['TransactionEndsCppNodes', FATAL],
] as const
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
    const pool = completePool(createTxPool({ chainId: 1, groupId: 1, shares: {} }, parts))
    const outcomes: SubmissionOutcome[] = []
    if (isInPool) pool.submit(refused, (outcome) => void outcomes.push(outcome))
    pool.checkProposal([refused])
    executeWithinLimit(chain.proposal(refused), { executor: chain.executor, pool }, {})
    const commit = async (transactions: readonly Transaction[]): Promise<void> => {
      expect(pool.checkProposal(transactions)).toBeUndefined()
      const { block, hash } = await chain.mine(...transactions)
      pool.removeMined(block, hash)
    }
    return { pool, refused, outcomes, commit, next: (limit = 9) => pool.fetch(limit, new Set()) }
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

  it('answers at once and cancels nothing without C++ sealers', async () => {
    const { outcomes, next } = await refusing(FATAL, () => 'none')
    expect([outcomes, next()]).toMatchObject([[droppedFor('EndsCppNodes')], []])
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

  it('use the nonce of a call that has come from the C++ pool, and only then say why', async () => {
    const refused = signed(await deploy(FATAL))
    const { pool, chain } = groupOf(0)
    const ask = () => cluster.nodes[0]!.ask('getTransactionReceipt', 1, to0x(refused.hash))
    await cluster.nodes[2]!.stop()
    pool.import(refused, cluster.nodes[3]!.nodeId)
    pool.dropForWork?.(refused.hashText, 'endsCppNodes')
    expect(await ask()).toMatchObject({ result: null })
    await cluster.nodes[2]!.start()
    await until('the call has left the pool', () => !pool.has(refused.hashText))
    expect(await ask()).toMatchObject({ error: { message: expect.stringContaining('EndsCpp') } })
    expect(chain.block(chain.height())?.transactions.map((one) => one.nonce)).toEqual([
      refused.nonce,
    ])
  })
})
