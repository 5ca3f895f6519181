import { once } from 'node:events'
import { expect, it } from 'vitest'
import { endInterruptedWrites } from './interrupted-writes.ts'

it.each([
  ['file', () => Promise.reject(new Error('ERR_MODULE_NOT_FOUND'))],
  ['class', () => Promise.resolve({})],
])('warns of a driver that has moved its internal %s, and goes on', async (_, load) => {
  const warned = once(process, 'warning')
  expect(await endInterruptedWrites(load)).toEqual({})
  expect(String(await warned)).toContain('install mongodb@8')
})
