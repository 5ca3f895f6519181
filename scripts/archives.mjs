// Writes the archives of packages, for a folder or for a registry.
import { execFile } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { copyPackage, manifestOf, PACKAGES, ROOT, SCOPE } from './workspace.mjs'

const workspace = readFileSync(join(ROOT, 'pnpm-workspace.yaml'), 'utf8')
const [catalogText] = /^catalog:\r?\n(?:(?: .*)?\r?\n)*/m.exec(workspace)
const catalog = new Map(
  Array.from(catalogText.matchAll(/^ +'?([^\s'#]+)'?: '?([^\s']+)/gm), ([, name, version]) => [
    name,
    version,
  ]),
)

/** Optional peers whose version matters, because an internal file of them is imported. */
const KEPT_PEERS = new Set(['mongodb'])

/** The file of a package with this manifest, named as npm names it. */
export const archiveOf = ({ name, version }) =>
  `${name.replace('@', '').replace('/', '-')}-${version}.tgz`

function specifierOf(dependency, specifier, link) {
  if (dependency.startsWith(SCOPE)) return link(manifestOf(dependency.slice(SCOPE.length)))
  if (specifier !== 'catalog:') return specifier
  if (!catalog.has(dependency))
    throw new Error(`the catalog of pnpm-workspace.yaml lacks ${dependency}`)
  return catalog.get(dependency)
}

/**
 * A package by the name of its folder. `link` returns the specifier for the manifest of a sibling.
 * Optional peers are left out, because pnpm would copy a package for each set of peers. Node.js finds them when the project
 * or another package has installed them. Those of `KEPT_PEERS` stay.
 */
export function packageToPack(name, link) {
  const {
    devDependencies: _,
    scripts: __,
    peerDependenciesMeta = {},
    ...manifest
  } = manifestOf(name)
  const { peerDependencies: peers } = manifest
  for (const [peer, { optional }] of Object.entries(peerDependenciesMeta))
    if (KEPT_PEERS.has(peer)) (manifest.peerDependenciesMeta ??= {})[peer] = { optional }
    else if (optional) delete peers[peer]
  for (const list of [manifest.dependencies, manifest.optionalDependencies, peers]) {
    for (const [one, specifier] of Object.entries(list ?? {}))
      list[one] = specifierOf(one, specifier, link)
  }
  return { manifest, copy: (folder) => copyPackage(name, folder) }
}

/** The package `bcos-ts`, which `npx bcos-ts` fetches. It only starts `@bcos-ts/cli`. */
export function aliasToPack() {
  const cli = manifestOf('cli')
  const { version, description, keywords, homepage, bugs, license, engines, publishConfig } = cli
  const shared = { version, description, keywords, homepage, bugs, license, engines, publishConfig }
  return {
    manifest: {
      name: 'bcos-ts',
      ...shared,
      repository: { ...cli.repository, directory: 'packages/cli/alias' },
      type: 'module',
      bin: { 'bcos-ts': 'bcos-ts.js' },
      dependencies: { [cli.name]: version },
    },
    copy(folder) {
      cpSync(join(PACKAGES, 'cli', 'alias'), folder, { recursive: true })
      cpSync(join(ROOT, 'LICENSE'), join(folder, 'LICENSE'))
    },
  }
}

export async function writeArchives(packages, output) {
  const work = mkdtempSync(join(tmpdir(), 'bcos-ts-pack-'))
  const write = async ({ manifest, copy }, index) => {
    const folder = join(work, String(index))
    copy(join(folder, 'package'))
    writeFileSync(join(folder, 'package', 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
    // GNU tar takes the drive of a Windows path for a host. The tar of macOS would add files with attributes.
    const options = { cwd: folder, env: { ...process.env, COPYFILE_DISABLE: '1' } }
    await promisify(execFile)('tar', ['-czf', 'package.tgz', 'package'], options)
    cpSync(join(folder, 'package.tgz'), join(output, archiveOf(manifest)))
  }
  try {
    mkdirSync(output, { recursive: true })
    await Promise.all(packages.map(write))
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}
