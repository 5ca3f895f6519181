// Writes the sources of the site into site/pages: the Markdown files of the repository, the files that they link to, and the generated reference.
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { listSourceFiles } from '../../source-files.ts'
import { errorPages } from '../error-pages.ts'
import { addCommandTables, CONSOLE } from './console-page.ts'
import { ERRORS, findAddress, locate, rewriteLinks } from './pages.ts'
import { listSidebars } from './sidebar.ts'

const ROOT = join(import.meta.dirname, '..', '..', '..')
const FOLDER = join(ROOT, 'site', 'pages')

function write(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(FOLDER, path)), { recursive: true })
  writeFileSync(join(FOLDER, path), content)
}

const pages = new Map(
  listSourceFiles(ROOT)
    .filter((file) => file.endsWith('.md') && !file.startsWith('.'))
    .map((file) => [file, readFileSync(join(ROOT, file), 'utf8')]),
)

pages.set(CONSOLE, addCommandTables(pages.get(CONSOLE) ?? ''))

const errorAddresses = new Map<string, string>()
for (const { name, title, codes, text } of errorPages()) {
  const file = `docs/reference/errors/${name}`
  pages.set(file, text)
  pages.set(ERRORS, `${pages.get(ERRORS)}\n- [${title}](errors/${name})`)
  for (const code of codes) {
    errorAddresses.set(`\`${code}\``, `${findAddress(file)}#${code.toLowerCase()}`)
  }
}

/** The address of a link's target. A file that is no page is copied into the site. */
function publish(target: string, anchor: string, label: string): string {
  if (target === ERRORS) return errorAddresses.get(label) ?? findAddress(target) + anchor
  if (pages.has(target)) return findAddress(target) + anchor
  const path = join(ROOT, target)
  if (statSync(path).isDirectory()) return findAddress(posix.join(target, 'README.md')) + anchor
  write(locate(target), readFileSync(path))
  return findAddress(target)
}

rmSync(FOLDER, { recursive: true, force: true })
for (const [file, text] of pages) write(locate(file), rewriteLinks(file, text, publish))
write('sidebars.json', JSON.stringify(listSidebars(pages)))
