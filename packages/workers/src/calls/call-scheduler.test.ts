import { performance } from 'node:perf_hooks'
import type { CallResult } from '@bcos-ts/protocol/ports'
import { afterEach, expect, it, vi } from 'vitest'
import { CallScheduler } from './call-scheduler.ts'

const REQUEST = { from: '12'.repeat(20), to: '34'.repeat(20), value: 0n, data: new Uint8Array(4) }
const HERE: CallResult = { status: 0, output: Uint8Array.of(1) }
const THERE: CallResult = { status: 0, output: Uint8Array.of(2) }

afterEach(() => void vi.restoreAllMocks())

it.each([
  ['stays here when it waited for a core', 1, HERE],
  ['leaves when it worked', 100, THERE],
])('a function that takes 100 ms %s', async (_, workMs, third) => {
  let nowMs = 0
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs)
  vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: 1000 * workMs, system: 0 })
  const call = (): CallResult => {
    nowMs += 100
    return HERE
  }
  const thread = { run: async () => ({ result: THERE, ms: workMs }) }
  const calls = new CallScheduler({ executor: { call }, thread, limitMs: 8000 })
  const results = [calls.call(REQUEST), calls.call(REQUEST), await calls.call(REQUEST)]
  expect(results).toEqual([HERE, HERE, third])
})
