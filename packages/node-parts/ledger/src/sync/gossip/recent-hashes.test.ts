import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import { RecentHashes } from './recent-hashes.ts'

const hashes = Array.from({ length: 300_000 }, (_, i) =>
  createHash('sha256').update(String(i)).digest('hex'),
)

it('knows the latest hashes, forgets old ones and invents none', () => {
  const recent = new RecentHashes()
  const known = (some: readonly string[]) => some.filter((hash) => recent.has(hash)).length
  expect(known(['0'.repeat(64), 'f'.repeat(64)])).toBe(0)
  for (const hash of hashes.slice(0, 250_000)) recent.add(hash)
  expect(known(hashes.slice(249_000, 250_000))).toBe(1000)
  expect(known(hashes.slice(0, 1000))).toBeLessThan(10)
  expect(known(hashes.slice(250_000))).toBe(0)
})

it('distinguishes hashes that differ in one of their first 21 digits', () => {
  const recent = new RecentHashes()
  recent.add('1'.repeat(64))
  for (let at = 0; at < 21; at++) {
    for (const digit of '023456789abcdef') {
      expect(recent.has(('1'.repeat(at) + digit).padEnd(64, '1'))).toBe(false)
    }
  }
})
