import type { NodeId } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'
import type { EventWithout } from '../event.ts'
import type { SnapshotPoint } from '../packet.ts'
import { type JoinEffect, type JoinEvent, type JoinState, startJoin } from './state.ts'
import { stepJoin } from './step.ts'

type DriverEvent = EventWithout<JoinEvent, 'nowMs'>

const SEALERS: readonly NodeId[] = ['a', 'b', 'c', 'd']
const TRUE: SnapshotPoint = { height: 20_000, hash: 'hash', digest: 'true' }
const FALSE: SnapshotPoint = { ...TRUE, digest: 'false' }

class Machine {
  state: JoinState = startJoin({ blocksMin: 10_000, genesisSealers: SEALERS }, 0)
  nowMs = 0

  feed(event: DriverEvent): readonly JoinEffect[] {
    const { state, effects } = stepJoin(this.state, { ...event, nowMs: this.nowMs })
    this.state = state
    return effects
  }

  pass(ms: number): readonly JoinEffect[] {
    this.nowMs += ms
    return this.feed({ type: 'tick' })
  }

  hear(from: NodeId, height = 20_500): readonly JoinEffect[] {
    return this.feed({ type: 'status', from, height, isBcosTs: true })
  }

  offer(from: NodeId, point = TRUE): readonly JoinEffect[] {
    return this.feed({ type: 'offers', from, points: [point] })
  }

  /** Up to the download of blocks, which no peer has sent yet. The list and the headers are there already. */
  choose(peers: readonly NodeId[] = SEALERS): readonly JoinEffect[] {
    for (const peer of peers) this.hear(peer)
    for (const peer of peers) this.offer(peer)
    for (const _ of ['list', 'headers']) this.feed({ type: 'missing', left: [] })
    return this.feed({ type: 'missing', left: [{ from: 1, count: TRUE.height }] })
  }

  /** Up to the check of the sealers. */
  download(peers?: readonly NodeId[]): readonly JoinEffect[] {
    this.choose(peers)
    while (this.state.tasks.size > 0) {
      for (const [from, { from: first, count }] of this.state.tasks) {
        this.feed({ type: 'stored', from, first, count, bytes: 1000 })
      }
    }
    return this.feed({ type: 'checked', sealers: SEALERS })
  }
}

const ofType = <T extends JoinEffect['type']>(
  effects: readonly JoinEffect[],
  type: T,
): readonly Extract<JoinEffect, { type: T }>[] =>
  effects.filter((one): one is Extract<JoinEffect, { type: T }> => one.type === type)

describe('the choice of a snapshot', () => {
  it('waits until more nodes offer it than can be malicious', () => {
    const machine = new Machine()
    machine.hear('a')
    machine.hear('b')
    expect(ofType(machine.offer('a'), 'prepare')).toEqual([])
    expect(ofType(machine.offer('b', FALSE), 'prepare')).toEqual([])
    machine.hear('c')
    expect(ofType(machine.offer('c'), 'prepare')).toMatchObject([{ work: 'list', target: TRUE }])
  })

  it('is given up for a small group, and when there are too few offers', () => {
    const small = new Machine()
    small.hear('a', 9000)
    expect(ofType(small.hear('b', 9000), 'giveUp')).toHaveLength(1)
    const alone = new Machine()
    alone.hear('a')
    alone.hear('b')
    alone.offer('a')
    expect(ofType(alone.pass(20_000), 'giveUp')).toEqual([])
    expect(ofType(alone.pass(20_000), 'giveUp')).toHaveLength(1)
  })

  it('asks each node as soon as it is known to be able to answer', () => {
    const machine = new Machine()
    expect(ofType(machine.hear('a'), 'askOffers')).toMatchObject([{ to: ['a'] }])
    machine.nowMs += 10
    expect(ofType(machine.hear('b'), 'askOffers')).toMatchObject([{ to: ['b'] }])
    expect(ofType(machine.pass(1000), 'askOffers')).toEqual([])
    expect(ofType(machine.pass(1000), 'askOffers')).toMatchObject([{ to: ['a', 'b'] }])
  })

  it('never asks nodes of another implementation', () => {
    const machine = new Machine()
    machine.feed({ type: 'status', from: 'a', height: 20_000, isBcosTs: false })
    machine.feed({ type: 'status', from: 'b', height: 20_000, isBcosTs: true })
    expect(ofType(machine.pass(5000), 'askOffers')).toMatchObject([{ to: ['b'] }])
  })
})

describe('the download', () => {
  it('asks each peer for another range, and others after silence', () => {
    const machine = new Machine()
    const requests = ofType(machine.choose(), 'request')
    expect(new Set(requests.map(({ to }) => to)).size).toBe(4)
    expect(new Set(requests.map(({ from }) => from)).size).toBe(4)
    machine.feed({ type: 'connected', ids: new Set(['a', 'b']) })
    const { left, tasks } = machine.state
    const counts = [...left, ...tasks.values()].map(({ count }) => count)
    expect(counts.reduce((sum, count) => sum + count)).toBe(TRUE.height)
    const late = machine.pass(20_000)
    expect(ofType(late, 'report')).toHaveLength(2)
    expect(ofType(machine.pass(10_000), 'request')).toHaveLength(2)
  })

  it('never asks a liar again', () => {
    const machine = new Machine()
    machine.choose()
    const effects = machine.feed({ type: 'false', from: 'a', reason: 'other content' })
    expect(ofType(effects, 'report')).toMatchObject([{ report: { type: 'refused', peer: 'a' } }])
    machine.hear('a')
    machine.offer('a')
    expect(machine.state.peers.has('a')).toBe(false)
  })

  it('looks for another snapshot when the members have removed this one', () => {
    const machine = new Machine()
    machine.download()
    machine.feed({ type: 'missing', left: [{ from: 0, count: 1 }] })
    for (const from of SEALERS) machine.feed({ type: 'gone', from })
    expect(machine.state.phase).toBe('looking')
  })
})

describe('the digest', () => {
  it('is accepted from f + 1 sealers of the checked chain only', () => {
    const machine = new Machine()
    // Two nodes that are no sealers offer it too.
    expect(ofType(machine.download(['a', 'x', 'y']), 'prepare')).toEqual([])
    machine.hear('b')
    expect(ofType(machine.offer('b', FALSE), 'prepare')).toEqual([])
    machine.hear('c')
    const effects = machine.offer('c')
    expect(ofType(effects, 'prepare')).toMatchObject([{ work: 'pieces' }])
    expect(ofType(effects, 'report')).toMatchObject([{ report: { by: ['a', 'c'] } }])
  })

  it('is given up when no other member is left', () => {
    const machine = new Machine()
    machine.choose(['a', 'b'])
    machine.feed({ type: 'refuted', reason: 'its block does not descend from the genesis block' })
    expect(ofType(machine.pass(20_000), 'giveUp')).toEqual([])
    expect(ofType(machine.pass(20_000), 'giveUp')).toHaveLength(1)
  })

  it('is refused with all who offered it when the chain contradicts it', () => {
    const machine = new Machine()
    machine.choose(['x', 'y'])
    machine.feed({ type: 'refuted', reason: 'block 7: 0 of 4 sealers have signed it' })
    expect([...machine.state.refused]).toEqual(['x', 'y'])
    expect(machine.state.phase).toBe('looking')
  })
})
