import { describe, expect, it } from 'vitest'
import { Machine, SELF } from '../../../test/block-sync-machine.ts'
import type { BlockSyncEffect } from './state.ts'

/** This node, the bcos-ts sealer `b` and the C++ sealer `c`. */
function mixed(connected = ['b', 'c']): Machine {
  const sealers = [SELF, 'b', 'c']
  const view = { sealers, consensusNodes: sealers, members: sealers, connected: new Set(connected) }
  const machine = new Machine({}, view)
  machine.cppSealers = ['c']
  for (const peer of connected) machine.claim(peer, 0)
  return machine
}

/** The heights that the C++ sealer is told. */
const told = (effects: readonly BlockSyncEffect[]) =>
  effects.flatMap((one) =>
    one.type === 'sendStatus' && one.to.includes('c') ? one.of?.number : [],
  )
const pushes = (effects: readonly BlockSyncEffect[]) =>
  effects.filter(({ type }) => type === 'pushBlocks')

describe('a C++ sealer of a Raft group', () => {
  it('hears of a block when a second bcos-ts sealer has it', () => {
    const machine = mixed()
    expect(told([...machine.commit(1), ...machine.commit(2)])).toEqual([0, 0])
    expect(told(machine.claim('b', 1))).toEqual([1])
    expect(told(machine.claim('b', 2))).toEqual([2])
  })

  it('hears of a block at once when no other bcos-ts sealer is connected', () => {
    expect(told(mixed(['c']).commit(1))).toEqual([1])
  })

  it('waits only once for a bcos-ts sealer that adds no blocks', () => {
    const machine = mixed()
    machine.commit(1)
    expect(told(machine.pass(1000))).toEqual([1])
    expect(told(machine.commit(2))).toEqual([2])
    machine.claim('b', 2)
    expect(told(machine.commit(3))).toEqual([2])
  })

  it('gets a block once without a request when it stays behind', () => {
    const machine = mixed(['c'])
    machine.commit(1)
    expect(pushes(machine.pass(400))).toEqual([])
    expect(pushes(machine.pass(400))).toMatchObject([{ to: 'c', from: 1, count: 1 }])
    expect(pushes(machine.pass(60_000))).toEqual([])
  })

  it('gets no second copy of a block that it has requested from this node', () => {
    const machine = mixed(['c'])
    machine.commit(1)
    machine.feed({ type: 'requested', from: 'c', range: { from: 1, count: 1 } })
    expect(pushes(machine.pass(60_000))).toEqual([])
  })
})
