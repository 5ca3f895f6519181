import { createLogger, sleep } from '@bcos-ts/common/internal'
import { Group, type Init, memberOf } from '@bcos-ts/fixtures/consensus/orderer/group'
import { Prng } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'

type Delay = (member: number, kind: 'votes' | 'commits' | 'messages', bytes: number) => number

/** A Raft group in which a test delays the writes and the messages of each member. */
class Run {
  readonly group: Group
  readonly warnings: (readonly [member: number, message: string])[] = []
  /** The members that have taken the office, in their order. */
  readonly leaders: number[] = []
  delayMs: Delay = () => 0

  constructor(founders: number, { linkMs = 0, mbit = 1000 } = {}) {
    const all = <T>(value: T): T[] => Array.from({ length: founders }, () => value)
    const disks = all({ latencyMs: { min: 1, max: 4 } })
    const site = { bytesPerMs: all(125 * mbit), delayMs: all(linkMs / 2), disks }
    const change = (init: Init, member: number) => this.#delayed(init, member)
    this.group = new Group({ protocol: 'raft', founders, site, isPlain: true, change })
  }

  #delayed({ store, send, timers }: Init, member: number): Partial<Init> {
    const put: Init['store']['put'] = async (key, value) => {
      const ms = this.delayMs(member, key === 'raft-votes' ? 'votes' : 'commits', value.length)
      if (ms > 0) await sleep(timers!, ms)
      await store.put(key, value)
    }
    return {
      store: { ...store, put },
      send: (to, message) => {
        const ms = this.delayMs(member, 'messages', message.length)
        if (ms === 0) send(to, message)
        else timers!.after(ms, () => void send(to, message))
      },
      logger: createLogger({
        isOn: () => true,
        write: ({ level, message }) => {
          if (level === 'warn') this.warnings.push([member, message])
          if (message === 'Role' && this.leaderAt(member) === member) this.leaders.push(member)
        },
      }),
    }
  }

  leaderAt(member: number): number {
    const { leader } = this.group.machine(member).orderer.status()
    return leader === undefined ? -1 : memberOf(leader)
  }

  async firstLeader(): Promise<number> {
    await this.group.pass(6000)
    return this.leaders.splice(0).at(-1)!
  }

  /** Orders values one after the other for a time, and returns the mean time of the last five answers. */
  async load(client: number, ms: number, sizes: readonly number[] = [8]): Promise<number> {
    const { world } = this.group.cluster
    const times: number[] = []
    for (const endMs = world.nowMs() + ms; world.nowMs() < endMs; await world.pass(300)) {
      const [startMs, count] = [world.nowMs(), times.length]
      void this.group
        .machine(client)
        .orderer.order(new Uint8Array(sizes[count % sizes.length]!), { timeoutMs: Infinity })
        .then(() => times.push(world.nowMs() - startMs))
      const isAnswered = await world.runUntil(() => times.length > count, startMs + 60_000)
      if (!isAnswered) throw new Error('a value was not ordered')
    }
    return times.slice(-5).reduce((sum, one) => sum + one) / 5
  }
}

describe('a slow Raft leader', () => {
  it.each([
    [3, 'votes', 1000, 'store votes'],
    [4, 'commits', 90, 'commit blocks'],
    [5, 'messages', 150, 'reach the others'],
    [3, 'messages', 2500, 'reach the others'],
    [3, 'commits', 8000, 'commit blocks'],
  ] as const)(
    'of %i, whose %s take %i ms, is passed over and named',
    async (size, slowKind, ms, cause) => {
      const [run, without] = [new Run(size), new Run(size)]
      const slow = await run.firstLeader()
      run.delayMs = (member, kind) => (member === slow && kind === slowKind ? ms : 0)
      await run.load((slow + 1) % size, 18_000)
      without.group.cluster.crash(await without.firstLeader())
      await without.group.pass(4000)
      // A client at the leader would save a round trip, so both groups get theirs at a follower.
      const [slowMs, deadMs] = await Promise.all(
        [run, without].map((one) =>
          one.load(
            [0, 1, 2].find((i) => i !== slow && i !== one.leaders[0])!,
            2000,
          ),
        ),
      )
      expect(slowMs).toBeLessThan(1.5 * deadMs!)
      expect(run.leaders).toHaveLength(1)
      const warnings = ms > 5000 ? ['does not end', cause] : [cause]
      expect(run.warnings).toEqual(warnings.map((text) => [slow, expect.stringContaining(text)]))
    },
  )

  it.each([
    ['votes', 'the write of a vote does not end'],
    ['commits', 'the commit of a block does not end'],
  ])('whose %s hang warns once, without waiting for their end', async (hungKind, warning) => {
    const run = new Run(3)
    const hung = await run.firstLeader()
    run.delayMs = (member, kind) => (member === hung && kind === hungKind ? 1e9 : 0)
    await run.load((hung + 1) % 3, 20_000)
    expect(run.warnings).toEqual([[hung, expect.stringContaining(warning)]])
  })

  it('leads again when it has recovered', async () => {
    const run = new Run(3)
    const first = await run.firstLeader()
    for (let round = 0; round < 4 && run.leaders.at(-1) !== first; round++) {
      const slow = run.leaders.at(-1) ?? first
      run.delayMs = (member, kind) => (member === slow && kind === 'votes' ? 100 : 0)
      await run.load(first, 25_000)
    }
    expect(run.leaders.at(-1)).toBe(first)
  })

  it('does not win the office back when its successor fails', async () => {
    const run = new Run(3)
    const slow = await run.firstLeader()
    run.delayMs = (member, kind) => (member === slow && kind === 'votes' ? 200 : 0)
    await run.load(slow, 10_000)
    const [second = 0] = run.leaders
    run.group.cluster.crash(second)
    await run.load(slow, 10_000)
    expect(run.leaders).toEqual([second, 3 - slow - second])
  })
})

describe('a Raft leader keeps its office, without a warning', () => {
  const prng = new Prng(1)
  const onDisk =
    (msOf: (member: number, bytes: number) => number): Delay =>
    (member, kind, bytes) =>
      kind === 'messages' ? 0 : msOf(member, bytes)
  it.each<[string, (leader: number) => Delay, ConstructorParameters<typeof Run>[1]?]>([
    ['if all disks are slow', () => onDisk(() => 400)],
    ['if all disks scatter', () => onDisk(() => prng.between(20, 250))],
    ['if all disks stall now and then', () => onDisk(() => (prng.chance(0.1) ? 600 : 0))],
    ['if large blocks take longer than small ones', () => onDisk((_, bytes) => bytes / 100)],
    [
      'if only a minority is quicker',
      (leader) => onDisk((i) => (i === (leader + 1) % 3 ? 0 : 150)),
    ],
    ['if a follower is slow', (leader) => onDisk((i) => (i === (leader + 1) % 3 ? 700 : 0))],
    ['at distant sites', () => () => 0, { linkMs: 150 }],
    ['on narrow links', () => () => 0, { mbit: 2 }],
  ])('%s', async (_, delayFor, links) => {
    const run = new Run(3, links)
    const leader = await run.firstLeader()
    run.delayMs = delayFor(leader)
    await run.load(leader, 25_000, [8, 30_000])
    expect([run.leaders, run.warnings]).toEqual([[], []])
  })
})
