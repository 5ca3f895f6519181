import { createDeadline, type Deadline, type StoredRow } from '@bcos-ts/protocol/ports'
import { ReadCache } from '@bcos-ts/storage-crud/internal/read-cache'
import { expect, it } from 'vitest'
import { withGuessedReads } from './guessed-reads.ts'

/** Runs a call on a server whose requests take 1 ms each. Its slots hold numbers, and 0 is absent. */
function call(valueOf: (slot: number) => number, work: (read: (slot: number) => number) => number) {
  const clock = { ms: 0, nowMs: () => clock.ms }
  const cache = new ReadCache(undefined)
  let fetched = new Set<string>()
  const view = {
    committedBlock: () => 1,
    prefetch: (keys: readonly { key: string }[]) => {
      clock.ms += 1
      fetched = new Set(keys.map(({ key }) => key))
    },
    select: (_: string, key: string) => {
      if (!fetched.has(key)) clock.ms += 1
      const value = valueOf(Number(key))
      const row = { fields: new Map([['value', String(value)]]) } as unknown as StoredRow
      return value === 0 ? [] : [row]
    },
  }
  const run = (deadline: Deadline): number => {
    const rows = cache.over(view)
    return work((slot) => {
      deadline.check()
      return Number(rows.select('c_1', String(slot))[0]?.fields.get('value') ?? 0)
    })
  }
  const deadline = createDeadline(1, () => {})
  return { result: withGuessedReads(run, { cache, deadline, limitMs: 8000 }, clock), ms: clock.ms }
}

it.each([0, 1])('adds up 20,000 slots with the value %i in few requests', (value) => {
  const { result, ms } = call(
    () => value,
    (read) => Array.from({ length: 20_000 }, (_, slot) => read(slot)).reduce((a, b) => a + b),
  )
  expect([result, ms < 300]).toEqual([20_000 * value, true])
})

it('discards an error that follows from a wrong guess, and keeps a true one', () => {
  const walk = (end: number) => (read: (slot: number) => number) => {
    let slot = 1
    while (slot !== end) if ((slot = read(slot)) === 0) throw new Error('the list ends')
    return slot
  }
  const next = (slot: number) => (slot < 3000 ? slot + 1 : 0)
  expect(call(next, walk(3000)).result).toBe(3000)
  expect(() => call(next, walk(3001))).toThrow('the list ends')
})

it('ends a loop that only a guess keeps running', () => {
  const search = (read: (slot: number) => number) => {
    let slot = 0
    while (read(slot) === 0) slot++
    return slot
  }
  expect(call((slot) => Number(slot === 300), search).result).toBe(300)
})
