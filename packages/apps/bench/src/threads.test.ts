import { expect, it } from 'vitest'
import { calculatedPerSecond } from './threads.ts'

const thread = (name: string, busiestUs: number, us = busiestUs) => ({ name, us, busiestUs })
const PIPELINE = [thread('group 1', 12), thread('lane', 5, 20), thread('storage', 3)]

it.each([
  ['the cores', [thread('main', 15), ...PIPELINE], 2, 40_000],
  ['the busiest thread', [thread('main', 40), ...PIPELINE], 8, 25_000],
  ['the critical path', [thread('main', 15), ...PIPELINE], 8, 50_000],
  ['the path through the main thread', [thread('main', 60), thread('database', 40)], 8, 10_000],
])('is limited by %s', (_, threads, cores, perSecond) => {
  expect(calculatedPerSecond({ threads }, cores)).toBe(perSecond)
})
