import { describe, expect, it } from 'vitest'
import { Node, X } from '../../test/raft-node.ts'
import { NO_HASH } from './messages.ts'
import { HEARTBEAT_MS } from './timing.ts'

/** Lets these followers answer each heartbeat. Returns the time for which the node has led, up to `forMs`. */
function leadFor(node: Node, followers: readonly number[], forMs = 600_000): number {
  const startMs = node.nowMs
  while (node.state.role === 'leader' && node.nowMs < startMs + forMs) {
    for (const from of followers) node.acceptance(from, NO_HASH)
    node.nowMs += HEARTBEAT_MS
    node.feed({ type: 'timer' })
  }
  return node.nowMs - startMs
}

describe('a Raft leader without a majority', () => {
  it('gives up after three seconds, however many terms have failed before', () => {
    const node = new Node()
    for (let term = 0; term < 20; term++) {
      node.lead()
      expect(leadFor(node, [2])).toBe(3000)
      // An answer that was on its way completes no majority.
      node.acceptance(2, NO_HASH)
    }
  })

  it('waits longer after the answers of a majority have come late, until the group is calm', () => {
    const node = new Node()
    const answerLate = (): void => {
      node.nowMs += 1000
      for (const from of [2, 3]) node.acceptance(from, NO_HASH)
      node.lead()
    }
    node.lead()
    leadFor(node, [])
    answerLate()
    expect(leadFor(node, [])).toBe(6000)
    answerLate()
    leadFor(node, [2, 3], 4000)
    expect(leadFor(node, [2])).toBeLessThanOrEqual(3000)
  })

  it('waits at most twice as long after it was suspended for an hour', () => {
    const node = new Node()
    node.lead()
    node.nowMs += 3_600_000
    node.feed({ type: 'resumed', afterMs: 3_600_000 })
    expect(leadFor(node, [2])).toBe(6000)
  })
})

it('a Raft leader seals again when a follower that has reported more blocks falls silent', () => {
  const node = new Node()
  node.lead()
  const place = { index: 4, term: 1, height: 2 ** 32 - 1, blockHash: NO_HASH }
  const message = { type: 'heartbeatResponse', ...place, acceptedHash: NO_HASH }
  node.feed({ type: 'heartbeatResponse', from: 4, message })
  leadFor(node, [2, 3], 2000)
  expect(node.feed({ type: 'sealed', term: 1, proposal: X })).toEqual([])
  leadFor(node, [2, 3], 2000)
  expect(node.feed({ type: 'sealed', term: 1, proposal: X })).not.toEqual([])
})
