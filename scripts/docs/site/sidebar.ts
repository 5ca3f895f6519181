/**
 * The sidebars of the site. They follow the tables of contents that readers of the repository use.
 * @module
 */
import { findAddress, rewriteLinks } from './pages.ts'

type Pages = ReadonlyMap<string, string>

export interface Section {
  readonly text: string
  readonly collapsed: true
  readonly items: readonly { readonly text: string; readonly link: string }[]
}

/** Name, the page whose links give the order, and the paths that belong to the section. */
type Plan = readonly (readonly [name: string, contents: string, paths: RegExp])[]

/** The sections that follow the manual in the English sidebar. */
const APPENDICES: Plan = [
  ['Errors', 'docs/reference/errors.md', /^docs\/reference\/errors\//],
  ['Protocol', 'docs/protocol/README.md', /^docs\/protocol\//],
  ['Packages', 'packages/README.md', /^packages\/(?:[^/]+\/){0,2}README/],
  ['Examples', 'examples/README.md', /^examples\//],
  ['Decisions', 'docs/adr/README.md', /^docs\/adr\//],
  ['Project', 'README.md', /^(?!README)[A-Z]+\.md$/],
]

/** The pages that `text`, a part of the page `file`, links to, in order. */
function listLinkedPages(file: string, text: string, pages: Pages): readonly string[] {
  const linked: string[] = []
  rewriteLinks(file, text, (target) => {
    linked.push(pages.has(target) ? target : `${target.replace(/\/$/, '')}/README.md`)
    return ''
  })
  return linked.filter((page) => pages.has(page))
}

function sectionOf(text: string, files: readonly string[], pages: Pages): Section {
  const items = [...new Set(files)].map((file) => {
    const [, title = file] = /^# (.+)/m.exec(pages.get(file) ?? '') ?? []
    return { text: title.replaceAll(/`|@bcos-ts\//g, ''), link: findAddress(file) }
  })
  return { text, collapsed: true, items }
}

/** One section for each heading of the manual's index, with the linked pages that match `paths`. */
function listManual(index: string, paths: RegExp, pages: Pages): readonly Section[] {
  const [, ...parts] = (pages.get(index) ?? '').split(/^## /m)
  return parts
    .map((part) => {
      const files = listLinkedPages(index, part, pages).filter((file) => paths.test(file))
      return sectionOf(part.slice(0, part.indexOf('\n')), files, pages)
    })
    .filter(({ items }) => items.length > 0)
}

function listAppendices(pages: Pages): readonly Section[] {
  return APPENDICES.map(([text, contents, paths]) => {
    const linked = listLinkedPages(contents, pages.get(contents) ?? '', pages)
    const files = [contents, ...linked, ...pages.keys()].filter((file) => paths.test(file))
    return sectionOf(text, files, pages)
  })
}

export function listSidebars(pages: Pages): Record<'english' | 'chinese', readonly Section[]> {
  return {
    english: [...listManual('docs/README.md', /^(?!docs\/zh\/)/, pages), ...listAppendices(pages)],
    chinese: listManual('docs/zh/contents.md', /^docs\/zh\//, pages),
  }
}
