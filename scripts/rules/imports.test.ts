/** Which package may import which. `packages/README.md` explains the layers. */
import { existsSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderOf, pathOf } from '../package-folders.mjs'
import { names, readSource, sourcesOf } from './sources.ts'

/** The folders directly in `packages`, bottom up. A package imports only from its own layer and from lower ones. */
const LAYERS: readonly (readonly string[])[] = [
  ['base', 'crypto'],
  ['node-parts', 'consensus', 'storage-crud', 'precompiled', 'evm-adapter', 'network'],
  ['node'],
  ['clients'],
  ['apps'],
  ['cli'],
]

const layerOf = (name: string): number =>
  LAYERS.findIndex((folders) => folders.includes(pathOf(name).split('/')[1] ?? ''))

/** The packages that the sources of each package may import. */
const MAY_IMPORT: Readonly<Record<string, readonly string[]>> = {
  common: [],
  crypto: ['common'],
  protocol: ['common'],
  'secure-link': ['common', 'crypto', 'protocol'],
  'storage-crud': ['common', 'protocol'],
  'storage-mongodb': ['common', 'protocol', 'storage-crud'],
  'storage-sql': ['common', 'protocol', 'storage-crud'],
  precompiled: ['common', 'protocol'],
  privacy: ['common', 'crypto', 'protocol'],
  'evm-adapter': ['common', 'crypto', 'executor', 'protocol'],
  'evm-ethereumjs': ['common', 'protocol'],
  executor: ['common', 'protocol'],
  consensus: ['common', 'protocol'],
  network: ['common', 'crypto', 'protocol', 'secure-link'],
  ledger: ['common', 'protocol'],
  documents: ['common', 'protocol'],
  rpc: ['common', 'crypto', 'protocol', 'secure-link'],
  telemetry: ['common', 'protocol'],
  'light-client': ['common', 'protocol'],
  sdk: ['common', 'crypto', 'light-client', 'secure-link', 'protocol'],
  testing: ['common', 'crypto', 'protocol'],
  simulation: ['common', 'protocol', 'consensus', 'ledger', 'shell', 'testing'],
  workers: ['common', 'protocol', 'executor', 'ledger', 'storage-crud', 'telemetry'],
  'chain-data': [
    'common',
    'crypto',
    'secure-link',
    'protocol',
    'consensus',
    'ledger',
    'storage-crud',
  ],
  indexer: ['common', 'protocol', 'secure-link', 'storage-crud'],
  node: [
    'documents',
    'indexer',
    'chain-data',
    'workers',
    'storage-mongodb',
    'storage-sql',
    'common',
    'crypto',
    'protocol',
    'storage-crud',
    'precompiled',
    'privacy',
    'evm-adapter',
    'evm-ethereumjs',
    'executor',
    'consensus',
    'network',
    'ledger',
    'rpc',
    'telemetry',
  ],
  alliance: ['common', 'crypto', 'protocol', 'secure-link'],
  shell: ['common', 'crypto', 'protocol', 'sdk', 'secure-link'],
  solidity: ['common', 'crypto', 'protocol', 'sdk', 'shell'],
  console: ['common', 'crypto', 'privacy', 'protocol', 'sdk', 'shell', 'solidity'],
  relay: ['common', 'crypto', 'light-client', 'protocol', 'sdk', 'secure-link', 'shell'],
  service: [
    'common',
    'crypto',
    'privacy',
    'protocol',
    'sdk',
    'secure-link',
    'shell',
    'storage-crud',
  ],
  web: [
    'rpc',
    'service',
    'indexer',
    'common',
    'crypto',
    'privacy',
    'protocol',
    'sdk',
    'secure-link',
    'shell',
    'solidity',
    'alliance',
  ],
  recovery: [
    'chain-data',
    'common',
    'crypto',
    'documents',
    'ledger',
    'node',
    'protocol',
    'sdk',
    'service',
    'shell',
    'storage-crud',
  ],
  'chain-builder': ['chain-data', 'common', 'crypto', 'node', 'protocol', 'sdk', 'shell'],
  provision: [
    'chain-builder',
    'recovery',
    'alliance',
    'chain-data',
    'common',
    'crypto',
    'node',
    'protocol',
    'sdk',
    'secure-link',
    'shell',
  ],
  'dev-chain': [
    'common',
    'crypto',
    'executor',
    'ledger',
    'node',
    'protocol',
    'rpc',
    'storage-crud',
    'workers',
  ],
  bench: [
    'common',
    'crypto',
    'privacy',
    'protocol',
    'chain-builder',
    'sdk',
    'secure-link',
    'shell',
    'solidity',
  ],
  doctor: [
    'chain-builder',
    'recovery',
    'alliance',
    'chain-data',
    'common',
    'crypto',
    'node',
    'protocol',
    'provision',
    'relay',
    'sdk',
    'secure-link',
    'shell',
    'storage-crud',
  ],
  cli: [
    'chain-builder',
    'service',
    'recovery',
    'documents',
    'indexer',
    'alliance',
    'doctor',
    'chain-data',
    'bench',
    'common',
    'console',
    'crypto',
    'dev-chain',
    'light-client',
    'relay',
    'rpc',
    'secure-link',
    'privacy',
    'protocol',
    'provision',
    'sdk',
    'shell',
    'storage-crud',
    'node',
    'simulation',
    'solidity',
    'web',
  ],
}

