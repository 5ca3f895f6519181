import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { errorPages } from '../docs/error-pages.ts'
import { names, readSource, ROOT, sourcesOf } from './sources.ts'

const LINES_MAX = 500
const READ_KEY = /\.(?:boolean|integer|countOrAll|decimal|text|oneOf|required)\('[\w.]+'/g
const ERROR_CODE = /'[A-Z]+(?:_[A-Z]+)+'/g
/** A variable, cache, queue or empty collection at the top level of a module. */
const MODULE_STATE =
  /^(?:export )?(?:let |const \w+(?:: [^=]+)? =\s+new (?:WeakMap|WeakSet|LruMap|Cache|\w+Queue|(?:Map|Set)(?:<.*>)?\(\)))/m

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

describe('the repository', () => {
  it.each(names)('%s has files of a readable length', (name) => {
    expect(
      sourcesOf(name).filter((file) => readSource(file).split('\n').length > LINES_MAX),
    ).toEqual([])
  })

  it.each(['node', 'cli'])('%s contains no file format, protocol or server', (name) => {
    const complaints = sourcesOf(name).flatMap((file) =>
      findForeignWork(readSource(file))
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
      readSource(file).includes("'node:worker_threads'"),
    )
    expect(starters).toEqual(name === 'common' ? [join('common', 'src', 'threads.ts')] : [])
  })

  it('keeps the state of the service in its objects, and none in a module', () => {
    const keepers = sourcesOf('service').filter((file) => MODULE_STATE.test(readSource(file)))
    expect(keepers).toEqual([])
  })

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
      .flatMap((file) => readSource(file).match(ERROR_CODE) ?? [])
    expect(codes.filter((code) => !listed.has(code.slice(1, -1)))).toEqual([])
  })
})

describe('the page of configuration', () => {
  const page = readFileSync(join(ROOT, 'docs', 'reference', 'configuration.md'), 'utf8')

  it('names every key that a node reads', () => {
    const read = [...sourcesOf('node'), ...sourcesOf('protocol')]
      .filter((file) => /(?:config|ini)[/\\][a-z]+-(?:config|file)\.ts$/.test(file))
      .flatMap((file) => readSource(file).match(READ_KEY) ?? [])
      .map((call) => call.slice(call.indexOf("'") + 1, -1))
    expect(read.length).toBeGreaterThan(40)
    expect(read.filter((key) => !page.includes(`\`${key}\``))).toEqual([])
  })
})
