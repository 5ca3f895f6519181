import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join, sep } from 'node:path'
import { describe, expect, it } from 'vitest'
import { errorPages } from '../docs/error-pages.ts'

const ROOT = join(import.meta.dirname, '..', '..')
const PACKAGES = join(ROOT, 'packages')

/** The architecture, bottom up. A package may import the packages listed, and no other. */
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

const LINES_MAX = 500
const READ_KEY = /\.(?:boolean|integer|countOrAll|decimal|text|oneOf|required)\('[\w.]+'/g
const ERROR_CODE = /'[A-Z]+(?:_[A-Z]+)+'/g
/** A variable, cache, queue or empty collection at the top level of a module. */
const MODULE_STATE =
  /^(?:export )?(?:let |const \w+(?:: [^=]+)? =\s+new (?:WeakMap|WeakSet|LruMap|Cache|\w+Queue|(?:Map|Set)(?:<.*>)?\(\)))/m
const IMPORT = /^(?:import|export)\s+(type\s)?[^'"]*?from\s+'([^']+)'/gm

/**
 * What `node` and `cli` leave to other packages, and the code that shows it. They may read and write whole files, ask
 * a parser for the keys of their configuration, read their arguments, and print.
 */
const FOREIGN_WORK: Readonly<Record<string, RegExp>> = {
  'a socket or server':
    /'node:(?:https?|http2|tls|dgram|dns)'|(?<!\{ isIP \} from )'node:net'|(?<![\w.])fetch\(|\.listen\(|\bnew WebSocket\(/,
  'an HTTP route': /\bURLSearchParams\b|'\/[a-z][\w/-]*':/,
  'a binary format':
    /'node:(?:zlib|crypto)'|\b(?:DataView|Buffer\.|RlpWriter|(?:en|de)code(?:List|Bytes|Integer)\b)/,
  'a text format': /(?:^|[`']|\\n)\[[a-z_]+\](?:$|\\n)|\\s\*=/m,
  'a parser of JSON': /\bJSON\.parse\(/,
  'a third-party library':
    /(?:^(?:import|export|\}) .*from |\bimport\()'(?!\.|node:|@bcos-ts\/|commander')/m,
}

/** It reads the version in its own `package.json`. */
const COMPOSITION_EXCEPTIONS: ReadonlySet<string> = new Set([
  `${join('node', 'src', 'build-info.ts')}: a parser of JSON`,
])

const findForeignWork = (code: string): string[] =>
  Object.entries(FOREIGN_WORK).flatMap(([work, sign]) => (sign.test(code) ? [work] : []))

/** The private package `e2e` has only tests. */
const names = readdirSync(PACKAGES).filter(
  (name) => name !== 'e2e' && existsSync(join(PACKAGES, name, 'package.json')),
)

function sourcesOf(name: string): string[] {
  return readdirSync(join(PACKAGES, name, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !/\.(?:test|bench)\.ts$/.test(file))
    .map((file) => join(name, 'src', file))
}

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
  const text = readFileSync(join(PACKAGES, file), 'utf8')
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
  it('has a rule for every package', () => {
    expect(Object.keys(MAY_IMPORT).toSorted()).toEqual(names.toSorted())
  })

  it.each(names)('%s imports only what it may, in files of a readable length', (name) => {
    const complaints: string[] = []
    for (const file of sourcesOf(name)) {
      const text = readFileSync(join(PACKAGES, file), 'utf8')
      const lines = text.split('\n').length
      if (lines > LINES_MAX) complaints.push(`${file}: ${lines} lines`)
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

  it.each(['node', 'cli'])('%s contains no file format, protocol or server', (name) => {
    const complaints = sourcesOf(name).flatMap((file) =>
      findForeignWork(readFileSync(join(PACKAGES, file), 'utf8'))
        .map((work) => `${file}: ${work}`)
        .filter((complaint) => !COMPOSITION_EXCEPTIONS.has(complaint)),
    )
    expect(complaints).toEqual([])
  })

  it.each([
    ["import { createServer } from 'node:http'", 'a socket or server'],
    ["import { connect, isIP } from 'node:net'", 'a socket or server'],
    ['await fetch(url)', 'a socket or server'],
    ["const routes = { '/backup': (query) => query }", 'an HTTP route'],
    ['new DataView(bytes.buffer)', 'a binary format'],
    ['encodeList([encodeInteger(1n)])', 'a binary format'],
    ["await import('node:zlib')", 'a binary format'],
    ['const text = `[consensus]\n  ttl=2`', 'a text format'],
    ["const text = '\\n[extensions]\\n'", 'a text format'],
    ['/^\\s*id\\s*=/m.exec(text)', 'a text format'],
    ['JSON.parse(text)', 'a parser of JSON'],
    ["import { parse } from 'yaml'", 'a third-party library'],
  ])('finds in %j: %s', (code, work) => {
    expect(findForeignWork(code)).toEqual([work])
  })

  it.each(names)('%s starts threads only with the typed channel', (name) => {
    const starters = sourcesOf(name).filter((file) =>
      readFileSync(join(PACKAGES, file), 'utf8').includes("'node:worker_threads'"),
    )
    expect(starters).toEqual(name === 'common' ? [join('common', 'src', 'threads.ts')] : [])
  })

  it('keeps the state of the service in its objects, and none in a module', () => {
    const keepers = sourcesOf('service').filter((file) =>
      MODULE_STATE.test(readFileSync(join(PACKAGES, file), 'utf8')),
    )
    expect(keepers).toEqual([])
  })

  it.each(names)('%s declares exactly the packages it may build on', (name) => {
    const manifest: Readonly<Record<string, Readonly<Record<string, string>>>> = JSON.parse(
      readFileSync(join(PACKAGES, name, 'package.json'), 'utf8'),
    )
    const declared = Object.keys(manifest['dependencies'] ?? {})
      .filter((dependency) => dependency.startsWith('@bcos-ts/'))
      .map((dependency) => dependency.slice('@bcos-ts/'.length))
    const forbidden = declared.filter((dependency) => !MAY_IMPORT[name]?.includes(dependency))
    expect(forbidden).toEqual([])
    expect(existsSync(join(PACKAGES, name, 'README.md'))).toBe(true)
  })

  it.each(names)(
    '%s has only those tests in src that are named after a file or folder there',
    (name) => {
      const misplaced = readdirSync(join(PACKAGES, name, 'src'), {
        recursive: true,
        encoding: 'utf8',
      })
        .filter((file) => file.endsWith('.test.ts'))
        .filter((file) => basename(file, '.test.ts') !== basename(dirname(file)))
        .filter((file) => !existsSync(join(PACKAGES, name, 'src', file.replace('.test.ts', '.ts'))))
      expect(misplaced).toEqual([])
    },
  )

  it('names no place outside itself in what it ships', () => {
    const lock = readFileSync(join(ROOT, 'pnpm-lock.yaml'), 'utf8')
    expect(lock).not.toMatch(/https?:\/\//)
  })
})

describe('the index of errors', () => {
  const listed = new Set(errorPages().flatMap(({ codes }) => codes))

  it.each(names)('names every code of %s', (name) => {
    const codes = sourcesOf(name)
      .filter((file) => file.endsWith('errors.ts'))
      .flatMap((file) => readFileSync(join(PACKAGES, file), 'utf8').match(ERROR_CODE) ?? [])
    expect(codes.filter((code) => !listed.has(code.slice(1, -1)))).toEqual([])
  })
})

describe('the page of configuration', () => {
  const page = readFileSync(join(ROOT, 'docs', 'reference', 'configuration.md'), 'utf8')

  it('names every key that a node reads', () => {
    const read = [...sourcesOf('node'), ...sourcesOf('protocol')]
      .filter((file) => /(?:config|ini)[/\\][a-z]+-(?:config|file)\.ts$/.test(file))
      .flatMap((file) => readFileSync(join(PACKAGES, file), 'utf8').match(READ_KEY) ?? [])
      .map((call) => call.slice(call.indexOf("'") + 1, -1))
    expect(read.length).toBeGreaterThan(40)
    expect(read.filter((key) => !page.includes(`\`${key}\``))).toEqual([])
  })
})
