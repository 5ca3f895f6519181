/**
 * Where a file of the repository lies in the site, and how links reach it there.
 * @module
 */
import { posix } from 'node:path'

export const ERRORS = 'docs/reference/errors.md'

/** A fenced block, a comment that starts a line, a link, or a code span. Code is matched so that nothing inside it is. */
const PART =
  /^ *(`{3,})[^]*?^ *\1 *$|^ *<!--[^]*?-->|\[((?:`[^`\n]*`|[^[\]`])*)\]\(([^\s)]+)\)|(`+)[^\n]*?\4/gm
const EXTERNAL = /^(?:[a-z][a-z\d+.-]*:|\/\/|#)/i
const IMAGE = /\.(?:png|svg)$/

/** The path of a file below the sources of the site. */
export function locate(file: string): string {
  if (file === 'docs/README.md') return 'contents.md'
  // It would take the place of its folder's README.
  if (file.endsWith('/index.md')) return locate(file.replace(/index\.md$/, 'the-index.md'))
  const path = file.replace(/^docs\//, '')
  if (file.endsWith('.md')) return path.replace(/README\.md$/, 'index.md')
  // A browser shows text files, and would download most others.
  return IMAGE.test(file) ? path : `public/files/${file.replaceAll(/(^|\/)\./g, '$1')}.txt`
}

/** The address of a file in the site. */
export function findAddress(file: string): string {
  return `/${locate(file).replace(/^public\//, '')}`
}

/** Removes the comments of a page and replaces its relative links. `replace` gets the path from the root, the anchor and the text. */
export function rewriteLinks(
  file: string,
  text: string,
  replace: (target: string, anchor: string, label: string) => string,
): string {
  return text.replaceAll(PART, (part: string, ...groups: (string | undefined)[]) => {
    const [, label = '', link] = groups
    if (part.trimStart().startsWith('<!--')) return ''
    if (link === undefined || EXTERNAL.test(link)) return part
    const [path = '', anchor] = link.split('#')
    const target = posix.join(file, '..', decodeURIComponent(path))
    return `[${label}](${replace(target, anchor === undefined ? '' : `#${anchor}`, label)})`
  })
}
