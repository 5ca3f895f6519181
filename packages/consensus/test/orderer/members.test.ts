import { utf8 } from '@bcos-ts/common'
import {
  Group,
  type Init,
  keyOf,
  memberOf,
  messageLike,
  typeOf,
} from '@bcos-ts/fixtures/consensus/orderer/group'
import { decodeList, encodeBytes, encodeList } from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'
import { createOrderer, type Replica } from '../../src/index.ts'
import { OrdererMessage } from '../../src/ordering/messages.ts'

const DONE = { isDone: true, missingVotes: 0 }
const missing = (missingVotes: number) => ({ isDone: false, missingVotes })

/** The voters vote one after the other, until the change is made. */
async function decide(
  group: Group,
  change: 'addMember' | 'removeMember',
  member: number,
  voters: readonly number[],
): Promise<void> {
  const results: unknown[] = []
  for (const voter of group.options.protocol === 'raft' ? voters.slice(0, 1) : voters) {
    results.push(await group.vote(voter, change, member))
  }
  expect(results.at(-1)).toEqual(DONE)
}

describe.each(['pbft', 'raft'] as const)('the members with %s', (protocol) => {
  it('can all be replaced, and a newcomer that knows only the founders still joins', async () => {
    const group = new Group({ protocol, founders: 3, size: 7 })
    let members = [0, 1, 2]
    for (const [old, added] of [
      [0, 3],
      [1, 4],
      [2, 5],
    ] as const) {
      await decide(group, 'addMember', added, members)
      group.cluster.start(added)
      await group.order(added, 3)
      members = [...members.filter((one) => one !== old), added]
      await decide(group, 'removeMember', old, members)
      await group.order(added, 3)
      group.cluster.crash(old)
    }
    await decide(group, 'addMember', 6, members)
    await group.order(3, 5)
    await group.pass(1000)
    group.cluster.start(6)
    await group.order(6, 1)
    expect(group.membersAt(6)).toEqual([3, 4, 5, 6])
    expect(group.machine(6).loaded).toBe(1)
    // The newcomer's vote counts: without it, two members would be no quorum.
    group.cluster.crash(3)
    group.cluster.crash(6)
    group.cluster.start(6)
    await group.order(4, 1)
    expect([group.violations, group.failures]).toEqual([[], []])
  })

  it('grow from one, also without snapshots, and keep the last', async () => {
    const change = () => ({ snapshots: undefined as never })
    const group = new Group({ protocol, founders: 1, size: 2, change })
    await group.order(0, 3)
    group.cluster.start(1)
    await decide(group, 'addMember', 1, [0])
    await group.order(1, 1)
    await decide(group, 'removeMember', 0, [1, 0].slice(protocol === 'raft' ? 1 : 0))
    await group.order(1, 1)
    expect(await group.vote(1, 'removeMember', 1)).toMatchObject({
      code: 'CONSENSUS_VALUE_REFUSED',
    })
    expect([group.counts(), group.violations, group.failures]).toEqual([[4, 5], [], []])
  })

  it('do not change so that too few run for a quorum, unless the voter forces it', async () => {
    const refusal = {
      code: 'CONSENSUS_VALUE_REFUSED',
      message: expect.stringContaining('needs 2 running members, and would have 1'),
    }
    const alone = new Group({
      protocol,
      founders: 1,
      size: 3,
      change: (_, machine) => (machine === 2 ? { name: 'other' } : {}),
    })
    alone.cluster.start(2)
    // A key that does not run, or runs another log, stays without a vote.
    expect(await alone.vote(0, 'addMember', 1)).toEqual(DONE)
    expect(await alone.vote(0, 'addMember', 2)).toEqual(DONE)
    await alone.order(0, 1)
    expect(alone.rolesAt(0)).toEqual({ 0: 'voter', 1: 'joining', 2: 'joining' })
    alone.cluster.start(1)
    await alone.order(1, 1)
    expect(alone.rolesAt(0)).toEqual({ 0: 'voter', 1: 'voter', 2: 'joining' })

    const three = new Group({ protocol, founders: 3 })
    three.cluster.crash(2)
    expect(await three.vote(0, 'removeMember', 1)).toMatchObject(refusal)
    if (protocol === 'pbft') return
    const forced = three.machine(0).orderer.removeMember(keyOf(1), { force: true })
    expect([await three.outcome(forced), three.membersAt(0)]).toEqual([DONE, [0, 2]])
  })

  it('tell a removed member of its removal and of nothing later, until it is added again', async () => {
    const group = new Group({ protocol })
    await group.order(3, 1)
    group.cluster.crash(3)
    await decide(group, 'removeMember', 3, [0, 1, 2])
    await group.order(0, 6)
    group.cluster.start(3)
    const { orderer } = group.machine(3)
    expect(await group.outcome(orderer.order(utf8('removed')))).toMatchObject({
      code: 'CONSENSUS_OUTCOME_UNKNOWN',
      details: { reason: 'removal' },
    })
    await group.pass(5000)
    expect(orderer.status()).toMatchObject({ isMember: false, position: 1 })
    expect(orderer.submit(utf8('removed'))).toBe(false)
    await decide(group, 'addMember', 3, [0, 1, 2])
    await group.pass(5000)
    await group.order(3, 1)
    expect(group.log).not.toContain('removed')
    expect([group.machine(3).count, group.violations, group.failures]).toEqual([8, [], []])
  })

  it('give a stranger nothing, and take no change from it', async () => {
    const forger = new Group({ protocol, founders: 1, change: () => ({ members: [keyOf(0)] }) })
    await forger.outcome(forger.machine(0).orderer.addMember(keyOf(4), { force: true }))
    const group = new Group({ protocol, size: 5 })
    const types = new Set<number>()
    group.cluster.network.watch(({ to, message }) => to === 4 && types.add(typeOf(message)))
    group.cluster.start(4)
    const sent: Uint8Array[] = []
    group.cluster.network.watch(({ message }) => sent.push(message))
    await group.order(0, 6)
    const forged = messageLike(sent[0]!, OrdererMessage.change, forger.disks[0]!.get('members/1')!)
    group.machine(1).orderer.receive(forged, keyOf(4))
    await group.pass(3000)
    expect([[...types], group.keysOn(1, 'members/')]).toEqual([[], []])
  })
})

