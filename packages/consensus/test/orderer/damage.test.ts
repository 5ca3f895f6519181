import { utf8 } from '@bcos-ts/common'
import { type Disk, Group, type GroupOptions } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'

const flip = (disk: Disk, key: string, at: number): unknown =>
  disk.set(key, disk.get(key)!.with(at, disk.get(key)!.at(at)! ^ 1))

function restart(group: Group, machine: number, change: (disk: Disk) => unknown): void {
  group.cluster.crash(machine)
  change(group.disks[machine]!)
  group.cluster.start(machine)
}

describe.each(['pbft', 'raft'] as const)('a damaged store with %s', (protocol) => {
  /** A store with two changes of the members, a snapshot and three batches after it. */
  async function usedStore(): Promise<{ disk: Disk; batches: string[] }> {
    const group = new Group({ protocol, size: 5, every: 10 })
    const voters = protocol === 'raft' ? [0] : [0, 1, 2, 3]
    for (const change of ['addMember', 'removeMember'] as const) {
      for (const voter of voters) await group.vote(voter, change, 4)
    }
    await group.order(0, 13 - 2 * voters.length)
    await group.pass(2000)
    return { disk: group.disks[0]!, batches: group.keysOn(0, 'batch/') }
  }

  async function startWith(disk: Disk, change: (copy: Disk) => unknown) {
    const group = new Group({ protocol, every: 10 })
    for (const machine of [1, 2, 3]) group.cluster.crash(machine)
    restart(group, 0, (copy) => {
      for (const [key, value] of disk) copy.set(key, value)
      change(copy)
    })
    await group.pass(1)
    return { failure: group.failures[0], count: group.machine(0).count }
  }

  const damage = { code: 'CONSENSUS_STORE_DAMAGED', message: expect.stringContaining('new key') }
  const votes = protocol === 'raft' ? 'raft-votes' : 'votes'

  it('is noticed when a record is missing', async () => {
    const { disk, batches } = await usedStore()
    const losses = [
      [votes],
      ['snapshot'],
      ['members/1'],
      ['members/2'],
      [batches[0]!],
      batches.slice(1),
    ]
    for (const keys of losses) {
      const { failure } = await startWith(disk, (copy) => keys.map((key) => copy.delete(key)))
      expect(failure, keys.join()).toMatchObject(damage)
    }
  })

  it('is noticed when a bit changes, unless that changes nothing', async () => {
    const { disk, batches } = await usedStore()
    const sound = await startWith(disk, () => {})
    expect(sound.failure).toBeUndefined()
    for (const key of [votes, 'voters', 'snapshot', 'members/1', batches[0]!, batches[2]!]) {
      // Only these records have bytes without a meaning, such as a signature beyond the quorum.
      const isExact = !key.includes('/')
      for (let at = 0; at < disk.get(key)!.length; at += 37) {
        const { failure, count } = await startWith(disk, (copy) => flip(copy, key, at))
        if (failure !== undefined || isExact) expect(failure, `${key} ${at}`).toMatchObject(damage)
        else expect(count, `${key} ${at}`).toBe(sound.count)
      }
    }
  })

  it.each([0, 6])('fetches its snapshot again, also after %i further values', async (further) => {
    const group = new Group({ protocol })
    await group.order(0, 7)
    await group.pass(2000)
    group.cluster.crash(1)
    await group.order(0, further)
    await group.pass(4000)
    restart(group, 1, (disk) => flip(disk, 'snapshot/5/0', 0))
    await group.pass(1)
    expect(group.machine(1).orderer.status().position).toBe(0)
    expect(group.keysOn(1, 'batch/')).toEqual(['batch/6', 'batch/7'])
    await group.order(1, 1)
    await group.pass(1000)
    restart(group, 1, () => {})
    await group.pass(1)
    expect([group.machine(1).count, group.violations, group.failures]).toEqual([
      8 + further,
      [],
      [],
    ])
  })

  it('is refused for a damaged snapshot that nobody else has', async () => {
    const group = new Group({ protocol, founders: 1 })
    await group.order(0, 6)
    await group.pass(1000)
    restart(group, 0, (disk) => disk.delete('snapshot/5/0'))
    await group.pass(1)
    expect(group.failures).toMatchObject([{ code: 'CONSENSUS_STORE_DAMAGED' }])
  })
})

