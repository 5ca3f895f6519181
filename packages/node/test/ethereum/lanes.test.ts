/** The group compares each block, its notes and its work with serial execution. */
import { partyOf } from '@bcos-ts/fixtures/node/closed-chain'
import { callData } from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  COINBASE,
  ETHER,
  type Fields,
  Group,
  MEMBER,
} from '@bcos-ts/fixtures/node/ethereum/group'
import type { Address } from '@bcos-ts/protocol'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'

/** Under any selector: moves an amount, logs the new balance of the receiver, and then reverts if the amount is 3. */
const TOKEN =
  '602435 3354 03 3355  602435 60043554 01 80 60043555  600052 60206000a0  602435 6003 14 6027 57 00 5b 600080fd'
const READS_TIPS = '41 31 600052 60206000f3'
const HOLDERS = Array.from({ length: 8 }, (_, i) => partyOf(20 + i))
const payee = (n: number): Address => HOLDERS[n]?.address ?? `${n}`.padStart(40, 'e')

async function openMarket() {
  const group = await Group.open()
  await group.found()
  const [token, reader] = [await group.deploy(TOKEN), await group.deploy(READS_TIPS)]
  await group.mine(
    ...HOLDERS.map(({ address }) => group.older(ALICE, { to: address, value: ETHER / 10n })),
    group.older(MEMBER, { to: BALANCES_ADDRESS, data: callData('setGasPrice(uint256)', 100n) }),
  )
  const pay = (to: number, amount = 1, name = 'transfer'): Fields => ({
    to: token,
    data: callData(`${name}(address,uint256)`, `0x${payee(to)}`, BigInt(amount)),
  })
  /** Every third one is a transaction of 2.x. The others pay a tip. */
  const mine = (calls: readonly (readonly [from: number, fields: Fields])[]) => {
    const nonces = HOLDERS.map(({ address }) => group.nonceOf(address))
    return group.mine(
      ...calls.map(([from, fields], index) =>
        index % 3 === 2
          ? group.older(HOLDERS[from]!, fields)
          : group.eth(HOLDERS[from]!, { ...fields, nonce: nonces[from]!++, fee: 200n, tip: 7n }),
      ),
    )
  }
  return { group, reader, pay, mine }
}

it('runs token transfers with tips in lanes, unless they all pay one account or the tips are read', async () => {
  const { group, reader, pay, mine } = await openMarket()
  const transfers = HOLDERS.map((_, i) => [i, pay(10 + (i % 4), i)] as const)
  // The first tip creates the account of the sealer.
  await mine(transfers)
  const receipts = await mine(transfers)
  expect(receipts.map(({ status }) => status)).toEqual([0, 0, 0, 22, 0, 0, 0, 0])
  expect(group.fromLanes).toBe(8)
  await mine([...transfers, [0, { to: COINBASE, value: 1n }], ...transfers])
  expect(group.fromLanes).toBe(16)
  await mine([...transfers, [0, { to: reader }]])
  expect(group.fromLanes).toBe(0)
  const jobs = group.laneJobs()
  await mine(HOLDERS.map((_, i) => [i, pay(10)]))
  expect(group.laneJobs()).toBe(jobs)
})

it('gives the serial result for random payments, with undeclared conflicts, new rows and reverts', async () => {
  const { group, reader, pay, mine } = await openMarket()
  const fields = fc.tuple(fc.nat(19), fc.nat(24), fc.nat(5)).map(([kind, to, amount]): Fields => {
    if (kind < 2) return { to: kind === 0 ? reader : COINBASE, value: BigInt(amount) }
    if (kind < 5) return { to: payee(to), value: BigInt(amount) }
    return pay(to, amount, kind < 9 ? 'unknown' : 'transfer')
  })
  const block = fc.array(fc.tuple(fc.nat(7), fields), { minLength: 4, maxLength: 10 })
  const counts: number[] = []
  for (const calls of await fc.sample(fc.noBias(block), {
    seed: 1,
    numRuns: Number(process.env['RUNS'] ?? 20),
  })) {
    await mine(calls)
    counts.push(group.fromLanes)
  }
  expect(counts).toContain(0)
  expect(counts.filter((count) => count > 0).length).toBeGreaterThan(5)
})
