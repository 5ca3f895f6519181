/** A pool with shares on the real executor. The test is its leader, and moves its clock. */
import { createLogger } from '@bcos-ts/common'
import { executeWithinLimit } from '@bcos-ts/consensus/internal'
import { type Call, type Party, setAccount } from '@bcos-ts/fixtures/node/closed-chain'
import { at, callData } from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  BOB,
  ethereumTransaction,
  Group,
  MEMBER,
  POOR,
  SEALER,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { suite } from '@bcos-ts/fixtures/node/memory-chain'
import { createTxPool, type TxPoolInit } from '@bcos-ts/ledger/internal'
import type { Transaction } from '@bcos-ts/protocol'
import { BALANCES_ADDRESS, HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type { SubmissionOutcome, TxPool } from '@bcos-ts/protocol/internal/ports'
import { describe, expect, it } from 'vitest'

const PAYEE = 'ab'.repeat(20)
const CLOSED = { isOpen: false, sealers: [SEALER, MEMBER] }
const DROPPING = { shares: { tableMs: 15, transactionMs: 400 } }
const administer = (by: Party, call: Call) => group.send(by, call[0]!, group.base.dataOf(call))
const setting = (key: string, value: string): Call => [
  at(0x1000),
  'setValueByKey(string,string)',
  key,
  value,
]

let group: Group
let pool: TxPool
let warnings: string[]
let isBehind: boolean
let tooSlow: string[]
/** Each reading of the clock takes `stepMs`, so a long execution takes long. */
let time: { ms: number; stepMs: number }

async function open(
  chain: Parameters<typeof Group.open>[0] = {},
  init: Partial<TxPoolInit> = {},
): Promise<void> {
  group = await Group.open(chain)
  time = { ms: 0, stepMs: 0 }
  warnings = []
  isBehind = false
  tooSlow = []
  const { executor, store } = group.base.chain
  pool = createTxPool(
    { chainId: 1, groupId: 1, shares: { tableMs: 15 }, ...init },
    {
      suite,
      chain: store,
      clock: { nowMs: () => (time.ms += time.stepMs) },
      timers: { after: () => () => {} },
      logger: createLogger({
        isOn: () => true,
        write: ({ message }) => void warnings.push(message),
      }),
      standingOf: executor.standingOf?.bind(executor),
      isBehind: () => isBehind,
    },
  )
  pool.budget?.onTooSlow((hash) => void tooSlow.push(hash))
}

const next = (limit = 1000) => pool.fetch(limit, new Set())
const sendersOf = (all: readonly Transaction[]) => all.map((one) => one.sender(suite))
const addresses = (...all: readonly Party[]) => all.map(({ address }) => address)
const pay = (by: Party, to = PAYEE): string => pool.submit(group.older(by, { to })).reason
const flood = (by: Party, count: number, to = PAYEE): number =>
  Array.from({ length: count }, () => pay(by, to)).filter((one) => one === 'Success').length
/** A contract that creates so many others. */
const factory = (count: number) => group.deploy('6000 80 80 f0 50 '.repeat(count))

/** Returns the senders of the committed block. Without `isTrial`, another leader has proposed it. */
async function seal(
  transactions = next(),
  isTrial = true,
): Promise<readonly (string | undefined)[]> {
  if (transactions.length === 0) return []
  const result = executeWithinLimit(
    group.proposal(transactions),
    { ...group.base.chain, pool },
    { isTrial },
  )
  if ('reason' in result) return seal(transactions.slice(0, result.fitting ?? 0), false)
  await group.store.commit(result, [])
  pool.removeMined(result.block, result.hash)
  return sendersOf(transactions)
}

describe('a pool with shares', () => {
  it('refuses strangers of a closed group, but not heartbeats or proposals', async () => {
    await open(CLOSED)
    const strange = group.older(ALICE, { to: PAYEE })
    expect(pool.submit(strange).reason).toMatch(/^SenderNotRegistered: .* account register 0x/)
    expect(pool.import(strange, SEALER.nodeId).status).toBe(25)
    expect(pool.checkProposal([strange])).toBeUndefined()
    expect(pay({ ...SEALER, keys: SEALER.nodeKeys }, HEARTBEAT_ADDRESS)).toBe('Success')
    await administer(SEALER, setAccount(ALICE, 'write'))
    const outcomes: SubmissionOutcome[] = []
    expect(pool.submit(strange, (one) => outcomes.push(one)).status).toBe(0)
    await administer(SEALER, setAccount(ALICE, 'none'))
    expect(next()).not.toContain(strange)
    time.ms += 2000
    expect(next()).not.toContain(strange)
    expect(outcomes).toMatchObject([{ type: 'dropped', status: 25 }])
  })

  it('takes as many transactions as their sender can pay, and votes without money', async () => {
    await open()
    await group.found()
    const price = (wei: bigint) => ({
      to: BALANCES_ADDRESS,
      data: callData('setGasPrice(uint256)', wei),
    })
    await group.one(group.older(MEMBER, price(10n)))
    await group.one(group.older(ALICE, { to: POOR.address, value: 500_000n }))
    expect(flood(POOR, 3)).toBe(2)
    expect(pay(POOR)).toMatch(/^NotEnoughCash: .* have 500000 want 630000$/)
    expect(pay(MEMBER, at(0x4010))).toMatch(/^NotEnoughCash/)
    pool.submit(group.older(MEMBER, price(0n)))
    expect(await seal()).toEqual(addresses(MEMBER, POOR, POOR))
  })

  it('refuses an account without gas where accounts have gas', async () => {
    await open({ isLater: true })
    await group.found()
    await administer(MEMBER, setting('enable_charge_mgr', 'on'))
    for (const to of [PAYEE, at(0x1008)]) expect(pay(POOR, to)).toMatch(/^NotEnoughRemainGas/)
    expect(pay(MEMBER)).toBe('Success')
  })

  it('keeps room for others, and for votes even when it is full', async () => {
    await open({}, { countMax: 20 })
    await group.found()
    expect(flood(ALICE, 20)).toBe(18)
    expect(pay(ALICE)).toMatch(/^TransactionPoolIsFull: .* this sender/)
    expect([pay(BOB), pay(POOR), pay(MEMBER)]).toEqual([
      'Success',
      'Success',
      'TransactionPoolIsFull',
    ])
    const data = callData('setValueByKey(string,string)', 'tx_count_limit', '5')
    const vote = (by: Party) => pool.submit(group.older(by, { to: at(0x1000), data })).status
    expect([vote(SEALER), vote(MEMBER)]).toEqual([28, 0])
    expect(sendersOf(next(5))).toEqual(addresses(MEMBER, ALICE, BOB, POOR, ALICE))
  })

  it('limits the bytes of one share', async () => {
    await open({}, { shares: { bytesMax: 5000 } })
    const large = (by: Party) => pool.submit(group.older(by, { data: new Uint8Array(1000) })).status
    expect([ALICE, ALICE, ALICE, BOB].map(large)).toEqual([0, 0, 28, 0])
  })

  it('pauses a sender after a drop, longer each time, and leaves nothing behind the gap', async () => {
    await open()
    const eth = (nonce: bigint, value = 0n) =>
      ethereumTransaction(ALICE, { to: PAYEE, nonce, value })
    const [heavy, later] = [eth(0n), eth(1n)]
    for (const one of [heavy, later]) pool.submit(one)
    pool.dropForWork(heavy.hashText)
    expect([pool.pending(), pool.nextNonce(ALICE.address)]).toEqual([[], 0n])
    expect(pool.workRefusalOf(later.hashText)?.reason).toMatch(/another one with nonce 0/)
    expect(pay(ALICE)).toMatch(new RegExp(`^SenderPaused: .*${heavy.hashText}.* 5 s$`))
    time.ms += 5000
    expect(pool.submit(later).reason).toMatch(/^nonce too high/)
    for (const one of [eth(0n, 1n), later]) expect(pool.submit(one).reason).toBe('Success')
    expect([next().length, pool.workRefusalOf(later.hashText)]).toEqual([2, undefined])
    pool.dropForWork(later.hashText)
    expect(pay(ALICE)).toMatch(/ 10 s$/)
  })

  it('takes a reported transaction again after the pause, but not one whose work it has seen', async () => {
    await open()
    const [reported, seen] = [ALICE, BOB].map((by) => group.eth(by, { to: PAYEE }))
    for (const one of [reported!, seen!]) {
      pool.submit(one)
      pool.dropForWork(one.hashText, undefined, one === reported)
      expect(pool.import(one, SEALER.nodeId).status).toBe(27)
    }
    time.ms += 5000
    expect(pool.workRefusalOf(reported!.hashText)).toMatchObject({ status: 27, hasEnded: true })
    expect([pool.submit(reported!).status, pool.submit(seen!).status]).toEqual([0, 27])
    expect(pool.workRefusalOf(reported!.hashText)).toBeUndefined()
  })

  it('names a leader that keeps omitting an old transaction', async () => {
    await open()
    for (const isHonest of [true, false]) {
      for (let block = 0; block < 8; block++) {
        flood(ALICE, 3)
        pay(BOB)
        time.ms += 500
        await seal(
          next(3).filter((one) => isHonest || one.sender(suite) !== BOB.address),
          false,
        )
      }
      expect(warnings).toEqual(isHonest ? [] : ['A leader keeps omitting old transactions'])
    }
  })

  it('counts no omissions while it is behind, and for a while after that', async () => {
    await open()
    pay(BOB)
    const omit = async (blocks: number): Promise<void> => {
      for (let block = 0; block < blocks; block++) {
        time.ms += 3000
        await seal([group.older(ALICE, { to: PAYEE })], false)
      }
    }
    isBehind = true
    await omit(8)
    isBehind = false
    await omit(9)
    expect(warnings).toEqual([])
    await omit(8)
    expect(warnings).toEqual(['A leader keeps omitting old transactions'])
  })
})

describe('a leader with shares', () => {
  it('gives turns to members, however many accounts they have, and goes on in the next block', async () => {
    await open(CLOSED)
    for (const one of [ALICE, BOB]) await administer(SEALER, setAccount(one, 'write'))
    for (const one of [ALICE, BOB, MEMBER]) flood(one, 6)
    expect(await seal(next(4))).toEqual(addresses(ALICE, MEMBER, BOB, MEMBER))
    for (const one of [ALICE, MEMBER, BOB]) expect(await seal(next(1))).toEqual(addresses(one))
  })

  it('ends a block at its time, and gives a heavy sender a quarter of it beside others', async () => {
    await open({ isLater: true })
    flood(ALICE, 30, await factory(4))
    // 60 ms each. The trial ends the first block, and the measured time plans the second.
    expect([(await seal()).length, next().length, pool.budget?.hasFullBlock()]).toEqual([
      8,
      7,
      true,
    ])
    flood(BOB, 5)
    expect(await seal()).toEqual(addresses(ALICE, BOB, BOB, BOB, BOB, BOB, ALICE, ALICE))
  })

  it('lets a sender rest while others are active, if it drops for time', async () => {
    await open({ isLater: true }, DROPPING)
    flood(ALICE, 2, await factory(25))
    pay(BOB)
    expect(await seal()).toEqual(addresses(ALICE, BOB))
    pay(BOB)
    expect(await seal()).toEqual(addresses(BOB))
    expect(pool.budget?.heavyCount()).toBe(1)
    time.ms += 2100
    expect(await seal()).toEqual(addresses(ALICE))
  })

  it('lets a sender rest only while others wait, and not when it has waited long', async () => {
    await open({ isLater: true })
    flood(ALICE, 4, await factory(100))
    pay(BOB)
    expect([await seal(), await seal(), await seal()]).toEqual(
      [ALICE, BOB, ALICE].map((one) => addresses(one)),
    )
    time.ms += 9000
    pay(BOB)
    expect([await seal(), await seal()]).toEqual([addresses(BOB), addresses(ALICE)])
    time.ms += 7000
    pay(BOB)
    expect(await seal()).toEqual(addresses(ALICE))
  })

  it('postpones a transaction with many new contracts until the group is quiet', async () => {
    await open({ isLater: true }, DROPPING)
    pay(ALICE, await factory(30))
    pay(BOB)
    time.ms += 6000
    expect([await seal(), await seal(), await seal()]).toEqual([[], addresses(BOB), []])
    time.ms += 5000
    expect([await seal(), tooSlow]).toEqual([addresses(ALICE), []])
  })

  it('does not count a postponed transaction as due, so it is no sign of a stall', async () => {
    await open({ isLater: true }, DROPPING)
    pay(ALICE, await factory(30))
    pay(BOB)
    time.ms += 6000
    await seal()
    expect(pool.dueBytes()).toBeGreaterThan(0)
    await seal()
    expect([pool.size(), pool.dueBytes()]).toEqual([1, 0])
    time.ms += 5000
    expect(pool.dueBytes()).toBeGreaterThan(0)
  })

  it('counts the time for storing long logs, and chooses again without them', async () => {
    await open({ isLater: true }, DROPPING)
    flood(BOB, 2)
    pay(ALICE, await group.deploy('62180000 6000 a0'))
    expect([await seal(), await seal()]).toEqual([[], addresses(BOB, BOB)])
  })

  it('gives up on a slow transaction, but signs it for another leader', async () => {
    await open({}, DROPPING)
    const slow = group.eth(ALICE, { to: await group.deploy('5b 5f 56'), gas: 30_000_000n })
    pool.submit(slow)
    time.stepMs = 200
    expect([await seal(), tooSlow, pool.has(slow.hashText)]).toEqual([[], [slow.hashText], true])
    expect(await seal([slow], false)).toEqual(addresses(ALICE))
  })

  it('proposes it alone by default', async () => {
    await open({ isLater: true }, { shares: { tableMs: 100 } })
    pay(ALICE, await factory(30))
    pay(BOB)
    expect([await seal(), await seal()]).toEqual([addresses(ALICE), addresses(BOB)])
  })
})
