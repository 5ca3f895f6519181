import { describe, expect, it } from 'vitest'
import { HEAD, NEXT, Node, types, X } from '../../test/raft-node.ts'
import { NO_HASH, VoteFlag } from './messages.ts'
import type { RaftEffect } from './state.ts'
import { HEARTBEAT_MS, raftDeadlineMs } from './timing.ts'

const receivers = (effects: readonly RaftEffect[]): number[] =>
  effects.flatMap((effect) => (effect.type === 'sendHeartbeat' ? (effect.entryTo ?? []) : []))

/** An answer without an acceptance. One without a `beat` is that of a C++ node. */
function answer(node: Node, from: number, beat?: number): RaftEffect[] {
  const place = { index: from, term: node.state.term, height: HEAD.number, blockHash: HEAD.hash }
  const message = { type: 'heartbeatResponse', ...place, acceptedHash: NO_HASH, beat }
  return node.feed({ type: 'heartbeatResponse', from, message })
}

/** A leader that has just sent X to the followers 2 and 3. */
function leaderOfX(): Node {
  const node = new Node()
  node.lead()
  for (const from of [2, 3]) answer(node, from, 1)
  expect(receivers(node.feed({ type: 'sealed', term: 1, proposal: X }))).toEqual([2, 3])
  return node
}

/** Lets heartbeats pass, and returns the numbers of those after which the block was sent. */
function repetitions(node: Node, beats: number, onBeat: () => RaftEffect[]): number[] {
  return Array.from({ length: beats }, (_, beat) => beat + 1).filter(() => {
    node.nowMs += HEARTBEAT_MS
    return receivers([...node.feed({ type: 'timer' }), ...onBeat()]).length > 0
  })
}

describe('a block', () => {
  it('is not sent again while it is under way, however long that takes', () => {
    const node = leaderOfX()
    expect(repetitions(node, 2400, () => [2, 3].flatMap((to) => answer(node, to, 1)))).toEqual([])
    expect(node.state.role).toBe('leader')
  })

  it.each([true, false])('is sent again when later answers lack it (with beats: %s)', (hasBeat) => {
    const node = leaderOfX()
    const onBeat = (): RaftEffect[] => [
      ...answer(node, 2, hasBeat ? node.state.beat : undefined),
      ...answer(node, 3, 1),
    ]
    expect(repetitions(node, 44, onBeat)).toEqual([4, 12, 28, 44])
  })

  it('is not sent again to a C++ node, which names it only in one answer', () => {
    const node = leaderOfX()
    node.acceptance(2, X.hash)
    expect(repetitions(node, 40, () => [...answer(node, 2), ...answer(node, 3, 1)])).toEqual([])
  })

  it('goes to a follower that connects later', () => {
    expect(receivers(answer(leaderOfX(), 4, 2))).toEqual([4])
  })

  it('of a former leader is accepted again by its hash', () => {
    const node = new Node({ term: 1, votedFor: 0, entry: { term: 1, proposal: X } })
    const place = { index: 2, term: 2, height: HEAD.number, blockHash: HEAD.hash, leader: 2 }
    const answerTo = (entryHash: string): unknown => {
      const message = { type: 'heartbeat', ...place, beat: 7, entryHash }
      return node.feed({ type: 'heartbeat', from: 2, message }).at(-1)
    }
    expect(answerTo(NEXT.hash)).toMatchObject({ message: { acceptedHash: NO_HASH, beat: 7 } })
    expect(answerTo(X.hash)).toMatchObject({ message: { acceptedHash: X.hash } })
    expect(types(node.effects)).toEqual(['persist', 'answer'])
  })
})

describe('a follower', () => {
  it('stays with a leader whose message is arriving, and tells it so', () => {
    const node = new Node()
    node.heartbeat(0, 1)
    for (; node.nowMs < 60_000; node.nowMs += HEARTBEAT_MS) {
      expect(types(node.feed({ type: 'receiving', from: [0] }))).toEqual(['answer'])
      expect(node.feed({ type: 'timer' })).toEqual([])
    }
    expect(node.request(2, { term: 2, isTrial: true })).toBe(VoteFlag.leaderKnown)
  })

  it('does not wait for a C++ leader, which fills the link with copies of its block', () => {
    const node = new Node()
    const place = { index: 0, term: 1, height: HEAD.number, blockHash: HEAD.hash, leader: 0 }
    node.feed({ type: 'heartbeat', from: 0, message: { type: 'heartbeat', ...place } })
    expect(node.feed({ type: 'receiving', from: [0] })).toEqual([])
  })

  it('does not take the data of another node for its leader', () => {
    const node = new Node()
    node.heartbeat(0, 1)
    node.nowMs = 2000
    node.feed({ type: 'receiving', from: [2] })
    node.feed({ type: 'timer' })
    expect(node.state.role).toBe('trial')
  })

  it('tries on time although candidates without its block raise the term again and again', () => {
    const node = new Node({ term: 1, votedFor: 0, entry: { term: 1, proposal: X } })
    for (let term = 2; node.nowMs < 1000; term++, node.nowMs += 250)
      expect(node.request(2, { term })).toBe(VoteFlag.outdated)
    node.feed({ type: 'timer' })
    expect(node.state.role).toBe('trial')
  })

  it('counts the vote that a C++ node gives for its trial', () => {
    const node = new Node()
    node.nowMs = 1000
    node.feed({ type: 'timer' })
    for (const from of [2, 3]) node.yes(from, VoteFlag.granted, 1)
    expect(node.state).toMatchObject({ role: 'leader', term: 1 })
  })

  it('persists its block before it leads a group of three with that vote', () => {
    const node = new Node({ term: 1, votedFor: 0, entry: { term: 1, proposal: X } })
    node.state = { ...node.state, quorum: 2 }
    node.nowMs = 1000
    node.feed({ type: 'timer' })
    expect(types(node.yes(2, VoteFlag.granted, 2))).toEqual(['persist', 'persist', 'sendHeartbeat'])
  })

  it('does not count the time in which it waited for its disk', () => {
    const node = new Node()
    node.heartbeat(0, 1)
    node.nowMs = 60_000
    node.feed({ type: 'resumed', afterMs: 59_750 })
    expect(raftDeadlineMs(node.state)).toBe(60_750)
  })
})
