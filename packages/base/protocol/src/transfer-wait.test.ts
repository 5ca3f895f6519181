import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it } from 'vitest'
import { TransferWait } from './transfer-wait.ts'

function setUp() {
  const clock = new ManualClock()
  const wait = new TransferWait({ isReceiving: (peer) => peer !== 'quiet' }, clock)
  /** The answers to a question in each second. */
  const ask = (peer: string, seconds: number): boolean[] =>
    Array.from({ length: seconds }, () => (clock.advance(1000), wait.waitsFor(peer)))
  return { clock, wait, ask }
}

it('waits only for a peer whose message is arriving', () => {
  const { wait } = setUp()
  expect([wait.waitsFor('quiet'), wait.waitsForAny(['quiet', 'slow'])]).toEqual([false, true])
})

it('gives a peer that never finishes 40 seconds, and then a quarter of the time', () => {
  const { ask } = setUp()
  expect(ask('slow', 41).indexOf(false)).toBe(40)
  expect(ask('slow', 400).filter(Boolean)).toHaveLength(100)
  expect(ask('other', 40)).not.toContain(false)
})

it('waits in full for an honest peer with a long transfer every two minutes', () => {
  const { clock, ask } = setUp()
  for (let transfer = 0; transfer < 20; transfer++) {
    expect(ask('slow', 25)).not.toContain(false)
    clock.advance(95_000)
  }
})
