import { readFileSync } from 'node:fs'
import { fromHex } from '@bcos-ts/common'
import { type Disk, Group } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'

const { stores } = JSON.parse(
  readFileSync(new URL('../../vectors/orderer-0.3.0.json', import.meta.url), 'utf8'),
) as { stores: Record<string, string>[] }
const disks = stores.map(
  (store): Disk => new Map(Object.entries(store).map(([key, hex]) => [key, fromHex(hex)])),
)

describe('the stores of release 0.3.0', () => {
  it('give their log and their locked batch to a program without snapshots', async () => {
    const group = new Group({ disks, change: () => ({ snapshots: undefined as never }) })
    await group.pass(15_000)
    await group.order(3, 1)
    await group.pass(1000)
    expect(group.log).toEqual(['a', 'a', 'b', 'locked', 'v4'])
    expect([group.counts(), group.violations, group.failures]).toEqual([[5, 5, 5, 5], [], []])
  })

  it('continue with snapshots, which replace the old log, and with a further member', async () => {
    const group = new Group({ disks, size: 5 })
    await group.pass(15_000)
    await group.order(3, 5)
    await group.pass(2000)
    expect(group.log.slice(0, 5)).toEqual(['a', 'a', 'b', 'locked', 'v4'])
    expect(group.keysOn(0, 'batch/')).toEqual([])
    for (const voter of [0, 1, 2]) await group.vote(voter, 'addMember', 4)
    group.cluster.start(4)
    await group.order(4, 1)
    await group.pass(1000)
    expect(group.counts()).toEqual([10, 10, 10, 10, 10])
    expect([group.violations, group.failures]).toEqual([[], []])
  })
})
