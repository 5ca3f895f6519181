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

const ENGLISH: Plan = [
  ['Guides', 'docs/README.md', /^docs\/guides\//],
  ['Operating', 'docs/README.md', /^docs\/operating\//],
  ['Reference', 'docs/README.md', /^docs\/reference\/(?!errors\/)/],
  ['Errors', 'docs/reference/errors.md', /^docs\/reference\/errors\//],
  ['Explanation', 'docs/README.md', /^docs\/explanation\//],
  ['Protocol', 'docs/protocol/README.md', /^docs\/protocol\//],
  ['Packages', 'docs/explanation/architecture.md', /^packages\/[^/]+\/README/],
  ['Examples', 'examples/README.md', /^examples\//],
  ['Decisions', 'docs/adr/README.md', /^docs\/adr\//],
  ['Project', 'README.md', /^(?!README)[A-Z]+\.md$/],
]

const CHINESE: Plan = [
  ['指南', 'docs/zh/README.md', /^docs\/zh\/guides\//],
  ['运维', 'docs/zh/README.md', /^docs\/zh\/operating\//],
  ['参考', 'docs/zh/README.md', /^docs\/zh\/reference\//],
]

function listSections(plan: Plan, pages: Pages): readonly Section[] {
  return plan.map(([text, contents, paths]) => {
    const order = [contents]
    rewriteLinks(contents, pages.get(contents) ?? '', (target) => {
      order.push(pages.has(target) ? target : `${target.replace(/\/$/, '')}/README.md`)
      return ''
    })
    const items = [...new Set([...order, ...pages.keys()])]
      .filter((file) => pages.has(file) && paths.test(file))
      .map((file) => {
        const [, title = file] = /^# (.+)/m.exec(pages.get(file) ?? '') ?? []
        return { text: title.replaceAll(/`|@bcos-ts\//g, ''), link: findAddress(file) }
      })
    return { text, collapsed: true, items }
  })
}

export function listSidebars(pages: Pages): Record<'english' | 'chinese', readonly Section[]> {
  return { english: listSections(ENGLISH, pages), chinese: listSections(CHINESE, pages) }
}
