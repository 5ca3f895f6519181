import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { installEachAlone, loadFailures, typeErrors } from '../api/installed.ts'
import { publicModules } from '../api/modules.ts'
import { folderOf, pathOf } from '../package-folders.mjs'

const ROOT = join(import.meta.dirname, '..', '..')
const names = [...new Set(publicModules().map(({ packageName }) => packageName))]
const manifestIn = (folder: string) =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
const { homepage, license, engines } = manifestIn(ROOT)

it.each(names)('the manifest of %s is complete', (name) => {
  const manifest = manifestIn(folderOf(name))
  expect(manifest).toMatchObject({
    name: `@bcos-ts/${name}`,
    version: manifestIn(folderOf('cli')).version,
    description: expect.stringMatching(/\w \w/),
    keywords: expect.arrayContaining(['fisco-bcos', 'blockchain']),
    // `node scripts/release/set-repository.mjs URL` writes these five.
    homepage: `${homepage}/tree/main/${pathOf(name)}#readme`,
    bugs: `${homepage}/issues`,
    repository: { type: 'git', url: `git+${homepage}.git`, directory: pathOf(name) },
    publishConfig: { access: 'public' },
    license,
    files: expect.arrayContaining(['dist', 'src', '!**/*.test.ts']),
    type: 'module',
    exports: { './package.json': './package.json' },
    engines,
  })
  expect(manifest.types).toBe(manifest.exports['.']?.types)
  // The scripts that pack know paths, and exclusions by suffix.
  expect(manifest.files.filter((one: string) => !/^(?:!\*\*\/\*)?[\w./-]+$/.test(one))).toEqual([])
})

const needs = (name: string): readonly string[] => {
  const manifest = manifestIn(folderOf(name))
  const all = {
    ...manifest.dependencies,
    ...manifest.devDependencies,
    ...manifest.peerDependencies,
  }
  return names.filter((other) => `@bcos-ts/${other}` in all)
}

it('the manifests have the fields that follow from their entries', () => {
  const args = [join(ROOT, 'scripts', 'build', 'sync-manifests.mjs'), '--check']
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({
    status: 0,
    stderr: '',
  })
})

it('turbo builds every package before the tests of one, because fixtures can import any', () => {
  const built = new Set(['cli', 'testing'])
  for (const one of built) for (const other of needs(one)) built.add(other)
  expect([...built].toSorted()).toEqual(names.toSorted())
})

it('no package depends on itself through others, not even for its tests', () => {
  const left = new Map(names.map((name) => [name, needs(name)]))
  for (const _ of names)
    for (const [name, others] of left) if (!others.some((one) => left.has(one))) left.delete(name)
  expect([...left.keys()]).toEqual([])
})

describe('the archive', { tags: 'long' }, () => {
  let folder = ''
  const archiveOf = (name: string): string =>
    join(folder, `bcos-ts-${name}-${manifestIn(folderOf(name)).version}.tgz`)

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'bcos-ts-archives-'))
    execFileSync(process.execPath, [
      join(ROOT, 'scripts', 'release', 'pack.mjs'),
      folder,
      '--no-build',
    ])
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

  it.each(names)(
    'of %s passes attw, also with the resolution of `"module": "commonjs"`',
    async (name) => {
      const { checkPackage, createPackageFromTarballData } = await import('@arethetypeswrong/core')
      const result = await checkPackage(createPackageFromTarballData(readFileSync(archiveOf(name))))
      const problems = result.types === false ? [{ kind: 'no types' }] : result.problems
      const isForCommonJs = (problem: object): boolean =>
        'resolutionKind' in problem && problem.resolutionKind === 'node16-cjs'
      expect(problems.filter((problem) => !isForCommonJs(problem))).toEqual([])
    },
  )

  describe('of each package, installed alone,', () => {
    let projects = ''

    beforeAll(async () => {
      projects = join(folder, 'projects')
      const specifierOf = (name: string): string => `file:${archiveOf(name)}`
      const overrides = Object.fromEntries(
        names.map((one) => [`@bcos-ts/${one}`, specifierOf(one)]),
      )
      await installEachAlone(projects, specifierOf, { overrides, preferOffline: true })
    })

    it('loads with every entry', async () => {
      expect(await loadFailures(projects)).toBe('')
    })

    it('compiles under `strict`, without `skipLibCheck`', () => {
      expect(typeErrors(projects)).toEqual([])
    })
  })
})
