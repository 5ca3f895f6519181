/** Follows the relative links of Markdown pages, in the repository or in an archive. */
import { posix } from 'node:path'

const CODE_BLOCK = /^ *(`{3,}|~{3,})[^]*?^ *\1 *$/gm
const COMMENT = /^<!--[^]*?-->/gm
const CODE_SPAN = /(`+)[^\n]*?\1/g
const HEADING = /^#{1,6} +(.+?)(?: +#+)? *$/gm
const HTML_ANCHOR = /<a [^>]*?(?:id|name)="([^"]+)"/g
/** Inline links and images, definitions of reference links, and attributes of HTML. */
const LINK = /\]\(<?([^\s)>]+)[^)]*\)|^\[[^\]^]+\]: +(\S+)$|<[^>]* (?:href|src)="([^"]+)"/gm
const EXTERNAL = /^(?:[a-z][a-z\d+.-]*:|\/\/)/i

interface Page {
  readonly anchors: ReadonlySet<string>
  /** Relative links, as they are written. */
  readonly links: readonly string[]
}

/** The anchors that GitHub gives to the headings of a text. A repeated heading gets a number. */
function anchorsOf(prose: string): ReadonlySet<string> {
  const anchors = new Set<string>()
  for (const [, heading = ''] of prose.matchAll(HEADING)) {
    const slug = heading
      .replaceAll(/\[([^\]]*)\]\([^)]*\)/g, '$1')
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{M}\p{Nd}\p{Pc} -]/gu, '')
      .replaceAll(' ', '-')
    let anchor = slug
    for (let count = 1; anchors.has(anchor); count++) anchor = `${slug}-${count}`
    anchors.add(anchor)
  }
  for (const [, name = ''] of prose.matchAll(HTML_ANCHOR)) anchors.add(name)
  return anchors
}

function parsePage(text: string): Page {
  const prose = text.replaceAll(CODE_BLOCK, '').replaceAll(COMMENT, '')
  const links = Array.from(
    prose.replaceAll(CODE_SPAN, 'code').matchAll(LINK),
    ([, inline, defined, attribute]) => inline ?? defined ?? attribute ?? '',
  )
  return { anchors: anchorsOf(prose), links: links.filter((link) => !EXTERNAL.test(link)) }
}

/** Follows every link of the Markdown files among `files`, which are paths from the root. */
export function checkLinks(
  files: readonly string[],
  read: (file: string) => string,
): Record<'broken' | 'unreachable', string[]> {
  const known = new Set(files)
  const pages = new Map(
    files.filter((file) => file.endsWith('.md')).map((file) => [file, parsePage(read(file))]),
  )

  /** A link to a folder leads to its README. */
  function follow(from: string, link: string): { file: string; problem?: string } {
    const [path = '', anchor] = link.split('#').map(decodeURIComponent)
    const target = path === '' ? from : posix.join(from, '..', path)
    const file = known.has(target) ? target : posix.join(target, 'README.md')
    if (!known.has(file)) {
      const isFolder = files.some((one) => one.startsWith(posix.join(target, '/')))
      return { file, problem: isFolder ? 'a folder without a README' : 'no such file' }
    }
    const isMissing = anchor !== undefined && pages.get(file)?.anchors.has(anchor) === false
    return isMissing ? { file, problem: 'no such heading' } : { file }
  }

  const broken = [...pages].flatMap(([from, { links }]) =>
    links.flatMap((link) => {
      const { problem } = follow(from, link)
      return problem === undefined ? [] : [`${from}: ${link}: ${problem}`]
    }),
  )
  // The loop also visits the pages that it adds.
  const reached = new Set(['README.md'])
  for (const from of reached) {
    for (const link of pages.get(from)?.links ?? []) reached.add(follow(from, link).file)
  }
  return { broken, unreachable: [...pages.keys()].filter((file) => !reached.has(file)) }
}
