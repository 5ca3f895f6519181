// @module-tag system
/** The programs of the released manual work with today's packages. `scripts/release/manual.test.ts` checks its names. */
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathOf, ROOT } from '@bcos-ts/fixtures/packages'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type Block, blocksIn, blocksOf } from './blocks.ts'
import { QUICK_GUIDES } from './pages.ts'
import { Reader } from './reader.ts'
import { prepare } from './snippets.ts'

/** The commit of the latest release. */
const RELEASE = '3318e06a'

const NEEDS_STORE = '`createOrderer` needs a `store`'

/** Each released file whose code no longer works, with the words of the changelog that give its upgrade step. */
const ANNOUNCED: Readonly<Record<string, string>> = {
  'README.md': NEEDS_STORE,
  'docs/guides/getting-started.md': 'is refused with `SDK_TIME_UNIT`',
  'docs/guides/documents.md': '`token create` refuses while clients need none',
  'packages/network/README.md': NEEDS_STORE,
  'examples/11-replicated-log/src/main.ts': NEEDS_STORE,
}

const git = (...args: string[]): string =>
  execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' })
const hasRelease = spawnSync('git', ['cat-file', '-e', RELEASE], { cwd: ROOT }).status === 0
const note = hasRelease ? '' : ` (skipped: the history lacks ${RELEASE}; run git fetch --unshallow)`
const files = hasRelease ? git('ls-tree', '-r', '--name-only', RELEASE).split('\n') : []
const released = (file: string): string => git('show', `${RELEASE}:${file}`)
const changelog = readFileSync(join(ROOT, 'CHANGELOG.md'), 'utf8')
const pages = files.filter((file) => !changelog.includes(ANNOUNCED[file] ?? '\0'))

const codeOf = (blocks: readonly Block[]): string =>
  JSON.stringify(blocks.map(({ code, marks, output }) => [code, [...marks], output]))

/** Other tests run the code of today's page, so the gate needs only the pages that have changed. */
function hasChanged(page: string): boolean {
  const today = page.replace(/^packages\/(?:[^/]+\/)?([^/]+)(?=\/README)/, (_, name: string) =>
    pathOf(name),
  )
  return (
    !existsSync(join(ROOT, today)) ||
    codeOf(blocksIn(page, released(page))) !== codeOf(blocksOf(today))
  )
}

it.skipIf(!hasRelease)(`the released examples compile${note}`, async (test) => {
  const reader = await Reader.during(test)
  const sources = pages.filter((file) => /^examples\/[^/]+\/src\//.test(file))
  for (const file of sources) reader.save(file, released(file))
  const compilerOptions = {
    module: 'nodenext',
    target: 'es2022',
    lib: ['es2023'],
    types: ['node'],
    strict: true,
    allowImportingTsExtensions: true,
    skipLibCheck: true,
    noEmit: true,
  }
  reader.save('tsconfig.json', JSON.stringify({ compilerOptions, include: ['examples'] }))
  expect(sources.length).toBeGreaterThan(10)
  expect(await reader.type('tsc')).toBe('')
})

for (const page of pages.filter((one) => QUICK_GUIDES.includes(one) && hasChanged(one))) {
  it(`follows the released ${page}`, async (test) => {
    const reader = await Reader.during(test)
    await reader.follow(blocksIn(page, released(page)).filter(({ marks }) => !marks.has('slow')))
  })
}

describe.skipIf(!hasRelease)(`the released READMEs${note}`, () => {
  let reader: Reader
  beforeAll(async () => {
    reader = await Reader.open()
    await prepare(reader)
  })
  afterAll(() => reader.shell.close())

  for (const page of pages.filter((one) =>
    /^(?:packages\/(?:[^/]+\/){1,2})?README\.md$/.test(one),
  )) {
    const programs = blocksIn(page, released(page)).filter(({ language }) => language === 'ts')
    if (programs.length > 0)
      it(`runs ${page}`, { tags: hasChanged(page) ? [] : ['long'] }, () => reader.follow(programs))
  }
})
