import { ManualClock } from '@bcos-ts/common/internal/testing'
import { expect, it } from 'vitest'
import type { TokenCall } from './token-call.ts'
import { TokenQueue } from './token-queue.ts'

const BYTES = Uint8Array.of(1)

/** A queue whose module takes `delayMs` for each call. */
function setUp() {
  const timers = new ManualClock()
  const state = { delayMs: 10, starts: 0, failingKeys: 0, failures: 0 }
  const queue = new TokenQueue({
    module: 'module.so',
    timers,
    count: (counter, by) => (state[counter] += by),
    start: (events) => {
      state.starts++
      return {
        send: () => void timers.after(state.delayMs, () => events.onAnswer({ result: BYTES })),
        kill: () => events.onEnd('SIGKILL'),
      }
    },
  })
  /** The outcome of a call, and how long its caller has waited. */
  const ask = (operation: TokenCall['operation'] = 'sign', isServing = true): string => {
    const call = { address: 'a', operation, input: BYTES, publicKey: undefined, pin: undefined }
    const startMs = timers.nowMs()
    const outcomes: string[] = []
    queue.request({ call, isServing, deadlineMs: isServing ? 1000 : 60_000 }, (answer) =>
      outcomes.push('result' in answer ? 'done' : 'failed'),
    )
    while (outcomes.length === 0) timers.advance(10)
    return `${outcomes.join()} after ${timers.nowMs() - startMs}`
  }
  return { timers, state, ask }
}

it.each([
  ['slow', 3000, 1],
  ['silent', Infinity, 3],
])('a %s token holds a node up once, and is used again when it is back', (_, delayMs, starts) => {
  const { timers, state, ask } = setUp()
  expect([ask('open'), ask()]).toEqual(['done after 10', 'done after 10'])
  state.delayMs = delayMs
  expect(ask()).toBe('failed after 1000')
  for (let second = 0; second < 45; second++) {
    timers.advance(1000)
    expect(ask()).toBe('failed after 0')
  }
  expect(ask('open')).toBe('done after 0')
  expect(state).toMatchObject({ failingKeys: 1, failures: 46 })
  state.delayMs = 10
  timers.advance(31_000)
  expect(ask()).toBe('done after 10')
  expect(state).toMatchObject({ failingKeys: 0, starts })
})

it('a command waits for a slow token', () => {
  const { state, ask } = setUp()
  state.delayMs = 20_000
  expect(ask('sign', false)).toBe('done after 20000')
})
