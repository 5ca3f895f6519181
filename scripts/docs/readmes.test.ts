import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { pathOf } from '../package-folders.mjs'

const ROOT = join(import.meta.dirname, '..', '..')
const CORE = [
  'crypto',
  'consensus',
  'storage-crud',
  'precompiled',
  'evm-adapter',
  'network',
  'node',
]
const SECTION = /^## (Example$|Compared with(?= \S)|Limits$|Reference$)/gm
const BOLD_FIGURE = /\*\*([\d,.]+ \([\d,.–]+\))\*\*/g

const read = (page: string): string => readFileSync(join(ROOT, page), 'utf8')
const findAll = (text: string, pattern: RegExp): string[] =>
  Array.from(text.matchAll(pattern), ([, found = '']) => found)

it('the README has fewer than 900 words, with its code and tables', () => {
  expect(read('README.md').trim().split(/\s+/).length).toBeLessThan(900)
})

it('the README has three figures of `npm run figures`, the same in Chinese', () => {
  const figures = findAll(read('README.md'), BOLD_FIGURE)
  const tables = findAll(read('docs/explanation/performance.md'), /<!-- figures: ([^]*?)<!-- end/g)
  expect(figures).toHaveLength(3)
  expect(figures.filter((figure) => !tables.join('').includes(`| ${figure} |`))).toEqual([])
  expect(findAll(read('docs/zh/README.md'), BOLD_FIGURE)).toEqual(figures)
})

it('the README has the same program in Chinese', () => {
  const program = /^```ts\n([^]*?)^```/gm
  expect(findAll(read('docs/zh/README.md'), program)).toEqual(findAll(read('README.md'), program))
})

it('the README has a row for each of the seven libraries', () => {
  expect(findAll(read('README.md'), /^\| \[`([\w-]+)`\]/gm)).toEqual(CORE)
})

it.each(CORE)('the README of %s has example, comparison, limits and reference in order', (name) => {
  const sections = findAll(read(`${pathOf(name)}/README.md`), SECTION)
  expect(sections).toEqual(['Example', 'Compared with', 'Limits', 'Reference'])
})
