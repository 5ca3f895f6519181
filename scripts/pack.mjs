// `npm run pack -- [FOLDER] [PACKAGE …] [--no-build]`: writes an archive of each package, or of some and of those that they need.
// No registry has these packages, so an archive names the archives of its dependencies by path, and a project gets one copy
// of each. npm reads such a path from the folder of the archive, pnpm from the project. `../FOLDER/NAME.tgz` suits both for a
// project next to the folder. Other projects with pnpm, and all with yarn, run set-resolutions.mjs.
import { execFileSync } from 'node:child_process'
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import {
  copyPackage,
  ensureBuilt,
  manifestOf,
  neighboursOf,
  publicPackages,
  SCOPE,
} from './workspace.mjs'

const ROOT = join(import.meta.dirname, '..')
const RESOLUTIONS = 'set-resolutions.mjs'

const { values, positionals } = parseArgs({
  options: { 'no-build': { type: 'boolean' } },
  allowPositionals: true,
})
const [folder = join(ROOT, 'archives'), ...chosen] = positionals
const output = resolve(folder)
const workspace = readFileSync(join(ROOT, 'pnpm-workspace.yaml'), 'utf8')
const [catalogText] = /^catalog:\r?\n(?:(?: .*)?\r?\n)*/m.exec(workspace)
const catalog = new Map(
  Array.from(catalogText.matchAll(/^ +'?([^\s'#]+)'?: '?([^\s']+)/gm), ([, name, version]) => [
    name,
    version,
  ]),
)

const archiveOf = (name) => `bcos-ts-${name}-${manifestOf(name).version}.tgz`

function specifierOf(dependency, specifier) {
  if (dependency.startsWith(SCOPE))
    return `../${basename(output)}/${archiveOf(dependency.slice(SCOPE.length))}`
  if (specifier !== 'catalog:') return specifier
  if (!catalog.has(dependency))
    throw new Error(`the catalog of pnpm-workspace.yaml lacks ${dependency}`)
  return catalog.get(dependency)
}

/**
 * Optional peers are left out. pnpm would ask a registry for ours, and would copy a package for each set of peers. Node.js
 * finds them when the project or another package has installed them.
 */
function packedManifest(name) {
  const {
    devDependencies: _,
    scripts: __,
    peerDependenciesMeta = {},
    ...manifest
  } = manifestOf(name)
  const { peerDependencies: peers } = manifest
  for (const [peer, { optional }] of Object.entries(peerDependenciesMeta))
    if (optional) delete peers[peer]
  for (const list of [manifest.dependencies, manifest.optionalDependencies, peers]) {
    for (const [one, specifier] of Object.entries(list ?? {}))
      list[one] = specifierOf(one, specifier)
  }
  return manifest
}

if (values['no-build'] !== true) ensureBuilt()
const names = new Set(chosen.length === 0 ? publicPackages() : chosen)
for (const name of chosen) neighboursOf(name, names)
const work = mkdtempSync(join(tmpdir(), 'bcos-ts-pack-'))
try {
  mkdirSync(output, { recursive: true })
  for (const name of names) {
    const stage = join(work, name, 'package')
    copyPackage(name, stage)
    writeFileSync(join(stage, 'package.json'), `${JSON.stringify(packedManifest(name), null, 2)}\n`)
    execFileSync('tar', ['-czf', join(output, archiveOf(name)), '-C', join(work, name), 'package'])
  }
  copyFileSync(join(import.meta.dirname, RESOLUTIONS), join(output, RESOLUTIONS))
  console.log(
    `${names.size} archives are in ${output}. They need each other: keep the folder together, under this name.`,
  )
} finally {
  rmSync(work, { recursive: true, force: true })
}
