import { expect, it } from 'vitest'
import type { Timers } from './timers.ts'
import { until } from './until.ts'

function instantPolling() {
  const pauses: number[] = []
  const timers: Timers = {
    after(delayMs, run) {
      pauses.push(delayMs)
      run()
      return () => {}
    },
  }
  return { pauses, timers, periodMs: 100, limit: { ms: 300, error: () => new Error('too late') } }
}

it('resolves with the first result, also at the limit', async () => {
  const polling = instantPolling()
  expect(await until(polling, () => polling.pauses.length === 3 && 0)).toBe(0)
})

it('gives up when the pauses reach the limit', async () => {
  const polling = instantPolling()
  await expect(until(polling, () => false)).rejects.toThrow('too late')
  expect(polling.pauses).toEqual([100, 100, 100])
})

it('ends with the error of an attempt', async () => {
  const polling = instantPolling()
  await expect(until(polling, () => Promise.reject(new Error('broken')))).rejects.toThrow('broken')
  expect(polling.pauses).toEqual([])
})