/** Packages that must run anywhere and answer the same everywhere: no third party, no platform. */
const PURE: ReadonlySet<string> = new Set([
  'common',
  'protocol',
  'consensus',
  'executor',
  'light-client',
])

/** The entries of `common` for threads, files and loopback calls are only for Node.js. */
const isPure = (name: string, from: string): boolean =>
  PURE.has(name) && !/^common node:(?:worker_threads|http|os|fs|path)$/.test(`${name} ${from}`)

const IMPORT = /^(?:import|export)\s+(type\s)?[^'"]*?from\s+'([^']+)'/gm

function* complaintsAboutImports(name: string, text: string): Generator<string> {
  for (const [, , from = ''] of text.matchAll(IMPORT)) {
    const target = /^@bcos-ts\/([^/]+)/.exec(from)?.[1]
    if (target !== undefined && target !== name && !MAY_IMPORT[name]?.includes(target)) {
      yield `may not import ${from}`
    }
    const isForeign = !from.startsWith('.') && target === undefined
    if (isForeign && isPure(name, from)) yield `is pure, may not import ${from}`
  }
}

/** The files that a file of a package imports, without other packages. */
function importsOf(file: string): string[] {
  const text = readSource(file)
  return [...text.matchAll(IMPORT)]
    .map(([, , from = '']) => from)
    .filter((from) => from.startsWith('.'))
    .map((from) => join(file, '..', from))
}

/** A path through imports that returns to its start. */
function findCircle(
  file: string,
  { done, path }: { readonly done: Set<string>; readonly path: readonly string[] },
  nextOf: (file: string) => readonly string[] = importsOf,
): readonly string[] | undefined {
  if (path.includes(file)) return [...path.slice(path.indexOf(file)), file]
  if (done.has(file)) return undefined
  for (const next of nextOf(file)) {
    const circle = findCircle(next, { done, path: [...path, file] }, nextOf)
    if (circle !== undefined) return circle
  }
  done.add(file)
  return undefined
}

/** The folder or file directly below `src` that contains a file. */
const topOf = (file: string): string => file.split(sep)[2] ?? ''

describe('the repository', () => {
  it('has every package in a layer', () => {
    expect(names.filter((name) => layerOf(name) === -1)).toEqual([])
  })

  it.each(names)('%s imports no package of a higher layer', (name) => {
    expect(MAY_IMPORT[name]?.filter((other) => layerOf(other) > layerOf(name))).toEqual([])
  })

  it('has a rule for every package', () => {
    expect(Object.keys(MAY_IMPORT).toSorted()).toEqual(names.toSorted())
  })

  it.each(names)('%s imports only what it may', (name) => {
    const complaints: string[] = []
    for (const file of sourcesOf(name)) {
      const text = readSource(file)
      for (const one of complaintsAboutImports(name, text)) complaints.push(`${file}: ${one}`)
    }
    expect(complaints).toEqual([])
  })

  it.each(names)('%s has no circular imports', (name) => {
    const done = new Set<string>()
    expect(sourcesOf(name).map((file) => findCircle(file, { done, path: [] }))).toEqual(
      sourcesOf(name).map(() => undefined),
    )
  })

  it.each(['node', 'cli', 'provision', 'service'])(
    '%s has no circular imports between its folders',
    (name) => {
      const sources = sourcesOf(name)
      const nextOf = (top: string): readonly string[] =>
        sources
          .filter((file) => topOf(file) === top)
          .flatMap((file) => importsOf(file).map(topOf))
          .filter((next) => next !== top)
      const done = new Set<string>()
      const circles = sources.map((file) => findCircle(topOf(file), { done, path: [] }, nextOf))
      expect(circles.find((circle) => circle !== undefined)).toBeUndefined()
    },
  )

  it.each(names)('%s declares exactly the packages it may build on', (name) => {
    const manifest: Readonly<Record<string, Readonly<Record<string, string>>>> = JSON.parse(
      readFileSync(join(folderOf(name), 'package.json'), 'utf8'),
    )
    const declared = Object.keys(manifest['dependencies'] ?? {})
      .filter((dependency) => dependency.startsWith('@bcos-ts/'))
      .map((dependency) => dependency.slice('@bcos-ts/'.length))
    const forbidden = declared.filter((dependency) => !MAY_IMPORT[name]?.includes(dependency))
    expect(forbidden).toEqual([])
    expect(existsSync(join(folderOf(name), 'README.md'))).toBe(true)
  })
})
