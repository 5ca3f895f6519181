import { expect, it } from 'vitest'
import { Cache } from './cache.ts'

function setUp() {
  const clock = { ms: 0, nowMs: () => clock.ms }
  const cache = new Cache<string>(clock, 100)
  const getAt = (ms: number, read: () => Promise<string>): Promise<string> => {
    clock.ms = ms
    return cache.get('key', read)
  }
  return { cache, getAt }
}

it('answers at once while it reads an answer in use again, and never with an expired one', async () => {
  const { getAt } = setUp()
  expect(await getAt(0, async () => 'first')).toBe('first')
  expect(await getAt(49, async () => 'too early')).toBe('first')
  expect(await getAt(50, async () => 'second')).toBe('first')
  expect(await getAt(149, () => new Promise(() => {}))).toBe('second')
  expect(await getAt(150, async () => 'third')).toBe('third')
})

it('drops an answer when the next read fails, and a running read when it forgets', async () => {
  const { cache, getAt } = setUp()
  await getAt(0, async () => 'first')
  await getAt(50, () => Promise.reject(new Error('retired')))
  expect(await getAt(51, async () => 'second')).toBe('second')
  const prefetching = getAt(101, async () => 'outdated')
  cache.forget('key')
  await prefetching
  expect(await getAt(102, async () => 'third')).toBe('third')
})
