import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import { IdFilter } from './id-filter.ts'

const idsOf = (name: string): string[] =>
  Array.from({ length: 2000 }, (_, at) =>
    createHash('sha256').update(`${name} ${at}`).digest('hex').slice(0, 32),
  )

it('calls no stored id absent, also none that arrives while it loads', async () => {
  const [stored, arriving] = [idsOf('stored'), idsOf('arriving')]
  const filter: IdFilter = new IdFilter(async function* () {
    for (const [at, id] of stored.entries()) {
      expect(filter.isAbsent(id)).toBe(false)
      filter.add(arriving[at]!)
      yield [id]
    }
  })
  await Promise.all(stored.map(() => filter.noteMiss()))
  expect([...stored, ...arriving].filter((id) => filter.isAbsent(id))).toEqual([])
  expect(idsOf('other').filter((id) => !filter.isAbsent(id))).toEqual([])
})
