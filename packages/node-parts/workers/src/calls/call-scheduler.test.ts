import { ManualClock } from '@bcos-ts/common/internal/testing'
import { afterEach, expect, it, vi } from 'vitest'
import { CallScheduler, type CallSchedulerInit, type Work } from './call-scheduler.ts'

afterEach(() => void vi.restoreAllMocks())

/** Each call is of a new kind, and says where it ran. */
function scheduler(elapsedMs: number, workMs: number, isRemote = false) {
  const clock = new ManualClock()
  vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 1000 * workMs, system: 0 })
  const threads = { run: async () => ({ result: 'thread', ms: workMs }) }
  const calls = new CallScheduler({ threads, limitMs: 8000, isRemote } as CallSchedulerInit, clock)
  const inline: Work<string>['inline'] = () => {
    clock.advance(elapsedMs)
    return 'inline'
  }
  return {
    call: async () => calls.run({ kind: String(clock.nowMs()), inline } as Work<string>),
    pass: (ms: number) => clock.advance(ms),
  }
}

it.each([
  ['stay inline when they waited for a core', { workMs: 1, isRemote: false }, 'inline'],
  ['leave when they worked', { workMs: 100, isRemote: false }, 'thread'],
  ['leave when they waited for a server', { workMs: 1, isRemote: true }, 'thread'],
])('calls of 100 ms %s', async (_, { workMs, isRemote }, third) => {
  const { call, pass } = scheduler(100, workMs, isRemote)
  expect([await call(), await call(), await call()]).toEqual(['inline', 'inline', third])
  pass(1000)
  expect(await call()).toBe('inline')
})

it('any number of calls below a millisecond stays inline', async () => {
  const { call } = scheduler(0.5, 0.5)
  const places = await Promise.all(Array.from({ length: 2000 }, call))
  expect(new Set(places)).toEqual(new Set(['inline']))
})
