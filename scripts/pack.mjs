// `npm run pack [FOLDER]`: writes an archive of each package that npm, pnpm and yarn install without a registry that has it.
// A package cannot ask a registry for its neighbours, so their built files stand in its dist/node_modules, where its own
// code finds them first. What they need from others becomes a dependency of the package itself.
import { spawnSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { ensureBuilt, neighboursOf, pnpm, SCOPE } from './workspace.mjs'

const ROOT = join(import.meta.dirname, '..')

/** Every package as pnpm publishes it, unpacked, by its name. */
function publishedPackages(work) {
  const archives = join(work, 'archives')
  const code = pnpm(
    [
      '--recursive',
      '--filter',
      './packages/*',
      '--filter',
      '!@bcos-ts/e2e',
      'exec',
      'pnpm',
      'pack',
      '--pack-destination',
      archives,
    ],
    {
      stdio: ['ignore', 'ignore', 'inherit'],
    },
  )
  if (code !== 0) throw new Error('pnpm cannot pack the packages; the lines above say why')
  const packages = new Map()
  for (const archive of readdirSync(archives)) {
    const folder = join(work, archive.replace(/\.tgz$/, ''))
    mkdirSync(folder)
    tar(['-xzf', join(archives, archive), '-C', folder, '--strip-components=1'])
    const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
    packages.set(manifest.name, { folder, manifest, archive })
  }
  return packages
}

function tar(args) {
  const { status, error } = spawnSync('tar', args, { stdio: 'inherit' })
  if (status !== 0) throw new Error(`tar failed: ${error?.message ?? `exit code ${status}`}`)
}

/** Puts a package and its neighbours into a folder named `package`, as archives have it. */
function assemble(name, packages, into) {
  const { folder, manifest } = packages.get(name)
  const neighbours = [...neighboursOf(name.slice(SCOPE.length))].map((one) => SCOPE + one)
  cpSync(folder, into, { recursive: true })
  for (const neighbour of neighbours) {
    const from = packages.get(neighbour)
    const to = join(into, 'dist', 'node_modules', neighbour)
    for (const part of ['package.json', 'dist', 'artifacts', 'contracts', 'prebuilds']) {
      const source = join(from.folder, part)
      if (existsSync(source)) cpSync(source, join(to, part), { recursive: true })
    }
  }
  const all = [name, ...neighbours].flatMap((one) =>
    Object.entries(packages.get(one).manifest.dependencies ?? {}),
  )
  const dependencies = Object.fromEntries(
    all
      .filter(([dependency]) => !dependency.startsWith(SCOPE))
      .toSorted(([a], [b]) => (a < b ? -1 : 1)),
  )
  const { devDependencies: _, scripts: __, ...rest } = manifest
  writeFileSync(
    join(into, 'package.json'),
    `${JSON.stringify({ ...rest, dependencies }, null, 2)}\n`,
  )
}

ensureBuilt()
const output = resolve(process.argv[2] ?? join(ROOT, 'archives'))
const work = mkdtempSync(join(tmpdir(), 'bcos-ts-pack-'))
try {
  console.log('Packing all packages, which takes a minute or two …')
  mkdirSync(join(work, 'archives'))
  const packages = publishedPackages(work)
  mkdirSync(output, { recursive: true })
  for (const [name, { archive }] of packages) {
    const stage = join(work, 'stage')
    assemble(name, packages, join(stage, 'package'))
    tar(['-czf', join(output, archive), '-C', stage, 'package'])
    rmSync(stage, { recursive: true })
  }
  console.log(`${packages.size} archives are in ${output}`)
} finally {
  rmSync(work, { recursive: true, force: true })
}
