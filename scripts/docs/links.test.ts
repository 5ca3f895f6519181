import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { describe, expect, it } from 'vitest'
import { listSourceFiles } from '../source-files.ts'
import { checkLinks } from './check-links.ts'

const ROOT = join(import.meta.dirname, '..', '..')

const checkTexts = (texts: Readonly<Record<string, string>>) =>
  checkLinks(Object.keys(texts), (file) => texts[file] ?? '')

describe('the Markdown files of the repository', () => {
  const files = listSourceFiles(ROOT)
    // Changesets are input of the release tool, not pages.
    .filter((file) => !file.startsWith('.changeset/'))
  const { broken, unreachable } = checkLinks(files, (file) =>
    readFileSync(join(ROOT, file), 'utf8'),
  )

  it('link only to tracked files, headings, and folders with a README', () => {
    expect(broken).toEqual([])
  })

  it('can all be reached from README.md', () => {
    expect(files).toContain('README.md')
    expect(unreachable).toEqual([])
  })
})

/** A path in a code span that leads into the sources of a package or into the scripts, such as `node-parts/rpc/src/access`. */
const SOURCE_PATH =
  /`((?:packages\/|scripts\/|(?:[a-z\d-]+\/){1,2}(?:src|test|bench|programs)\b)[\w./-]*)`/g
/** Such paths also lie in the folder of a node, in the reader's Hardhat project, and in the official SDK for Node.js. */
const OF_OTHERS = /\.sh$|^scripts\/transfers\.ts$|^packages\/api\b/

it('the pages name only source files and folders that exist', () => {
  const files = listSourceFiles(ROOT)
  const known = new Set<string>()
  for (const file of files) {
    for (let path = file; path !== '.'; path = posix.dirname(path)) known.add(path)
  }
  const named = files
    .filter((file) => file.endsWith('.md'))
    .flatMap((page) =>
      Array.from(readFileSync(join(ROOT, page), 'utf8').matchAll(SOURCE_PATH), ([, path = '']) => ({
        page,
        path: path.replace(/\/$/, ''),
      })),
    )
    .filter(({ path }) => !OF_OTHERS.test(path))
  const missing = named.filter(({ page, path }) =>
    ['.', 'packages', posix.dirname(page)].every((start) => !known.has(posix.join(start, path))),
  )
  expect(named).toContainEqual({ page: 'CONTRIBUTING.md', path: 'node-parts/rpc/src/methods' })
  expect(missing).toEqual([])
})

it('the page on trust quotes tests that exist', () => {
  const folder = join(ROOT, 'docs', 'explanation')
  const page = readFileSync(join(folder, 'what-you-must-trust.md'), 'utf8')
  const quotes = [...page.matchAll(/\[([^\]]+)\]\(([^)]+\.test\.ts)\)/g)]
  const missing = quotes.filter(
    ([, title = '', file = '']) => !readFileSync(join(folder, file), 'utf8').includes(title),
  )
  expect(quotes).not.toEqual([])
  expect(missing.map(([link]) => link)).toEqual([])
})

describe('checkLinks', () => {
  it('reports missing files and headings, bare folders, and pages that only link to each other', () => {
    const result = checkTexts({
      'README.md': '[a](gone.md) [b](docs#gone) [c](src/) ![d](gone.png)\n\n[e]: lost.md',
      'docs/README.md': '# Docs\n```sh\n# gone\n```\n<img src="gone.svg">',
      'src/main.ts': '',
      'one.md': '[two](two.md)',
      'two.md': '[one](one.md)',
    })
    expect(result.broken).toEqual([
      'README.md: gone.md: no such file',
      'README.md: docs#gone: no such heading',
      'README.md: src/: a folder without a README',
      'README.md: gone.png: no such file',
      'README.md: lost.md: no such file',
      'docs/README.md: gone.svg: no such file',
    ])
    expect(result.unreachable).toEqual(['one.md', 'two.md'])
  })

  it('accepts the anchors of GitHub, and ignores code and other sites', () => {
    const result = checkTexts({
      'README.md': [
        '# Beside the C++ node',
        '## 2. `tx_pool`, [limits](#2-tx_pool-limits)',
        '## 国密（SM2）：证书',
        '## Beside the C++ node',
        '[a](#beside-the-c-node) [b](#beside-the-c-node-1) [c](#国密sm2证书)',
        `[d](#${encodeURIComponent('国密sm2证书')}) \`f[0](x)\` [e](https://example.org/gone)`,
      ].join('\n'),
    })
    expect(result).toEqual({ broken: [], unreachable: [] })
  })
})
