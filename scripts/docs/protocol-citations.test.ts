import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'

const ROOT = join(import.meta.dirname, '..', '..')
const PAGES = join(ROOT, 'docs', 'protocol')

/** `protocol/state §5, §6`: a page and sections of it. */
const CITATION = /\bprotocol\/([a-z0-9-]+)((?:,? §\d+)*)(?![\w./-])/g
const HEADING = /^## (\d+)\. /gm

const SKIPPED: ReadonlySet<string> = new Set(['node_modules', 'dist', 'vectors'])

function filesBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return SKIPPED.has(entry.name) ? [] : filesBelow(path)
    return /\.(?:ts|mjs|md|txt)$/.test(entry.name) ? [path] : []
  })
}

const sectionsOf = new Map(
  readdirSync(PAGES).map((file) => {
    const text = readFileSync(join(PAGES, file), 'utf8')
    const numbers = [...text.matchAll(HEADING)].map(([, number = '']) => number)
    return [file.replace(/\.md$/, ''), new Set(numbers)]
  }),
)

function* brokenCitations(): Generator<string> {
  for (const file of ['packages', 'scripts', 'docs'].flatMap((name) =>
    filesBelow(join(ROOT, name)),
  )) {
    for (const [citation, page = '', sections = ''] of readFileSync(file, 'utf8').matchAll(
      CITATION,
    )) {
      const known = sectionsOf.get(page)
      // Folders have this name too: only what names a section is surely a citation.
      if (known === undefined && sections === '') continue
      const missing = (sections.match(/\d+/g) ?? []).filter((number) => known?.has(number) !== true)
      if (missing.length > 0) yield `${file}: ${citation}`
    }
  }
}

describe('the protocol reference', () => {
  it('has every section that comments and pages cite', () => {
    expect([...brokenCitations()]).toEqual([])
  })

  it('has pages whose links to each other lead somewhere', () => {
    const broken: string[] = []
    for (const [page] of sectionsOf) {
      const text = readFileSync(join(PAGES, `${page}.md`), 'utf8')
      for (const [link, target = '', section] of text.matchAll(
        /\]\((?:([a-z0-9-]+)\.md)?(?:#(\d+)-[^)]*)?\)/g,
      )) {
        const known = sectionsOf.get(target === '' ? page : target)
        if (known === undefined || (section !== undefined && !known.has(section))) {
          broken.push(`${page}: ${link}`)
        }
      }
    }
    expect(broken).toEqual([])
  })
})
