// @module-tag system
import { execFileSync } from 'node:child_process'
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, it } from 'vitest'

type Dependencies = Readonly<Record<string, string>>

interface Manifest {
  readonly name: string
  readonly dependencies?: Dependencies
  readonly optionalDependencies?: Dependencies
  readonly peerDependencies?: Dependencies
}

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts archives-'))
afterAll(() => rmSync(folder, { recursive: true }))

/** The output of a program that imports the scripts, which have no declarations. */
const evaluate = (program: string, ...args: string[]): string =>
  execFileSync(process.execPath, ['--input-type=module', '-e', program, ...args], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  })

it('writes the bytes of `npm pack`, without entries for folders', () => {
  const source = join(folder, 'source')
  const paths = ['bin/run.js', `${'deep/'.repeat(30)}${'long'.repeat(30)}.js`, 'package.json']
  const manifest = { name: 'sample', version: '1.0.0', bin: { sample: 'bin/run.js' } }
  for (const path of paths) {
    mkdirSync(dirname(join(source, path)), { recursive: true })
    writeFileSync(join(source, path), `${JSON.stringify(manifest, null, 2)}\n`)
  }
  chmodSync(join(source, 'bin/run.js'), 0o775)
  evaluate(
    `import { cpSync } from 'node:fs'
    import { writeArchives } from './archives.mjs'
    const copy = (to) => cpSync(process.argv[1], to, { recursive: true })
    writeArchives([{ manifest: ${JSON.stringify(manifest)}, copy }], process.argv[2])`,
    source,
    folder,
  )
  execFileSync('npm', ['pack', '--silent', '--cache=../cache'], { cwd: source })
  const archive = 'sample-1.0.0.tgz'
  expect(readFileSync(join(folder, archive))).toEqual(readFileSync(join(source, archive)))
  const entries = execFileSync('tar', ['-tzf', archive], { cwd: folder, encoding: 'utf8' })
  expect(entries.trim().split('\n').toSorted()).toEqual(paths.map((one) => `package/${one}`))
})

it('gives no manifest a compiler, and the command an exact version of all that it needs', () => {
  const manifests: readonly Manifest[] = JSON.parse(
    evaluate(`import { packageToPack } from './archives.mjs'
    import { publicPackages } from '../workspace.mjs'
    console.log(JSON.stringify(publicPackages().map((name) => packageToPack(name).manifest)))`),
  )
  const named = manifests.flatMap((one) =>
    Object.entries({ ...one.dependencies, ...one.optionalDependencies, ...one.peerDependencies }),
  )
  expect(named.filter((entry) => /^solc|npm:solc@/.test(entry.join()))).toEqual([])
  const cli = manifests.find(({ name }) => name === '@bcos-ts/cli')
  const pinned = { ...cli?.dependencies, ...cli?.optionalDependencies }
  expect(Object.values(pinned).filter((one) => !/^(?:npm:.+@)?[\d.]+$/.test(one))).toEqual([])
  // Only other packages of others need these two.
  expect(cli?.dependencies).toHaveProperty('abstract-level')
  expect(cli?.optionalDependencies).toHaveProperty('msgpackr')
})
