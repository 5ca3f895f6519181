import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { unexplainedLosses } from './api/known-losses.ts'
import { missingComments } from './api/missing-comments.ts'
import { missingLines } from './api/outline.ts'
import { publicSources } from './api/public-types.ts'
import { entriesOf, isInternal, readRelease, releaseNames } from './api/releases.ts'
import { surfacePages } from './api/surface.ts'
import { exportsOf, typeLosses } from './api/type-losses.ts'

const REMEDY = 'Keep old names, and make new members optional: see docs/reference/releases.md'
const ROOT = join(import.meta.dirname, '..')
const sources = publicSources(ROOT)
const files = new Map(sources.modules.map(({ name, source }) => [name, source]))
const now = { program: sources.program, files }
const pages = await surfacePages()
const latest = releaseNames().at(-1)!

/** The words of all pages and examples. */
function documentedWords(): ReadonlySet<string> {
  const below = (folder: string): string[] =>
    readdirSync(join(ROOT, folder), { withFileTypes: true })
      .filter(({ name }) => !/^(?:node_modules|dist|api|\..*)$/.test(name))
      .flatMap((one) =>
        one.isDirectory() ? below(join(folder, one.name)) : join(folder, one.name),
      )
  const texts = below('.')
    .filter((path) => /\.md$|^examples.*\.ts$/.test(path))
    .map((path) => readFileSync(join(ROOT, path), 'utf8'))
  return new Set(texts.flatMap((text) => text.match(/\w+/g) ?? []))
}

// The long tests of packages.test.ts compare the types of every release with installed archives.
describe('what programs and files outside rely on', () => {
  it.each(releaseNames())('has the commands, methods and keys of %s', (release) => {
    const before = Object.entries(readRelease(release).pages)
    const missing = before.flatMap(([name, text]) => missingLines(text, pages[name] ?? ''))
    expect(missing, REMEDY).toEqual([])
  })

  // The latest release can have lost a type that programs of the one before rely on.
  it.each(releaseNames().slice(-2))('has the entries and types of %s', (release) => {
    expect(unexplainedLosses(release, now), REMEDY).toEqual([])
  })

  it('has a new value only if a page or an example uses it', () => {
    const [before, words] = [entriesOf(latest), documentedWords()]
    const old = new Set(
      [...before.files.keys()].flatMap((one) => Array.from(exportsOf(before, one).keys())),
    )
    const unused = [...files.keys()]
      .filter((entry) => !isInternal(entry))
      .flatMap((entry) =>
        [...exportsOf(now, entry)]
          .filter(([name, symbol]) => symbol.valueDeclaration !== undefined && !old.has(name))
          .filter(([name]) => !words.has(name) && !name.endsWith('Error'))
          .map(([name]) => `${entry} ${name}`),
      )
    expect(unused, 'Show it in a page, or export it from ./internal').toEqual([])
  })
})

it('finds that a custom SM2 engine for 0.3.0 does not compile with 0.4.0', () => {
  const entry = '@bcos-ts/secure-link/national'
  const { program, files: all } = entriesOf('0.3.0')
  const before = { program, files: new Map([[entry, all.get(entry)!]]) }
  expect(typeLosses(before, entriesOf('0.4.0'))).toEqual([
    `${entry} NationalLinkInit.sm2.signDigest(): is narrowed from Uint8Array<ArrayBufferLike> to Uint8Array<ArrayBuffer>`,
  ])
})

it('every export of an entry file has a doc comment: pnpm docs:comments lists the others', () => {
  expect(Object.fromEntries(missingComments(sources, ROOT))).toEqual({})
})

describe('a changed outline', () => {
  const before = 'start\n  --config <file>\n  --name <text>, to be given\nini\n  type = a; a, b\n'

  it.each([
    ['a further flag', before.replace('start\n', 'start\n  --quiet\n')],
    ['a further command', `stop\n${before}`],
    ['a further choice', before.replace('a, b', 'a, b, c')],
    ['a flag that may now be left out', before.replace(', to be given', '')],
  ])('may have %s', (_, after) => {
    expect(missingLines(before, after)).toEqual([])
  })

  it.each([
    ['a flag that must now be given', before.replace('<file>', '<file>, to be given')],
    ['another default', before.replace('= a', '= b')],
    ['one choice fewer', before.replace('a, b', 'a')],
    ['one command fewer', before.slice(before.indexOf('ini'))],
  ])('may not have %s', (_, after) => {
    expect(missingLines(before, after)).toHaveLength(1)
  })
})
