import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { publicModules } from './api/modules.ts'

const ROOT = join(import.meta.dirname, '..')
const names = [...new Set(publicModules(ROOT).map(({ packageName }) => packageName))]
const manifestIn = (folder: string) =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
const { license, engines } = manifestIn(ROOT)

it.each(names)('the manifest of %s is complete', (name) => {
  const manifest = manifestIn(join(ROOT, 'packages', name))
  expect(manifest).toMatchObject({
    name: `@bcos-ts/${name}`,
    version: expect.stringMatching(/^\d+\.\d+\.\d+/),
    description: expect.stringMatching(/\w \w/),
    keywords: expect.arrayContaining(['fisco-bcos', 'blockchain']),
    license,
    files: expect.arrayContaining(['dist', 'src', '!**/*.test.ts']),
    type: 'module',
    types: manifest.exports['.'].types,
    exports: { './package.json': './package.json' },
    engines,
  })
  // The scripts that pack know paths, and exclusions by suffix.
  expect(manifest.files.filter((one: string) => !/^(?:!\*\*\/\*)?[\w./-]+$/.test(one))).toEqual([])
})

describe('the archive', { tags: 'long' }, () => {
  let folder = ''
  const archiveOf = (name: string): string =>
    join(folder, `bcos-ts-${name}-${manifestIn(join(ROOT, 'packages', name)).version}.tgz`)

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'bcos-ts-archives-'))
    execFileSync(process.execPath, [join(ROOT, 'scripts', 'pack.mjs'), folder, '--no-build'])
  })
  afterAll(() => rmSync(folder, { recursive: true }))

  it.each(names)('of %s has licence and README, and no tests or other packages', (name) => {
    const files = execFileSync('tar', ['-tzf', archiveOf(name)], { encoding: 'utf8' }).split('\n')
    expect(files).toEqual(expect.arrayContaining(['package/LICENSE', 'package/README.md']))
    expect(files.filter((file) => /node_modules|\.test\.ts$|tsbuildinfo/.test(file))).toEqual([])
  })

  it.each(names)('of %s passes publint --strict', async (name) => {
    const { publint } = await import('publint')
    const tarball = new Uint8Array(readFileSync(archiveOf(name))).buffer
    const { messages } = await publint({ pack: { tarball }, strict: true, level: 'warning' })
    expect(messages).toEqual([])
  })

  it.each(names)('of %s passes the ESM profile of attw', async (name) => {
    const { checkPackage, createPackageFromTarballData } = await import('@arethetypeswrong/core')
    const result = await checkPackage(createPackageFromTarballData(readFileSync(archiveOf(name))))
    const problems = result.types === false ? [{ kind: 'no types' }] : result.problems
    const isForCommonJs = (problem: object): boolean =>
      'resolutionKind' in problem &&
      ['node10', 'node16-cjs'].includes(String(problem.resolutionKind))
    expect(problems.filter((problem) => !isForCommonJs(problem))).toEqual([])
  })
})