describe.each(['pbft', 'raft'] as const)('another history with %s', (protocol) => {
  async function storesAfter(value: string, count: number): Promise<Disk[]> {
    const group = new Group({ protocol, every: 1000 })
    for (let i = 0; i < count; i++) await group.outcome(group.machine(0).orderer.order(utf8(value)))
    await group.pass(2000)
    return group.disks
  }

  it.each([1, 2, 3])('of %i batches stops its member, and not the quorum', async (count) => {
    const disks = (await storesAfter('ours', 2)).with(3, (await storesAfter('other', count))[3]!)
    const group = new Group({ protocol, every: 1000, disks, change: () => ({ deliver() {} }) })
    await group.pass(10_000)
    expect(group.failures).toMatchObject([{ code: 'CONSENSUS_HISTORY_DIFFERS' }])
    expect(group.machine(3).orderer.submit(utf8('a'))).toBe(false)
    expect(await group.outcome(group.machine(0).orderer.order(utf8('a')))).toBe(2)
  })

  it('of the only connected member stops a member unless that one may cheat', async () => {
    const disks = (await storesAfter('ours', 2)).with(3, (await storesAfter('other', 3))[3]!)
    const group = new Group({ protocol, every: 1000, disks, change: () => ({ deliver() {} }) })
    for (const machine of [1, 2]) group.cluster.crash(machine)
    await group.pass(10_000)
    expect(group.failures).toHaveLength(protocol === 'raft' ? 2 : 0)
  })
})

describe('a member of Raft that has lost its store', () => {
  /** Only members 0 and 1 have the last value. Then member 0 is down, and member 1 returns without its records. */
  async function afterLoss(options: GroupOptions = {}): Promise<Group> {
    const group = new Group({ protocol: 'raft', founders: 3, ...options })
    await group.order(0, 2)
    await group.pass(1000)
    group.cluster.crash(2)
    await group.order(0, 1)
    group.cluster.crash(0)
    restart(group, 1, (disk) => disk.clear())
    group.cluster.start(2)
    return group
  }

  it('does not vote until it has the log of all others', async () => {
    const group = await afterLoss()
    const early = group.machine(1).orderer.order(utf8('early'), { timeoutMs: 15_000 })
    expect(String(await group.outcome(early))).toContain('does not vote')
    group.cluster.start(0)
    await group.order(2, 1)
    await group.pass(2000)
    group.cluster.crash(0)
    await group.order(1, 1)
    expect([group.log[2], group.violations, group.failures]).toEqual(['v2', [], []])
  })

  it('does not vote with a copy of its store that lacks only one batch of the other', async () => {
    const group = new Group({ protocol: 'raft', founders: 3 })
    await group.order(0, 4)
    let copy = new Map<string, Uint8Array>()
    restart(group, 1, (disk) => (copy = new Map(disk)))
    await group.pass(3000)
    await group.order(0, 1)
    await group.pass(1000)
    group.cluster.crash(2)
    await group.order(0, 1)
    group.cluster.crash(0)
    restart(group, 1, (disk) => {
      disk.clear()
      for (const [key, value] of copy) disk.set(key, value)
    })
    group.cluster.start(2)
    const early = group.machine(1).orderer.order(utf8('early'), { timeoutMs: 15_000 })
    expect(String(await group.outcome(early))).toContain('does not vote')
    group.cluster.start(0)
    await group.order(2, 1)
    expect([group.log[5], group.violations, group.failures]).toEqual(['v5', [], []])
  })

  it('votes again in a group of five that lacks one member, after a further batch', async () => {
    const group = new Group({ protocol: 'raft', founders: 5 })
    await group.order(0, 3)
    group.cluster.crash(4)
    restart(group, 1, (disk) => disk.clear())
    await group.pass(5000)
    await group.order(0, 2)
    await group.pass(2000)
    group.cluster.crash(3)
    await group.order(1, 1)
    expect([group.log[5], group.violations, group.failures]).toEqual(['v5', [], []])
  })

  it('is not mistaken for a founder that starts late, which votes at once', async () => {
    const group = new Group({ protocol: 'raft', founders: 3 })
    group.cluster.crash(2)
    await group.order(0, 2)
    group.cluster.crash(0)
    group.cluster.start(2)
    await group.order(2, 1)
    expect([group.log[2], group.violations, group.failures]).toEqual(['v2', [], []])
  })

  it('votes at once if it has never had a store', async () => {
    const group = await afterLoss({ change: () => ({ store: 'memory', deliver() {} }) })
    expect(await group.outcome(group.machine(1).orderer.order(utf8('a')))).toBe(0)
  })
})
