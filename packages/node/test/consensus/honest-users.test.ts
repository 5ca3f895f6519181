/** With default shares, a slow node commits every valid transaction. The test is its leader, and moves its clock. */
import { executeWithinLimit } from '@bcos-ts/consensus/internal'
import {
  ALICE,
  BOB,
  ethereumTransaction,
  Group,
  MEMBER,
  POOR,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { suite } from '@bcos-ts/fixtures/node/memory-chain'
import { createTxPool } from '@bcos-ts/ledger'
import type { Transaction } from '@bcos-ts/protocol'
import { Prng } from '@bcos-ts/testing/simulator'
import { expect, it } from 'vitest'

const PAYEE = 'ab'.repeat(20)
const BLOCK_MS = 400
/** Memory costs much gas and work, and takes no real time. */
const PROGRAMS = {
  contracts: '6000 80 80 f0 50 '.repeat(60),
  longLog: '62180000 6000 a0',
  slots: '610400 5b 43 81 19 55 6001 90 03 80 6003 57',
  mostGas: '6000 62bb0000 52',
  shortLoop: '620186a0 5b 6001 90 03 80 6004 57',
}

it.each([1, 2])(
  'commits random heavy transactions beside a steady sender, seed %i',
  async (seed) => {
    const prng = new Prng(seed)
    const group = await Group.open()
    const { executor, store } = group.base.chain
    let nowMs = 0
    const pool = createTxPool(
      // As on an SQL server.
      { chainId: 1, groupId: 1, shares: { tableMs: 15 } },
      {
        suite,
        chain: store,
        clock: { nowMs: () => nowMs },
        timers: { after: () => () => {} },
        standingOf: executor.standingOf?.bind(executor),
      },
    )
    // The executor reports after about a millisecond of work, for which this node needs twenty.
    const slow: Pick<typeof executor, 'execute'> = {
      execute: (block, { watch, ...options } = {}) =>
        executor.execute(block, {
          ...options,
          watch: {
            laneMs: 0,
            startPass: () => watch!.startPass(),
            begin: (...place) => watch!.begin(...place),
            note: (...usage) => ((nowMs += 20), watch!.note(...usage)),
          },
        }),
    }
    const outcomes: string[] = []
    const submit = (one: Transaction): void =>
      expect(pool.submit(one, ({ type }) => void outcomes.push(type)).reason).toBe('Success')
    const contracts: [string, ...string[]] = [PAYEE]
    for (const code of Object.values(PROGRAMS)) contracts.push(await group.deploy(code))
    for (let nonce = 0n; nonce < 12n; nonce++) {
      submit(ethereumTransaction(BOB, { to: prng.pick(contracts), nonce, gas: 300_000_000n }))
      for (const by of [ALICE, MEMBER]) submit(group.older(by, { to: prng.pick(contracts) }))
    }
    const commit = async (
      transactions: readonly Transaction[],
      isTrial: boolean,
    ): Promise<void> => {
      const parts = { executor: slow, pool }
      const result = executeWithinLimit(group.proposal(transactions), parts, { isTrial })
      if ('reason' in result) return commit(transactions.slice(0, result.fitting ?? 0), false)
      await store.commit(result, [])
      pool.removeMined(result.block, result.hash)
    }
    while (outcomes.length < 36) {
      // Another transaction waits at every block, so rests never end early.
      pool.submit(group.older(POOR, { to: PAYEE }))
      await commit(pool.fetch(1000, new Set()), true)
      nowMs += BLOCK_MS
    }
    expect(new Set(outcomes)).toEqual(new Set(['mined']))
  },
)
