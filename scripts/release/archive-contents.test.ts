// @module-tag system
/** What each archive says about itself is true: its licences, and the links of its pages. */
import { execFile, execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join, relative, sep } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { checkLinks } from '../docs/check-links.ts'

const NOTICES = 'THIRD-PARTY-NOTICES.txt'
/** Nothing connects to this address. */
const PUBLIC = 'https://git.internal/bcos-ts'
/** A text that only the code of a package has, and a holder whom its licence names. */
const MARKS: readonly (readonly [mark: string, name: string, holder: string])[] = [
  ['dangerouslySetInnerHTML', 'preact', 'Jason Miller'],
  ['u-legend', 'uplot', 'Leon Sorokin'],
  ['cm-scroller', '@codemirror/view', 'Marijn Haverbeke'],
  ['ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:', 'uqr', 'Project Nayuki'],
  ['Hash instance has been destroyed', '@noble/hashes', 'Paul Miller'],
  [String.raw`ERC20InsufficientAllowance\",`, '@openzeppelin/contracts', 'Zeppelin Group'],
]
/** Bundlers name the sources of a file in its comments, or in its source map. */
const SOURCE = /node_modules\/\.pnpm\/[^/\s]+\/node_modules\/((?:@[\w.-]+\/)?[\w.-]+)/g

const work = mkdtempSync(join(tmpdir(), 'bcos-ts-contents-'))
afterAll(() => rmSync(work, { recursive: true }))

class Archive {
  readonly name: string
  readonly files: readonly string[]
  readonly manifest: { readonly license: string; readonly files?: readonly string[] }
  readonly #folder: string

  constructor(parent: string, name: string) {
    this.name = name
    this.#folder = join(parent, name)
    this.files = readdirSync(this.#folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(this.#folder, join(entry.parentPath, entry.name)))
      .map((path) => path.replaceAll(sep, '/'))
    this.manifest = JSON.parse(this.read('package.json'))
  }

  readonly read = (file: string): string => readFileSync(join(this.#folder, file), 'utf8')

  /** The notices in the folder of a file, and in the folders above it. */
  noticesFor(file: string): string {
    return this.files
      .filter((one) => one.endsWith(NOTICES) && file.startsWith(one.slice(0, -NOTICES.length)))
      .map(this.read)
      .join('')
  }
}

/** The folders that npm would pack: of all packages, or of some. */
function write(repository: string, ...names: string[]): Archive[] {
  const parent = mkdtempSync(join(work, 'packages-'))
  const program = `import { aliasToPack, packageToPack, writePackage } from './archives.mjs'
    import { publicPackages } from '../workspace.mjs'
    const [parent, repository, ...names] = process.argv.slice(1)
    for (const name of names.length > 0 ? names : publicPackages())
      writePackage(packageToPack(name, { repository }), parent + '/' + name)
    writePackage(aliasToPack(repository), parent + '/alias')`
  const args = ['--input-type=module', '-e', program, parent, repository, ...names]
  execFileSync(process.execPath, args, { cwd: import.meta.dirname })
  return readdirSync(parent).map((name) => new Archive(parent, name))
}

describe('each archive', () => {
  let archives: readonly Archive[] = []
  beforeAll(() => void (archives = write('https://example.org/bcos-ts')), 300_000)

  it('names exactly the licences of what it contains', () => {
    for (const { name, files, manifest, read } of archives) {
      const notices = files.filter((file) => file.endsWith(NOTICES)).map(read)
      const licences = new Set([
        'Apache-2.0',
        ...(notices.join('').match(/(?<=^SPDX: ).+/gm) ?? []),
      ])
      if (files.some((file) => file.includes('soljson'))) licences.add('GPL-3.0-or-later')
      expect(new Set(manifest.license.split(' AND ')), name).toEqual(licences)
      expect(read('LICENSE'), name).toContain('Apache License')
    }
  })

  it('has the GPL and the place of the sources beside each compiler', () => {
    const licences = archives.flatMap(({ files, read }) =>
      files
        .filter((file) => file.endsWith('/soljson.js'))
        .map((file) => read(file.replace('soljson.js', 'LICENSE'))),
    )
    expect(licences).toHaveLength(4)
    for (const text of licences) {
      expect(text).toContain('GNU GENERAL PUBLIC LICENSE')
      expect(text).toMatch(/compiler ([\d.]+)\+[^]+github\.com\/ethereum\/solidity\/tree\/v\1\n/)
    }
  })

  it('has a notice for the code of others in its built files', () => {
    const found = new Set<string>()
    for (const archive of archives) {
      for (const file of archive.files.filter((one) => /^dist\/.*\.(?:c?js|css|map)$/.test(one))) {
        const code = archive.read(file)
        const marked = MARKS.filter(([mark]) => code.includes(mark))
        const named = Array.from(code.matchAll(SOURCE), ([, name = '']) => name)
        for (const name of new Set([...named, ...marked.map(([, one]) => one)])) {
          found.add(name)
          expect(archive.noticesFor(file), `${archive.name}/${file}`).toContain(`Package: ${name} `)
        }
        for (const [, , holder] of marked) expect(archive.noticesFor(file)).toContain(holder)
      }
    }
    expect([...found]).toEqual(
      expect.arrayContaining(['@noble/curves', ...MARKS.map(([, name]) => name)]),
    )
  })

  it('ships every file and heading that its pages link to', () => {
    for (const { name, files, manifest, read } of archives) {
      const isShipped = (file: string): boolean =>
        /^(?:README\.md|LICENSE|package\.json)$/.test(file) ||
        (manifest.files?.some((entry) => `${file}/`.startsWith(`${entry}/`)) ?? true)
      expect(
        files.filter((file) => !isShipped(file)),
        name,
      ).toEqual([])
      expect(checkLinks(files, read).broken, name).toEqual([])
    }
    const crud = archives.find(({ name }) => name === 'storage-crud')
    expect(crud?.read('README.md')).toContain('](manual/docs/protocol/tables.md#5-condition)')
  })
})

it('an archive links to a public repository, and then carries no pages', () => {
  const archives = write(PUBLIC, 'storage-crud')
  for (const { files, read } of archives) {
    expect(files.filter((file) => file.startsWith('manual/'))).toEqual([])
    expect(checkLinks(files, read).broken).toEqual([])
    expect(read('package.json')).not.toContain('example.org')
  }
  expect(archives.map(({ read }) => read('README.md')).join('')).toContain(
    `](${PUBLIC}/blob/main/docs/protocol/tables.md#5-condition)`,
  )
})

it('publishing refuses a placeholder address before it asks the registry', async () => {
  let requests = 0
  const registry = createServer((_, response) => {
    requests += 1
    response.destroy()
  })
  onTestFinished(() => void registry.close())
  await once(registry.listen(0, '127.0.0.1'), 'listening')
  const script = join(import.meta.dirname, 'publish.mjs')
  const flags = ['--no-build', `--registry=http://127.0.0.1:${Object(registry.address()).port}`]
  for (const address of [
    'https://example.org/a',
    'https://git.example.com/a',
    'https://a.invalid',
    'a/b',
  ]) {
    const run = promisify(execFile)(process.execPath, [script, ...flags, `--repository=${address}`])
    await expect(run).rejects.toMatchObject({
      code: 2,
      stderr: expect.stringContaining('placeholder'),
    })
  }
  expect(requests).toBe(0)
})
