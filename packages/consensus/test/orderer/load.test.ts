import { utf8 } from '@bcos-ts/common'
import { Group } from '@bcos-ts/fixtures/consensus/orderer/group'
import { describe, expect, it } from 'vitest'

describe.each(['pbft', 'raft'] as const)('honest members with %s under load', (protocol) => {
  it(
    'order full queues of the longest values, and leave room for a quiet member',
    { tags: 'long' },
    async () => {
      const authors: number[] = []
      let longestMessage = 0
      const group = new Group({
        protocol,
        every: 1000,
        change: ({ send }, machine) => ({
          deliver: ([author]) => void (machine === 0 && authors.push(author!)),
          send(to, message) {
            longestMessage = Math.max(longestMessage, message.length)
            send(to, message)
          },
        }),
      })
      await group.pass(3000)
      const accepted = [0, 1, 2].map((member) => {
        const value = new Uint8Array(1 << 20).fill(member)
        let count = 0
        while (group.machine(member).orderer.submit(value)) count++
        return count
      })
      expect(accepted).toEqual([31, 31, 31])
      await group.pass(100)
      const before = authors.length
      const position = await group.outcome(group.machine(3).orderer.order(utf8('quiet')))
      expect(position).toBeLessThan(before + 30)
      while (authors.length < 94) await group.pass(500)
      expect(longestMessage).toBeLessThan(9 << 20)
      expect(group.failures).toEqual([])
    },
  )
})
