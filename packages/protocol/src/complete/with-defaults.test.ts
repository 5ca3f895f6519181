import { expect, it } from 'vitest'
import { completeChain, completePool, completeSync, dropsForWork } from './group-parts.ts'

class OlderPool {
  #count = 3

  size(): number {
    return this.#count++
  }
}

it('gives an older part the methods that it lacks, and leaves it unchanged', () => {
  const older = Object.freeze(new OlderPool())
  const pool = completePool(older)
  expect([pool.size(), { ...pool }.size(), pool.nextNonce('ab'.repeat(20))]).toEqual([3, 4, 0n])
  expect(dropsForWork(pool)).toBe(false)
  expect('nextNonce' in older).toBe(false)
  expect(completePool(older)).toBe(pool)
})

it('returns a part with all methods itself', () => {
  const chain = { firstBlock: () => 7, addOlder: async () => {} }
  expect(completeChain(chain)).toBe(chain)
})

it('calls the former name of a method', () => {
  const hastened: unknown[] = []
  completeSync({ hasten: (hashes) => void hastened.push(hashes) }).prioritize(['ab'])
  expect(hastened).toEqual([['ab']])
})

it('names a missing method for which nothing can stand in', () => {
  expect(() => completeChain({}).addOlder([])).toThrow(/chain is an older part.*addOlder/)
})
