import { describe, expect, it } from 'vitest'
import type { EventWithout } from '../event.ts'
import { type OlderEffect, type OlderEvent, startOlder, stepOlder } from './older-step.ts'

type DriverEvent = EventWithout<OlderEvent, 'nowMs'>

const PEERS = ['a', 'b'].map((nodeId) => ({ nodeId, blockNumber: 1000 }))

class Machine {
  state = startOlder(1000)
  nowMs = 0

  feed(event: DriverEvent): readonly OlderEffect[] {
    const { state, effects } = stepOlder(this.state, { ...event, nowMs: this.nowMs })
    this.state = state
    return effects
  }

  tick(ms = 0, peers = PEERS): readonly OlderEffect[] {
    this.nowMs += ms
    return this.feed({ type: 'tick', peers })
  }
}

describe('the download of older blocks', () => {
  it('goes from the latest to the first, with one request at a time', () => {
    const machine = new Machine()
    const asked = new Set<string>()
    let next = 1000
    for (let requests = 0; machine.state.next > 0; requests++) {
      const [request] = machine.tick(1)
      expect(machine.tick(1)).toEqual([])
      if (request?.type !== 'request') throw new Error('no request')
      expect(request.from + request.count - 1).toBe(next)
      expect(request.count).toBeLessThanOrEqual(128)
      next = request.from - 1
      asked.add(request.to)
      machine.feed({ type: 'written', bytes: 1000 * request.count })
    }
    expect(next).toBe(0)
    expect(asked).toEqual(new Set(['a', 'b']))
    expect(machine.tick(1)).toEqual([])
  })

  it('asks for fewer blocks when they are large', () => {
    const machine = new Machine()
    machine.tick()
    machine.feed({ type: 'written', bytes: 100_000_000 })
    expect(machine.tick(1)).toMatchObject([{ count: 1 }])
  })

  it('asks another peer after silence and after false blocks', () => {
    const machine = new Machine()
    expect(machine.tick()).toMatchObject([{ to: 'a' }])
    expect(machine.tick(5000)).toEqual([])
    machine.feed({ type: 'progress' })
    expect(machine.tick(9000)).toEqual([])
    expect(machine.tick(1000)).toEqual([{ type: 'silent', peer: 'a' }])
    expect(machine.tick(1)).toMatchObject([{ to: 'b' }])
    machine.feed({ type: 'false' })
    expect(machine.tick(1)).toEqual([])
    expect(machine.tick(60_000)).toMatchObject([{ to: 'a' }])
  })

  it('asks only nodes that have the blocks', () => {
    const machine = new Machine()
    expect(machine.tick(0, [{ nodeId: 'new', blockNumber: 10 }])).toEqual([])
  })
})
