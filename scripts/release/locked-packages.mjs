// The packages of others that ours need at run time, as pnpm-lock.yaml has them. These are the versions that the tests run with.
import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { folderOf, pathOf } from '../package-folders.mjs'
import { manifestOf, ROOT, SCOPE } from '../workspace.mjs'

/**
 * @typedef {object} LockedPackage
 * @property {string} specifier The exact version, for a manifest.
 * @property {boolean} isOptional Whether an installation may lack it.
 * @property {boolean} isForSomeSystems Whether only some processors or operating systems get it.
 * @property {string | undefined} folder Its files, if this checkout has installed it.
 */

/**
 * Whether a dependency is a Solidity compiler. Users get only its program, as a file of `@bcos-ts/solidity`.
 * @type {(dependency: string) => boolean}
 */
export const isCompiler = (dependency) => dependency.startsWith('solc-')

/**
 * Packages of which we import only data, so their dependencies are never loaded. The word list of `@scure/bip39` would
 * otherwise bring a second version of `@noble/hashes`.
 */
const DATA_PACKAGES = new Set(['@scure/bip39'])

function readLockFile() {
  // The parser exists only after the installation.
  const { parseAllDocuments } = createRequire(join(ROOT, 'tools', 'package.json'))('yaml')
  // The first document of the file locks pnpm itself.
  return parseAllDocuments(readFileSync(join(ROOT, 'pnpm-lock.yaml'), 'utf8'))
    .at(-1)
    .toJS()
}

/** A reference is `VERSION`, or `NAME@VERSION` for an alias. Its peers follow in brackets. */
function readReference(name, reference) {
  const [release] = reference.split('(')
  return release.includes('@')
    ? { id: release, idWithPeers: reference, specifier: `npm:${release}` }
    : { id: `${name}@${release}`, idWithPeers: `${name}@${reference}`, specifier: release }
}

function installedFolder(modules, name) {
  if (modules === undefined || !existsSync(join(modules, name))) return undefined
  return realpathSync(join(modules, name))
}

/**
 * All that these packages of the repository need of others, by name. `peers` are optional peers to include.
 * Throws if one name has two versions, because neither a manifest nor a folder can hold both.
 * @param {readonly string[]} names
 * @param {readonly string[]} peers
 * @returns {Map<string, LockedPackage>}
 */
export function lockedPackages(names, peers = []) {
  const { importers, packages, snapshots } = readLockFile()
  const found = new Map()
  const snapshotOf = (name, id) => (DATA_PACKAGES.has(name) ? {} : snapshots[id])

  function add(name, reference, modules, isOptional) {
    const { id, idWithPeers, specifier } = readReference(name, reference)
    const known = found.get(name)
    if (known !== undefined && known.specifier !== specifier)
      throw new Error(
        `pnpm-lock.yaml has ${name} ${known.specifier} and ${specifier}, and users can get only one. Run "pnpm dedupe", or add an override`,
      )
    if (known !== undefined && (isOptional || !known.isOptional)) return
    const { os, cpu, peerDependenciesMeta = {} } = packages[id]
    const folder = installedFolder(modules, name)
    found.set(name, { specifier, isOptional, isForSomeSystems: Boolean(os ?? cpu), folder })
    // pnpm links the dependencies of a package beside it.
    const beside = folder && join(folder, id.startsWith('@') ? '../..' : '..')
    const { dependencies, optionalDependencies = {} } = snapshotOf(name, idWithPeers)
    for (const [one, its] of Object.entries({ ...dependencies, ...optionalDependencies }))
      if (peerDependenciesMeta[one]?.optional !== true)
        add(one, its, beside, isOptional || one in optionalDependencies)
  }

  for (const name of names) {
    const { dependencies, optionalDependencies = {}, peerDependencies = {} } = manifestOf(name)
    const locked = Object.assign({}, ...Object.values(importers[pathOf(name)]))
    const modules = join(folderOf(name), 'node_modules')
    const wanted = [
      ...Object.keys({ ...dependencies, ...optionalDependencies }),
      ...peers.filter((one) => one in peerDependencies),
    ]
    for (const one of wanted)
      if (!one.startsWith(SCOPE) && !isCompiler(one))
        add(one, locked[one].version, modules, one in optionalDependencies)
  }
  return found
}
