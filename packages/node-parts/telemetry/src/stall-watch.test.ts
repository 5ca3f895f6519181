import { ManualClock } from '@bcos-ts/common/internal/testing'
import type { NodeService } from '@bcos-ts/protocol/ports'
import { describe, expect, it } from 'vitest'
import { healthOf } from './health.ts'
import { samplesOfHealth } from './metrics/samples.ts'
import { StallWatch } from './stall-watch.ts'

const SEALERS = ['a', 'b', 'c']
const HEALTHY = {
  self: 'a',
  connected: 'abc',
  height: 7,
  knownHighestNumber: 0,
  dueBytes: 0,
  queuedBytes: 0,
  leader: 'b',
  view: 0,
}
type Facts = typeof HEALTHY

/** A node with one group. `pass` lets seconds go by, and sets the facts before each. */
function watchedNode() {
  const facts = { ...HEALTHY }
  const timers = new ManualClock()
  const group = {
    id: 1,
    role: () => (SEALERS.includes(facts.self) ? 'sealer' : 'observer'),
    chain: { height: () => facts.height, membership: () => ({ workingSealers: SEALERS }) },
    pool: { dueBytes: () => facts.dueBytes },
    sync: { difference: () => undefined, isFarBehind: () => false, status: () => facts },
    consensus: {
      status: () => ({
        ...facts,
        sealers: SEALERS,
        isSealer: SEALERS.includes(facts.self),
        maxFaulty: 1,
        toView: facts.view,
        isLeaderFailed: facts.leader === '',
      }),
    },
  }
  const node = {
    get nodeId() {
      return facts.self
    },
    network: {
      isConnected: (id: string) => id !== facts.self && facts.connected.includes(id),
      configuredPeers: () => SEALERS,
    },
    groups: () => [group],
    group: () => group,
    stallOf: (groupId: number) => watch.stallOf(groupId),
  } as unknown as NodeService
  const watch: StallWatch = new StallWatch({ node, timers, pendingBytes: () => facts.queuedBytes })
  watch.start()
  const pass = (seconds: number, factsAt: (second: number) => Partial<Facts> = () => ({})) => {
    for (let second = 0; second < seconds; second++) {
      Object.assign(facts, factsAt(second))
      timers.advance(1000)
    }
    return healthOf(node)
  }
  return { node, pass }
}

describe('a group in which transactions wait without a block', () => {
  it('is not ready after 30 seconds, has a metric for the alert, and recovers with the next block', () => {
    const { node, pass } = watchedNode()
    expect(pass(30, () => ({ dueBytes: 200 })).isReady).toBe(true)
    expect(pass(1)).toEqual({
      isReady: false,
      groups: [
        {
          group: 1,
          block: 7,
          problem: 'no block for 30 s while transactions wait: the leader makes no block',
          stall: { seconds: 30, cause: 'leader' },
        },
      ],
    })
    expect(samplesOfHealth(node)).toEqual([
      ['bcos_group_stopped', 1, { group: 1 }],
      ['bcos_stall_seconds', 30, { group: 1, cause: 'leader' }],
    ])
    expect(pass(1, () => ({ height: 8 })).isReady).toBe(true)
    expect(samplesOfHealth(node)).toEqual([['bcos_group_stopped', 0, { group: 1 }]])
  })

  it.each<[string, string, (second: number) => Partial<Facts>]>([
    ['peers have the next block', 'behind', () => ({ knownHighestNumber: 8 })],
    ['no other sealer is connected', 'quorum', () => ({ connected: '', leader: '' })],
    ['data wait most of the time', 'link', (second) => ({ queuedBytes: second % 4, leader: '' })],
    ['data have waited only once', 'leader', (second) => ({ queuedBytes: Number(second === 9) })],
    ['Raft has no leader', 'elections', () => ({ leader: '' })],
    ['Raft keeps changing its leader', 'elections', (second) => ({ leader: SEALERS[second % 3]! })],
    ['PBFT keeps changing its view', 'elections', (second) => ({ view: Math.floor(second / 9) })],
    ['an observer knows no leader', 'sealers', () => ({ self: 'z', leader: '' })],
  ])('in which %s has the cause "%s"', (_, cause, factsAt) => {
    const health = watchedNode().pass(40, (second) => ({ dueBytes: 200, ...factsAt(second) }))
    expect(health).toMatchObject({ isReady: false, groups: [{ stall: { cause } }] })
  })

  it('gets up to a minute for large transactions', () => {
    const { pass } = watchedNode()
    expect(pass(60, () => ({ dueBytes: 500_000_000 })).isReady).toBe(true)
    expect(pass(1).isReady).toBe(false)
  })
})

it('sees no stall in an idle group, nor in the first transaction after an idle hour', () => {
  const { pass } = watchedNode()
  expect(pass(3600).isReady).toBe(true)
  expect(pass(5, () => ({ dueBytes: 200 })).isReady).toBe(true)
})

it('sees no stall while the pool is never empty and blocks come', () => {
  const { pass } = watchedNode()
  for (let height = 8; height < 20; height++)
    expect(pass(25, () => ({ height, dueBytes: 200, queuedBytes: 1 })).isReady).toBe(true)
})
