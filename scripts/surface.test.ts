import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { missingComments } from './api/missing-comments.ts'
import { missingLines } from './api/outline.ts'
import { publicSources } from './api/public-types.ts'
import { publicSurface, SURFACE_FOLDER } from './api/surface.ts'

const REMEDY =
  'These lines have changed. Keep old names, and make new members optional: see docs/reference/surface/README.md'

const kept = readdirSync(SURFACE_FOLDER).filter((name) => name.endsWith('.txt'))
const ROOT = join(import.meta.dirname, '..')
const sources = publicSources(ROOT)
const now = await publicSurface(sources)

// Programs name these things. Keep an old name beside its new one, marked `@deprecated`. Where a line only says the same
// in other words, write the pages anew: pnpm docs:surface
// A line under `required members` disappears when its type requires more. Make the new member optional.
describe('what programs and files outside rely on', () => {
  it.each(kept)('is still there: %s', (name) => {
    const before = readFileSync(join(SURFACE_FOLDER, name), 'utf8')
    expect(missingLines(before, now.get(name) ?? ''), REMEDY).toEqual([])
  })

  it('has a page for everything', () => {
    expect(kept.toSorted()).toEqual([...now.keys()].toSorted())
  })
})

it('every export of an entry file has a doc comment: pnpm docs:comments lists the others', () => {
  expect(Object.fromEntries(missingComments(sources, ROOT))).toEqual({})
})

describe('a changed surface', () => {
  const before = 'function f(a: string): void\n  b?: number\nrequired members\n  Init: a\n'

  it.each([
    ['an optional argument more', before.replace('b?: number', 'b?: number\n  c?: number')],
    ['a further export', `const x = 1\n${before}`],
  ])('may have %s', (_, after) => {
    expect(missingLines(before, after)).toEqual([])
  })

  it.each([
    ['an argument that must be given', before.replace('a: string', 'a: string, c: number'), 1],
    ['a field that must be given', before.replace('Init: a', 'Init: a, b'), 1],
    ['one export fewer', before.slice(before.indexOf('required')), 1],
  ])('may not have %s', (_, after, count) => {
    expect(missingLines(before, after)).toHaveLength(count)
  })
})
