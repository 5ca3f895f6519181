import { expect, it } from 'vitest'
import { Backoff } from './backoff.ts'
import { sleep, systemTimers } from './timers.ts'

it('doubles a pause up to its maximum, and starts again after a reset', () => {
  const backoff = new Backoff({ firstMs: 100, maxMs: 500 })
  expect(Array.from({ length: 5 }, () => backoff.next())).toEqual([100, 200, 400, 500, 500])
  backoff.reset()
  expect(backoff.next()).toBe(100)
})

it('ends a sleep when its signal is aborted, or was aborted before', async () => {
  const controller = new AbortController()
  const sleeping = sleep(systemTimers, 3_600_000, controller.signal)
  controller.abort()
  await expect(sleeping).resolves.toBeUndefined()
  await expect(sleep(systemTimers, 3_600_000, controller.signal)).resolves.toBeUndefined()
})