describe('the members with pbft', () => {
  it('change only by the votes of a quorum, however often one member votes', async () => {
    const group = new Group({ size: 5 })
    group.cluster.start(4)
    for (let i = 0; i < 3; i++) expect(await group.vote(0, 'addMember', 4)).toEqual(missing(2))
    expect(await group.vote(0, 'removeMember', 1)).toEqual(missing(2))
    expect(await group.vote(1, 'addMember', 4)).toEqual(missing(1))
    expect(group.membersAt(1)).toEqual([0, 1, 2, 3])
    expect(await group.vote(2, 'addMember', 4)).toEqual(DONE)
    expect(await group.vote(3, 'addMember', 4)).toEqual(DONE)
    // The open vote of member 0 has survived that change, and a quorum now has four members.
    expect(await group.vote(2, 'removeMember', 1)).toEqual(missing(2))
  })

  it('count no vote that was withdrawn or used, even if a member sends it again', async () => {
    const bundles: { to: number; from: number; message: Uint8Array }[] = []
    const group = new Group()
    group.cluster.network.watch((sent) => {
      if (typeOf(sent.message) === OrdererMessage.value) bundles.push(sent)
    })
    await decide(group, 'addMember', 4, [0, 1, 2])
    await decide(group, 'removeMember', 4, [0, 1, 2, 3])
    await group.vote(0, 'removeMember', 3)
    await group.vote(1, 'removeMember', 3)
    await group.vote(0, 'addMember', 3)
    for (const { to, from, message } of bundles) {
      if (to < 4) group.machine(to).orderer.receive(message, keyOf(from))
    }
    await group.pass(5000)
    expect(await group.vote(2, 'removeMember', 3)).toEqual(missing(1))
    expect(group.membersAt(0)).toEqual([0, 1, 2, 3])
  })

  it('count no vote that a member makes in the name of others', async () => {
    // The cheater has copies of all members, which accept any signature and all sign with its key.
    const forgery = new Group({
      change: () => ({ sign: () => Uint8Array.of(1), verify: () => true }),
    })
    const forged: Uint8Array[] = []
    forgery.cluster.network.watch(({ to, message }) => {
      if (to === 3 && typeOf(message) === OrdererMessage.value) forged.push(message)
    })
    await decide(forgery, 'addMember', 4, [0, 1, 2])
    const group = new Group({
      change: (_, machine) => (machine === 3 ? { verify: () => true } : {}),
    })
    await group.pass(100)
    for (const [from, message] of forged.entries()) {
      for (const { orderer } of group.cluster.nodes()) orderer.receive(message, keyOf(from))
    }
    await group.pass(10_000)
    expect(group.keysOn(0, 'batch/')).toEqual([])
    await group.order(0, 1)
    expect(group.membersAt(0)).toEqual([0, 1, 2, 3])
  })

  it('take no change whose proof is that of another batch', async () => {
    const other = new Group()
    await decide(other, 'addMember', 4, [0, 1, 2])
    const record = decodeList(other.disks[2]!.get('members/1')!)
    const change = record.list(0)
    const keys = encodeList([encodeBytes(keyOf(5))])
    const forged = encodeList([encodeList([change.raw(0), change.raw(1), keys]), record.raw(1)])
    const sent: Uint8Array[] = []
    const group = new Group({ change: () => ({ send: (_, message) => void sent.push(message) }) })
    const changesAfter = async (bytes: Uint8Array): Promise<number> => {
      await group.pass(100)
      const message = messageLike(sent[0]!, OrdererMessage.change, bytes)
      group.machine(0).orderer.receive(message, keyOf(5))
      await group.pass(100)
      return group.keysOn(0, 'members/').length
    }
    expect(await changesAfter(forged)).toBe(0)
    expect(await changesAfter(other.disks[2]!.get('members/1')!)).toBe(1)
  })

  it('have the next positions for a program that names members by position', async () => {
    const inits: Init[] = []
    const group = new Group({ founders: 1, change: (init) => (inits.push(init), {}) })
    group.cluster.crash(0)
    const init = { ...inits[0]!, store: 'memory' as const }
    const timers = { after: (ms: number, run: () => void) => group.cluster.world.after(ms, run) }
    const joiners = new Group({ founders: 1, size: 3, change: (one) => (inits.push(one), {}) })
    joiners.cluster.start(2)
    const founder: Replica = createOrderer({
      ...init,
      timers,
      self: 0,
      send: (to: number, message) =>
        timers.after(1, () => to === 1 && joiner.receive(message, keyOf(0))),
    })
    const joinerInit = inits.find(({ self }) => memberOf(self) === 2)!
    const joiner = createOrderer({
      ...joinerInit,
      store: 'memory',
      timers,
      clock: init.clock!,
      send: (___, message) => timers.after(1, () => founder.receive(message, 1)),
    })
    await group.outcome(Promise.all([founder.start(), joiner.start()]))
    expect(await group.outcome(founder.addMember(keyOf(2)))).toEqual(DONE)
    expect(await group.outcome(joiner.order(utf8('a')))).toBe(0)
  })
})
