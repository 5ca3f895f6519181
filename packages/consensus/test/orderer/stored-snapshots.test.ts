import { readFileSync } from 'node:fs'
import { fromHex } from '@bcos-ts/common'
import { type Disk, Group } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'

const stored: Record<'pbft' | 'raft', Record<string, string>[]> = JSON.parse(
  readFileSync(new URL('../../vectors/orderer-0.4.0.json', import.meta.url), 'utf8'),
)

/** With PBFT a change needs four of five votes, and the snapshot has that of member 0. */
const VOTERS = { pbft: [1, 2, 3], raft: [1] }

describe.each(['pbft', 'raft'] as const)('the stores of release 0.4.0 with %s', (protocol) => {
  const disks = stored[protocol].map(
    (store): Disk => new Map(Object.entries(store).map(([key, hex]) => [key, fromHex(hex)])),
  )

  it('start from their snapshot, and give it to the member that lags', async () => {
    const group = new Group({ protocol, disks, size: 6 })
    group.cluster.start(4)
    await group.pass(15_000)
    expect(group.counts()).toEqual([9, 9, 9, 9, 9])
    expect(group.cluster.nodes().map(({ loaded }) => loaded)).toEqual([1, 1, 1, 1, 1])
    expect(await group.outcome(group.machine(3).orderer.order(Uint8Array.of(1)))).toBe(9)
    expect([group.violations, group.failures]).toEqual([[], []])
  })

  it('keep the member that was added, and the votes for the next one', async () => {
    const group = new Group({ protocol, disks, size: 6 })
    group.cluster.start(4)
    await group.pass(15_000)
    expect(group.membersAt(0)).toEqual([0, 1, 2, 3, 4])
    for (const voter of VOTERS[protocol]) await group.vote(voter, 'addMember', 5)
    await group.pass(2000)
    expect(group.membersAt(0)).toEqual([0, 1, 2, 3, 4, 5])
    expect([group.violations, group.failures]).toEqual([[], []])
  })
})
