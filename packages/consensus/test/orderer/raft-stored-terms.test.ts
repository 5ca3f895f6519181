import { Group } from '@bcos-ts/fixtures/consensus/orderer/group'
import { createSimulatedSuite } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import { decodeRaftRecord, encodeRaftRecord } from '../../src/raft/record.ts'

const suite = createSimulatedSuite()

function storeTerm(group: Group, member: number, term: number): void {
  const disk = group.disks[member]!
  const keys = group.keysOn(member, 'raft-votes')
  expect(keys).not.toEqual([])
  for (const key of keys) {
    const record = decodeRaftRecord(disk.get(key)!, suite)!
    disk.set(key, encodeRaftRecord({ ...record, kept: { ...record.kept, term } }, suite))
  }
}

describe.each([2 ** 24, 2 ** 31 - 1, 2 ** 32 - 1, 2 ** 32, 2 ** 48, Number.MAX_SAFE_INTEGER])(
  'Raft members that have stored the term %i',
  (term) => {
    it.each([[[0]], [[0, 1, 2]]])('start and vote again: %j', async (members) => {
      const group = new Group({ protocol: 'raft', founders: 3 })
      await group.order(0, 2)
      for (const member of members) group.cluster.crash(member)
      for (const member of members) storeTerm(group, member, term)
      group.cluster.startAll()
      await group.pass(10_000)
      group.cluster.crash(2)
      await group.order(0, 2)
      await group.pass(1000)
      expect([group.violations, group.failures, group.counts()]).toEqual([[], [], [4, 4]])
    })
  },
)
