/** What a sealer checks before its vote, and when it must vote all the same. */
import type { CompleteProposal } from '@bcos-ts/consensus/internal'
import type { BlockHeader } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'
import { Puppets } from './puppets.ts'

const NOW = 1_700_000_000_000n
const GENESIS = 1_600_000_000_000n
const HOUR = 3_600_000

/** Sealer 3 is tested. Sealer `view` leads that view of block 1. */
async function group(): Promise<Puppets> {
  const puppets = new Puppets({ self: 3 })
  await puppets.start()
  return puppets
}

async function offer(puppets: Puppets, proposal: CompleteProposal, view = 0): Promise<boolean> {
  const leader = (view + proposal.header.number - 1) % 4
  if (view > 0) for (const index of puppets.others()) puppets.viewChange(index, view)
  await puppets.pass(50)
  puppets.sent.length = 0
  puppets.prepare(leader, proposal, { view })
  await puppets.pass(50)
  return puppets.votes().includes(`sign ${view}`)
}

async function vote(puppets: Puppets, kind: 'sign' | 'commit', proposal: CompleteProposal) {
  for (const index of puppets.others()) puppets.vote(kind, index, proposal)
  await puppets.pass(50)
}

describe('the header of a proposal', () => {
  it.each<[string, Partial<BlockHeader>, boolean]>([
    ['15 s ahead', { timestamp: NOW + 15_000n }, true],
    ['16 s ahead', { timestamp: NOW + 16_000n }, false],
    ['59 s behind', { timestamp: NOW - 59_000n }, true],
    ['61 s behind', { timestamp: NOW - 61_000n }, false],
    ['just after its parent', { timestamp: GENESIS + 1n }, false],
    ['with another author', { sealer: 2n }, false],
    ['at the time of its parent', { timestamp: GENESIS }, false],
    ['with a gas limit', { gasLimit: 1n }, false],
    ['with used gas', { gasUsed: 1n }, false],
    ['with extra data', { extraData: [new Uint8Array(1)] }, false],
    ['with a bloom', { logBloom: new Uint8Array(256).fill(1) }, false],
  ])('decides about the vote: %s', async (_, change, isVotedFor) => {
    const puppets = await group()
    const proposal = puppets.proposal(0, [puppets.transaction()], change)
    expect(await offer(puppets, proposal)).toBe(isVotedFor)
    const refusal = puppets.logs.find(({ message }) => message === 'The proposed block is refused')
    expect(refusal?.fields['leader']).toBe(isVotedFor ? undefined : 0)
  })
})

it('a proposal gets no vote if the limit of transactions was lowered after it was decoded', async () => {
  let value = '2'
  const systemConfig = (key: string) =>
    key === 'tx_count_limit' ? { value, enableNumber: 0 } : undefined
  const puppets = new Puppets({
    self: 3,
    alterHost: (host) => ({ ...host, chain: { ...host.chain, systemConfig } }),
  })
  await puppets.start()
  value = '1'
  const two = [puppets.transaction(), puppets.transaction()]
  expect(await offer(puppets, puppets.proposal(0, two))).toBe(false)
  expect(await offer(puppets, puppets.proposal(1, two.slice(1)), 1)).toBe(true)
})

describe('a group makes progress', () => {
  it('when the time of its chain is ahead, in steps of one millisecond', async () => {
    const puppets = await group()
    const first = puppets.proposal(0, [puppets.transaction()])
    await offer(puppets, first)
    await vote(puppets, 'sign', first)
    await vote(puppets, 'commit', first)
    puppets.cluster.shiftClock(3, -HOUR)
    const next = (leader: number, step: bigint) =>
      puppets.proposal(leader, [puppets.transaction()], { timestamp: NOW + step })
    expect(await offer(puppets, next(1, 2n))).toBe(false)
    expect(await offer(puppets, next(2, 1n), 1)).toBe(true)
  })

  it('when the clock of a sealer is ahead: it signs an old time after two other leaders have failed', async () => {
    const puppets = await group()
    puppets.cluster.shiftClock(3, HOUR)
    const votes: boolean[] = []
    for (const view of [0, 4, 5, 6])
      votes.push(await offer(puppets, puppets.proposal(view % 4, [puppets.transaction()]), view))
    expect(votes).toEqual([false, false, false, true])
  })

  it('when a C++ leader repeats the block of another sealer, whose lock it cannot prove', async () => {
    const puppets = new Puppets({ self: 3, options: { hasCppMembers: true } })
    await puppets.start()
    expect(await offer(puppets, puppets.proposal(0, [puppets.transaction()]), 1)).toBe(true)
  })

  it('when a sealer is locked on a proposal that its clock now refuses, also after a restart', async () => {
    const puppets = await group()
    const proposal = puppets.proposal(0, [puppets.transaction()])
    await offer(puppets, proposal)
    await vote(puppets, 'sign', proposal)
    puppets.cluster.crash(3)
    puppets.cluster.shiftClock(3, -HOUR)
    await puppets.start()
    expect(await offer(puppets, proposal, 1)).toBe(true)
  })

  it('when sealers without these checks are locked: two repeat it, and one of them is honest', async () => {
    const puppets = await group()
    const proposal = puppets.proposal(0, [puppets.transaction()], { gasLimit: 1n })
    const votes: boolean[] = []
    for (const view of [0, 1, 2]) votes.push(await offer(puppets, proposal, view))
    expect(votes).toEqual([false, false, true])
  })

  it('and one leader cannot pretend such a lock by repeating', async () => {
    const puppets = await group()
    const proposal = puppets.proposal(0, [puppets.transaction()], { gasLimit: 1n })
    const votes: boolean[] = []
    for (const view of [0, 1, 4, 5]) votes.push(await offer(puppets, proposal, view))
    expect(votes).toEqual([false, false, false, false])
  })
})
