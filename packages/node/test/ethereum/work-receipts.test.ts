/** With the extension `work_receipts`, a transaction above the limit of work fails, and its account goes on. */
import { fromHex } from '@bcos-ts/common'
import { Executions, type ExecutionsInit } from '@bcos-ts/consensus/internal'
import { completeProposal } from '@bcos-ts/consensus/internal/wire'
import { at, callData } from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  BOB,
  ETHER,
  ethereumTransaction,
  Group,
  MEMBER,
  textOf,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { suite } from '@bcos-ts/fixtures/node/memory-chain'
import { type Transaction, TransactionStatus } from '@bcos-ts/protocol'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { effectivePrice } from '@bcos-ts/rpc/internal'
import { describe, expect, it } from 'vitest'

const PAYEE = 'ab'.repeat(20)
const GAS = 300_000_000n
/** 84 million rounds of BLAKE2. The work is counted before they run. */
const BLAKE = { to: at(9), data: fromHex(`05000000${'00'.repeat(209)}`), gas: GAS }
/** Each program first writes slot 0, which must not last. */
const PROGRAMS = {
  'native calls': '5b 6000 6000 62100000 6000 6000 611000 5a f1 50 6005 56',
  'a long log': '62400000 6000 a0',
}

const open = (): Promise<Group> => Group.open({ extensions: ['work_receipts'] })

/** The executions of a PBFT sealer that signs nothing. */
function sealerOf({ base }: Group, dropped: string[]): Executions {
  const pool = {
    dropForWork: (hash: string) => void dropped.push(hash),
    hasCppMembers: () => false,
    disputedHazards: () => [],
  }
  const init: Omit<ExecutionsInit, 'signer'> = { suite, executor: base.chain.executor, pool }
  return new Executions(init as ExecutionsInit)
}

describe('a transaction above the limit of work', () => {
  it.each(Object.entries(PROGRAMS))('with %s fails, and uses its nonce', async (_, program) => {
    const group = await open()
    const to = await group.deploy(`6001 6000 55 ${program}`)
    const [payment, heavy] = await group.mine(
      group.eth(ALICE, { to: PAYEE, value: 1n }),
      group.eth(BOB, { to, value: 5n, gas: GAS }),
    )
    expect(payment?.status).toBe(TransactionStatus.none)
    expect(heavy).toMatchObject({ status: TransactionStatus.gasOverflow, gasUsed: GAS, logs: [] })
    expect(textOf(heavy!)).toMatch(/^TransactionTooMuchWork/)
    expect([group.balanceOf(to), group.balanceOf(BOB.address)]).toEqual([0n, ETHER])
    const next = await group.one(ethereumTransaction(BOB, { to: PAYEE, value: 2n, nonce: 1n }))
    expect([next.status, group.balanceOf(PAYEE)]).toEqual([TransactionStatus.none, 3n])
  })

  it('pays no tip, and its receipt shows the price that it has paid', async () => {
    const group = await open()
    await group.found()
    await group.send(MEMBER, BALANCES_ADDRESS, callData('setGasPrice(uint256)', 100n))
    const transaction = group.eth(BOB, { ...BLAKE, fee: 200n, tip: 50n })
    const receipt = await group.one(transaction)
    const shown = effectivePrice({ transaction, receipt }, 100n)
    expect([shown, ETHER - group.balanceOf(BOB.address)]).toEqual([100n, 100n * GAS])
  })

  it('has the same result on a node that counts no work, and in a locked proposal', async () => {
    const group = await open()
    const { executor } = group.base.chain
    const proposal = group.proposal([group.eth(BOB, BLAKE)])
    const { block, hash } = executor.execute(proposal, { isWorkLimited: true })
    expect(executor.execute(block).hash).toEqual(hash)
    expect(executor.trace(block).executed.hash).toEqual(hash)
    expect(sealerOf(group, []).take(completeProposal(proposal, suite))?.hash).toEqual(hash)
  })

  it('is not dropped by one sealer, however many proposals with it get no quorum', async () => {
    const group = await open()
    const dropped: string[] = []
    const sealer = sealerOf(group, dropped)
    const heavy = group.eth(BOB, BLAKE)
    const block = group.proposal([heavy])
    const refusals = Array.from({ length: 9 }, (_, view) => {
      const header = { ...block.header, timestamp: block.header.timestamp + BigInt(view) }
      return sealer.attempt(completeProposal({ ...block, header }, suite), {})
    })
    expect([refusals.filter((one) => one !== undefined), dropped]).toEqual([[], []])
  })

  it('ends its block', async () => {
    const group = await open()
    const payment = (): Transaction => group.older(ALICE, { to: PAYEE })
    await expect(group.mine(payment(), group.eth(BOB, BLAKE), payment())).rejects.toMatchObject({
      details: { scope: 'block', index: 2 },
    })
  })

  it('is dropped if it is one of 2.x, which leaves no gap', async () => {
    const group = await open()
    await expect(group.mine(group.older(BOB, BLAKE))).rejects.toMatchObject({
      details: { scope: 'transaction', index: 0 },
    })
  })
})
