// Gives packages the form in which users get them: as archives, for a folder or for a registry, or as an installed command.
import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isPlaceholder, repositoryAddress, sharedFields } from '../build/manifests.mjs'
import { licencesIn } from '../build/notices.mjs'
import { folderOf, pathOf } from '../package-folders.mjs'
import { copyPackage, manifestOf, neighboursOf, ROOT, run, SCOPE } from '../workspace.mjs'
import { MANUAL, writeLinks } from './archive-links.mjs'
import { isCompiler, lockedPackages } from './locked-packages.mjs'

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

/** The licence of the Solidity compilers. */
const COMPILERS = 'GPL-3.0-or-later'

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
 * Names every package that the command needs, also through others, with its version of the lock file. npm 12 reads no lock file
 * of a dependency, but it takes these versions for the ranges of the others.
 */
function pinDependencies(manifest) {
  for (const [name, locked] of lockedPackages(['cli', ...neighboursOf('cli')])) {
    // The package that needs such a binary names its exact version.
    if (locked.isForSomeSystems) continue
    const list = locked.isOptional ? 'optionalDependencies' : 'dependencies'
    manifest[list] = { ...manifest[list], [name]: locked.specifier }
  }
}

/** The programs of the compilers, without their command lines and all that those need. */
function copyCompilers(folder) {
  for (const name of Object.keys(manifestOf('solidity').dependencies).filter(isCompiler)) {
    const program = join(folderOf('solidity'), 'node_modules', name, 'soljson.js')
    cpSync(program, join(folder, name, 'soljson.js'))
    // A loaded compiler keeps its memory, and takes over the uncaught errors of its process.
    const args = ['--no-warnings', join(import.meta.dirname, 'compiler-licence.mjs'), program]
    writeFileSync(join(folder, name, 'LICENSE'), execFileSync(process.execPath, args))
  }
  // The programs are no ES modules.
  writeFileSync(join(folder, 'package.json'), '{ "type": "commonjs" }\n')
}

/** The folders of an archive that the package does not have in the repository. */
const addedFolders = (name, repository) => [
  ...(name === 'solidity' ? ['compilers'] : []),
  ...(isPlaceholder(repository) ? [MANUAL] : []),
]

/** The SPDX expression for all that the archive of a package contains. */
function licenceOf(name, own) {
  const included = [...licencesIn(folderOf(name)), ...(name === 'solidity' ? [COMPILERS] : [])]
  return [...new Set([own, ...included])]
    .map((one) => (/^[^(].* OR /.test(one) ? `(${one})` : one))
    .join(' AND ')
}

/**
 * A package by the name of its folder. `link` returns the specifier for the manifest of a sibling. By default it is the exact
 * version, because siblings use each other's internal entries. `repository` is the address for the manifest and the links.
 * Without `hasLinks` the READMEs keep their links, which suits an installed command: the image's build has no `docs`.
 * Optional peers are left out, because pnpm would copy a package for each set of peers. Node.js finds them when the project
 * or another package has installed them. Those of `KEPT_PEERS` stay.
 */
export function packageToPack(name, options = {}) {
  const {
    link = ({ version }) => version,
    repository = repositoryAddress(),
    hasLinks = true,
  } = options
  const {
    devDependencies: _,
    scripts: __,
    peerDependenciesMeta = {},
    ...manifest
  } = { ...manifestOf(name), ...sharedFields(pathOf(name), repository) }
  manifest.license = licenceOf(name, manifest.license)
  const { peerDependencies: peers } = manifest
  for (const [peer, { optional }] of Object.entries(peerDependenciesMeta))
    if (KEPT_PEERS.has(peer)) (manifest.peerDependenciesMeta ??= {})[peer] = { optional }
    else if (optional) delete peers[peer]
  for (const list of [manifest.dependencies, manifest.optionalDependencies, peers]) {
    for (const [one, specifier] of Object.entries(list ?? {}))
      if (isCompiler(one)) delete list[one]
      else list[one] = specifierOf(one, specifier, link)
  }
  if (name === 'cli') pinDependencies(manifest)
  manifest.files.unshift(...addedFolders(name, repository))
  return {
    manifest,
    copy(folder) {
      copyPackage(name, folder)
      if (hasLinks) writeLinks(folder, pathOf(name), repository)
      if (name === 'solidity') copyCompilers(join(folder, 'compilers'))
    },
  }
}

/** The package `bcos-ts`, which `npx bcos-ts` fetches. It only starts `@bcos-ts/cli`. */
export function aliasToPack(repository) {
  const cli = { ...manifestOf('cli'), ...sharedFields(pathOf('cli'), repository) }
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
      cpSync(join(folderOf('cli'), 'alias'), folder, { recursive: true })
      cpSync(join(ROOT, 'LICENSE'), join(folder, 'LICENSE'))
    },
  }
}

/** Writes the result of `packageToPack` or `aliasToPack` into a folder. */
export function writePackage({ manifest, copy }, folder) {
  copy(folder)
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
}

/** Fills the `node_modules` of the command from this checkout, without links. `peers` are optional peers to include. */
export function copyModulesOfCommand(modules, peers = []) {
  const names = [...neighboursOf('cli')]
  for (const name of names)
    writePackage(packageToPack(name, { hasLinks: false }), join(modules, SCOPE, name))
  for (const [name, { folder, isOptional }] of lockedPackages(['cli', ...names], peers)) {
    if (folder === undefined && isOptional) continue
    if (folder === undefined) throw new Error(`${name} is not installed: run "pnpm install"`)
    // pnpm keeps only its scripts for commands there.
    const filter = (path) => path !== join(folder, 'node_modules')
    cpSync(folder, join(modules, name), { recursive: true, filter })
  }
}

/** npm writes the archives, because its registry refuses other forms, such as entries for folders. */
export function writeArchives(packages, output) {
  if (packages.length === 0) return
  const work = mkdtempSync(join(tmpdir(), 'bcos-ts-pack-'))
  try {
    mkdirSync(output, { recursive: true })
    const folders = packages.map((one, index) => {
      writePackage(one, join(work, String(index)))
      return `./${index}`
    })
    // npm would keep a copy of each archive in the user's cache.
    const flags = [`--pack-destination=${output}`, '--cache=cache', '--loglevel=error']
    const options = { cwd: work, stdio: ['ignore', 'ignore', 'inherit'] }
    if (run('npm', ['pack', ...folders, ...flags], options) !== 0)
      throw new Error('npm could not write the archives; the lines above say why')
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}
