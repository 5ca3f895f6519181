import { createMetrics, fromUtf8, utf8 } from '@bcos-ts/common/internal'
import {
  type GroupOptions,
  type Init,
  keyOf,
  memberOf,
  type Options,
} from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'
import type { ListedMember } from '../../src/index.ts'
import { Ledgers } from './ledger.ts'

const DONE = { isDone: true, missingVotes: 0 }
const ALL = [0, 1, 2, 3]
const code = (name: string) => ({ code: `CONSENSUS_${name}` })
const leaderAt = (ledgers: Ledgers, machine: number): number =>
  memberOf(ledgers.at(machine).status().leader!)

/** The simulated time until the first result of a call. */
async function timeOf(ledgers: Ledgers, work: () => Promise<unknown>): Promise<number> {
  const { world } = ledgers.group.cluster
  const startMs = world.nowMs()
  await work()
  return world.nowMs() - startMs
}

describe.each(['pbft', 'raft'] as const)('with %s', (protocol) => {
  const start = (options: GroupOptions = {}): Ledgers => new Ledgers({ protocol, ...options })
  const decide = (
    { group }: Ledgers,
    change: 'addMember' | 'addLearner' | 'removeMember',
    member: number,
  ) => {
    const voters = group.cluster
      .up()
      .filter((machine) => group.rolesAt(machine)[machine] === 'voter')
    const votes = voters.map((voter) => group.machine(voter).orderer[change](keyOf(member)))
    return group.outcome(Promise.all(votes), 40_000)
  }

  it('a read writes nothing, and fails without a quorum', async () => {
    const ledgers = start()
    const { group } = ledgers
    await ledgers.call(0, 'a')
    await group.pass(1000)
    for (const machine of [...ALL, ...ALL]) expect(await ledgers.read(machine)).toEqual(['a'])
    await group.pass(5000)
    expect(ALL.map((machine) => group.keysOn(machine, 'batch/'))).toEqual(
      ALL.map(() => ['batch/1']),
    )
    const mistake = new Error('of the query')
    expect(await group.outcome(ledgers.at(0).read(() => Promise.reject(mistake)))).toBe(mistake)
    for (const machine of [1, 2]) group.cluster.crash(machine)
    expect(await ledgers.read(0)).toMatchObject({
      ...code('READ_FAILED'),
      message: expect.stringContaining('2 of 4 members are connected'),
    })
    expect(group.failures).toEqual([])
  })

  it('a learner reads, drops its log, cannot write, and can get and lose a vote', async () => {
    const ledgers = start({ size: 5 })
    const { group } = ledgers
    await decide(ledgers, 'addLearner', 4)
    group.cluster.start(4)
    for (let i = 0; i < 12; i++) await ledgers.call(0, `${i}`)
    expect(await ledgers.read(4)).toHaveLength(12)
    expect(await ledgers.call(4, 'no')).toMatchObject(code('VALUE_REFUSED'))
    await group.pass(2000)
    expect(group.keysOn(4, 'batch/').length).toBeLessThan(6)
    // The learner is no part of the quorum.
    for (const machine of [3, 4]) group.cluster.crash(machine)
    expect(await ledgers.call(0, 'without')).toBe(13)
    for (const machine of [3, 4]) group.cluster.start(machine)
    await decide(ledgers, 'addMember', 4)
    expect(await ledgers.call(4, 'as a voter')).toBe(14)
    await decide(ledgers, 'addLearner', 0)
    expect(await ledgers.call(4, 'after')).toBe(15)
    expect([await ledgers.read(0), group.rolesAt(0)[0]]).toEqual([ledgers.lists[4], 'learner'])
    group.cluster.crash(0)
    group.cluster.start(0)
    expect([await ledgers.read(0), group.failures]).toEqual([ledgers.lists[4], []])
  })

  it('a newcomer gets no vote while it loads its snapshot', async () => {
    let endLoad: (() => void) | undefined
    const change = ({ snapshots }: Init, machine: number): Partial<Options> => {
      const load = async (bytes: Uint8Array): Promise<void> => {
        await new Promise<void>((resolve) => void (endLoad = resolve))
        return snapshots!.load(bytes)
      }
      return machine === 4 ? { snapshots: { ...snapshots!, load } } : {}
    }
    const ledgers = start({ size: 5, change })
    const { group } = ledgers
    for (let i = 0; i < 6; i++) await ledgers.call(0, `${i}`)
    group.cluster.crash(3)
    group.cluster.start(4)
    await group.pass(3000)
    expect(await decide(ledgers, 'addMember', 4)).toContainEqual(DONE)
    expect([await ledgers.call(0, 'meanwhile'), group.rolesAt(0)[4]]).toEqual([7, 'joining'])
    endLoad!()
    expect([await ledgers.call(4, 'own'), group.rolesAt(4)[4]]).toEqual([8, 'voter'])
  })

  it('of two removals at once, only one is made if both would cost the quorum', async () => {
    // Five voters with one down can lose one, and Raft can do that with two down.
    const founders = protocol === 'pbft' ? 5 : 6
    const ledgers = start({ founders })
    const { group } = ledgers
    await ledgers.call(0, 'a')
    for (let machine = 4; machine < founders; machine++) group.cluster.crash(machine)
    await group.pass(5000)
    const removals = [2, 3].flatMap((member) =>
      ALL.map((voter) =>
        ledgers
          .at(voter)
          .removeMember(keyOf(member))
          .catch(() => {}),
      ),
    )
    await group.outcome(Promise.all(removals), 40_000)
    const roles = group.rolesAt(0)
    expect([roles[2], roles[3]].filter(Boolean)).toEqual(['leaving'])
    group.cluster.crash(roles[2] === undefined ? 2 : 3)
    expect(await ledgers.call(0, 'b')).toBe(2)
  })

  it.each(ALL)(
    'member %i can stop when its own removal is done, with another one down',
    async (leaver) => {
      const founders = protocol === 'pbft' ? 5 : 4
      const ledgers = start({ founders })
      const { group } = ledgers
      const down = leaver === founders - 1 ? 0 : founders - 1
      group.cluster.crash(down)
      const others = group.cluster.up().filter((machine) => machine !== leaver)
      await ledgers.call(leaver, 'a')
      if (protocol === 'pbft')
        for (const voter of others) await group.vote(voter, 'removeMember', leaver)
      const left = ledgers.at(leaver).removeMember(keyOf(leaver))
      expect(await group.outcome(left.finally(() => group.cluster.crash(leaver)))).toEqual(DONE)
      expect(await ledgers.call(others[0]!, 'b')).toBe(2)
    },
  )

  it('a leader that stops is replaced sooner than one that crashes', async () => {
    const pauseAfter = async (isClean: boolean): Promise<number> => {
      const ledgers = start()
      await ledgers.call(0, 'a')
      await ledgers.group.pass(300)
      const leader = leaderAt(ledgers, 0)
      if (isClean) void ledgers.at(leader).stop()
      else ledgers.group.cluster.crash(leader)
      return timeOf(ledgers, () => ledgers.call((leader + 2) % 4, 'b'))
    }
    expect(await pauseAfter(true)).toBeLessThan(500)
    expect(await pauseAfter(false)).toBeGreaterThan(700)
  })

  it('silenceMs decides how soon a failed member is noticed', async () => {
    const noticedAfter = async (silenceMs: number): Promise<number> => {
      const ledgers = start({ change: () => ({ timeouts: { silenceMs } }) })
      expect(await ledgers.call(0, 'a')).toBe(1)
      ledgers.group.cluster.crash(3)
      const ms = await timeOf(ledgers, async () => {
        while (ledgers.at(0).status().spareVoters > 0) await ledgers.group.pass(20)
      })
      expect(await ledgers.call(0, 'b')).toBe(2)
      return ms / silenceMs
    }
    for (const silenceMs of [400, 8000]) expect(await noticedAfter(silenceMs)).toBeCloseTo(1, 0)
  })

  it('status, metrics and onMembers show the group', async () => {
    const metrics = createMetrics()
    const events: string[] = []
    const onMembers = (members: readonly ListedMember[]): void =>
      void events.push(
        members
          .map(({ publicKey, role }) => `${memberOf(publicKey)} ${role}`)
          .slice(3)
          .join(),
      )
    const slow = async (): Promise<void> => new Promise(() => {})
    const change = (_: Init, machine: number): Partial<Options> =>
      [{ metrics, onMembers }, { deliver: slow }][machine] ?? {}
    const ledgers = start({ size: 5, change, every: 100 })
    const { group } = ledgers
    for (const value of ['a', 'b']) await ledgers.call(0, value)
    await group.pass(1000)
    const status = ledgers.at(0).status()
    expect(status.members.map(({ lag }) => lag)).toEqual([0, 2, 0, 0])
    expect([status.lag, ledgers.at(1).status().lag, status.spareVoters]).toEqual([0, 2, 1])
    expect(metrics.snapshot()).toMatchObject({
      orderer_position: 2,
      orderer_spare_voters: 1,
      orderer_open_votes: 0,
    })
    expect(ALL).toContain(metrics.snapshot()['orderer_leader'])
    await group.vote(0, 'addLearner', 4)
    const open = { publicKey: keyOf(4), role: 'learner', voters: [keyOf(0)], missingVotes: 2 }
    expect(ledgers.at(0).status().openVotes).toEqual(protocol === 'pbft' ? [open] : [])
    for (const voter of [2, 3]) await group.vote(voter, 'addLearner', 4)
    for (const voter of [0, 2, 3]) await group.vote(voter, 'removeMember', 4)
    await group.pass(1000)
    expect(events).toEqual(['3 voter', '3 voter,4 learner', '3 voter'])
  })

  it('the format of snapshots changes when all voters have it, and no earlier program returns', async () => {
    const programs: (readonly number[] | undefined)[] = []
    const change = ({ snapshots }: Init, machine: number): Partial<Options> => {
      const formats = programs[machine]
      if (formats === undefined) return {}
      const save = async (format: number) =>
        utf8('!'.repeat(format - 1) + fromUtf8(await snapshots!.save()))
      const load: NonNullable<Options['snapshots']>['load'] = (bytes, about) =>
        snapshots!.load(bytes.subarray(about.format - 1))
      return { snapshots: { every: 2, formats, save, load } }
    }
    const ledgers = start({ change, every: 2 })
    const { group } = ledgers
    const restart = async (machine: number, formats?: readonly number[]): Promise<void> => {
      programs[machine] = formats
      group.cluster.crash(machine)
      group.cluster.start(machine)
      for (const value of ['a', 'b', 'c']) await ledgers.call((machine + 1) % 4, value)
      await group.pass(3000)
    }
    const formats = (): number[] =>
      ALL.map((machine) => ledgers.at(machine).status().snapshotFormat)
    // Member 0 goes back before the others have upgraded.
    for (const machine of [0, 1]) await restart(machine, [1, 2])
    await restart(0)
    for (const machine of [2, 3]) await restart(machine, [1, 2])
    expect(formats()).toEqual([1, 1, 1, 1])
    await restart(0, [1, 2])
    expect(formats()).toEqual([2, 2, 2, 2])
    await restart(1, [2])
    expect([await ledgers.read(1), group.failures]).toEqual([ledgers.lists[0], []])
    await restart(2)
    expect(group.failures).toMatchObject([
      { message: expect.stringContaining('needs snapshots of format 2') },
    ])
  })

  it('a backup begins a new log with its state and keys, which a newcomer fetches', async () => {
    const old = start()
    for (const value of ['a', 'b']) await old.call(0, value, value)
    for (const machine of [1, 2, 3]) old.group.cluster.crash(machine)
    const backup = (await old.group.outcome(old.at(0).backup())) as Uint8Array
    expect(() => start({ change: () => ({ backup }) })).toThrow('need a new name')
    expect(() =>
      start({ change: () => ({ name: 'new', backup: backup.with(40, 1 ^ backup[40]!) }) }),
    ).toThrow('is damaged')

    const change = (_: Init, machine: number) => ({
      name: 'new',
      backup: machine < 3 ? backup : undefined,
    })
    const ledgers = start({ size: 5, change, every: 100 })
    const { group } = ledgers
    await group.pass(5)
    group.cluster.crash(0)
    group.cluster.start(0)
    expect([await ledgers.call(1, 'b', 'b'), await ledgers.call(1, 'c')]).toEqual([2, 3])
    await decide(ledgers, 'addMember', 4)
    group.cluster.start(4)
    expect(await ledgers.call(4, 'a', 'a')).toBe(1)
    group.cluster.crash(1)
    group.cluster.start(1)
    for (const machine of [...ALL, 4]) expect(await ledgers.read(machine)).toEqual(['a', 'b', 'c'])
    expect(group.failures).toEqual([])
  })
})
