import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const ROOT = join(import.meta.dirname, '..', '..')

const pagesIn = (folder: string): string[] =>
  readdirSync(join(ROOT, folder)).filter((name) => name.endsWith('.md'))

/** Paths of English pages with those of their translations. */
const PAGES: readonly (readonly [english: string, chinese: string])[] = [
  ['README.md', 'docs/zh/README.md'],
  ['docs/README.md', 'docs/zh/contents.md'],
  ...pagesIn('docs/guides').map(
    (name) => [`docs/guides/${name}`, `docs/zh/guides/${name}`] as const,
  ),
  // Not all of these have a translation.
  ...['operating', 'reference'].flatMap((folder) =>
    pagesIn(`docs/zh/${folder}`).map(
      (name) => [`docs/${folder}/${name}`, `docs/zh/${folder}/${name}`] as const,
    ),
  ),
]

/** Levels of the headings, languages of the code blocks, and rows of the tables, in order. */
function structureOf(text: string): readonly string[] {
  const found: string[] = []
  let isCode = false
  for (const line of text.split('\n')) {
    const [, fence, language = ''] = /^\s*(`{3,})(\S*)/.exec(line) ?? []
    if (fence !== undefined) {
      if (!isCode) found.push(`code ${language}`)
      isCode = !isCode
    } else if (!isCode) {
      const [level] = /^#+(?= )/.exec(line) ?? []
      if (level !== undefined) found.push(level)
      if (line.startsWith('|')) found.push('row')
    }
  }
  return found
}

it.each(PAGES)('%s has the same structure in Chinese, and both link to each other', (...pair) => {
  const [english = '', chinese = ''] = pair.map((path) => readFileSync(join(ROOT, path), 'utf8'))
  expect(structureOf(chinese)).toEqual(structureOf(english))
  expect(english).toMatch(/^\[简体中文\]\(/m)
  expect(chinese).toMatch(/^\[English\]\(/m)
})

it('no translation is left of a page that does not exist', () => {
  expect(pagesIn('docs/zh/guides')).toEqual(pagesIn('docs/guides'))
})
