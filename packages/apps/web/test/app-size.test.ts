import { readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'

const APP = join(import.meta.dirname, '..', 'dist', 'app')
const FIRST_BYTES_MAX = 200_000
/** With what loads on demand: the first pages of the roles, the pages of lists, contracts and tables, the editor, the charts, the prover and the vault of hidden payments, and the caller of the compilers. */
const BYTES_MAX = 600_000
/** References of the page, and imports that are not dynamic. */
const NEEDED = /(?:\b(?:src|href)=|\bfrom\s*|\bimport\s*)["'`](\.\/[^"'`]+)["'`]/g

const textOf = (name: string): string => readFileSync(join(APP, name), 'utf8')
const bytesOf = (names: Iterable<string>): number =>
  [...names].reduce((sum, name) => sum + gzipSync(textOf(name)).length, 0)

it('the first page loads little, and no editor', () => {
  const first = new Set(['index.html'])
  for (const name of first) {
    for (const [, path = ''] of textOf(name).matchAll(NEEDED)) {
      first.add(posix.join(posix.dirname(name), path))
    }
  }
  expect(bytesOf(first)).toBeGreaterThan(50_000)
  expect(bytesOf(first)).toBeLessThan(FIRST_BYTES_MAX)
  expect([...first].filter((name) => textOf(name).includes('cm-scroller'))).toEqual([])
})

it('all built pages are small, and take nothing from other servers', () => {
  // No page loads the text file with the licences.
  const files = readdirSync(APP, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /\.(?!txt)\w+$/.test(name),
  )
  expect(bytesOf(files)).toBeLessThan(BYTES_MAX)
  const addresses = files.flatMap(
    (name) => textOf(name).match(/(?:src|href|url)\W{1,3}https?:[^"')]+/g) ?? [],
  )
  expect(addresses).toEqual([])
})
