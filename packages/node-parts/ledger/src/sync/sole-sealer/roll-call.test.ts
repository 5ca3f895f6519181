import { expect, it } from 'vitest'
import { BLOCK_SYNC_DEFAULTS, type BlockSyncState, startBlockSync } from '../blocks/state.ts'
import { credibleBlock } from '../blocks/trust.ts'
import { RollCall } from './roll-call.ts'

/** The only sealer has block 5 and two observers, of which some have told these heights. */
function stateWith(heights: readonly number[]): BlockSyncState {
  const head = { number: 5, hash: '' }
  const state = startBlockSync({ options: BLOCK_SYNC_DEFAULTS, genesisHash: '', head, self: 's' })
  const peers = heights.map(
    (number, at) =>
      [String(at), { latest: { number, hash: '' }, arrivedWith: number, isProven: false }] as const,
  )
  const view = { ...state.view, sealers: ['s'], members: ['0', '1', 's'] }
  return { ...state, view, peers: new Map(peers) }
}

it.each([
  [[5, 4], undefined, 0],
  [[5], undefined, 12],
  [[], undefined, 12],
  [[5, 99], undefined, 60],
  [[], 0, undefined],
  [[5], 5, 12],
  [[5, 5], 99, 0],
  [[5], 99, 600],
  [[5, 99], 99, 600],
])('with the heights %j and the reported block %s, waits %s s', (heights, reported, seconds) => {
  const isOver = (after: number): boolean =>
    new RollCall().isComplete(stateWith(heights), { quietMs: 1000 * after, reported })
  expect([0, 11, 12, 59, 60, 599, 600, 1e6].find(isOver)).toBe(seconds)
})

it('believes the height of an observer only until that fails to send its blocks', () => {
  const state = stateWith([99])
  const distrust = new Map([['0', { silences: 1, lies: 0, untilMs: 0 }]])
  expect(credibleBlock(state, 1).number).toBe(99)
  expect(credibleBlock({ ...state, distrust }, 1).number).toBe(5)
})
