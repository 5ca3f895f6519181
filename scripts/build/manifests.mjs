// The fields that all published manifests share. `homepage` of the root's package.json is the address of the repository.
import { readFileSync, writeFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { ROOT, SCOPE } from '../workspace.mjs'

export const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'))
export const writeJson = (path, value) => writeFileSync(path, `${JSON.stringify(value, null, 2)}\n`)

/** The address of the repository. */
export const repositoryAddress = () => readJson(join(ROOT, 'package.json')).homepage

/** An address from a command line in the form that manifests use, or `undefined` if it is no HTTPS address. */
export const parseAddress = (text) =>
  text.startsWith('https://') && URL.canParse(text) ? text.replace(/(?:\.git)?\/?$/, '') : undefined

/** Whether the host of an address is reserved for examples and tests (RFC 2606). */
export const isPlaceholder = (address) =>
  /(?:^|\.)(?:example\.(?:com|net|org)|example|invalid|localhost|test)\.?$/.test(
    new URL(address).hostname,
  )

/** The shared fields for the package in `directory`, which is a path from the root. */
export function sharedFields(directory, homepage = repositoryAddress()) {
  const { license, engines } = readJson(join(ROOT, 'package.json'))
  return {
    homepage: `${homepage}/tree/main/${directory}#readme`,
    bugs: `${homepage}/issues`,
    license,
    repository: { type: 'git', url: `git+${homepage}.git`, directory },
    publishConfig: { access: 'public' },
    engines,
  }
}

/** Packages with entries that run in a browser. Bundlers for browsers get their single modules instead of chunks. */
const FOR_BROWSERS = new Set([
  'alliance',
  'common',
  'consensus',
  'console',
  'crypto',
  'evm-adapter',
  'executor',
  'ledger',
  'light-client',
  'network',
  'precompiled',
  'privacy',
  'protocol',
  'rpc',
  'sdk',
  'service',
  'shell',
  'solidity',
  'storage-crud',
])

/** Every path into a package must lead a bundler to the same copy, or its classes would exist twice. */
function withBrowserCondition(target) {
  if (typeof target === 'string') return target
  const { default: file, browser: _, ...others } = target
  const both = { browser: file.replace('./dist/', './dist/for-browsers/'), default: file }
  return {
    ...others,
    ...(others.require && { require: { ...others.require, module: both } }),
    ...both,
  }
}

/** A manifest with the fields that follow from its name, its folder and its entries. */
export function withDerivedFields(manifest) {
  const name = manifest.name.slice(SCOPE.length)
  const result = structuredClone(manifest)
  for (const targets of FOR_BROWSERS.has(name) ? [result.exports, result.imports ?? {}] : [])
    for (const path of Object.keys(targets)) targets[path] = withBrowserCondition(targets[path])
  // With `"module": "commonjs"`, TypeScript 5 does not read `exports`.
  const types = Object.entries(manifest.exports)
    .filter(([path, target]) => path !== '.' && target.types !== undefined)
    .map(([path, target]) => [path.slice('./'.length), [target.types]])
  if (types.length > 0) result.typesVersions = { '*': Object.fromEntries(types) }
  else delete result.typesVersions
  const { directory } = manifest.repository
  const scripts = posix.relative(directory, 'scripts')
  result.scripts = {
    ...manifest.scripts,
    build: `node ${scripts}/build/build-code.mjs ${name}`,
    test: `node ${scripts}/test.mjs --no-build ${directory}/`,
  }
  return result
}
