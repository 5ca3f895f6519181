// @module-tag system
/** What joining modules into chunks must keep, and what a start must not load. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runProgram } from '@bcos-ts/fixtures/cli/run'
import { fileOf, folderOf, PACKAGE_NAMES } from '@bcos-ts/fixtures/packages'
import { withSourcePositions } from '@bcos-ts/shell/internal/process'
import { build } from 'esbuild'
import { expect, it, onTestFinished } from 'vitest'
import { BUILT_COMMAND } from '../support/chain-kit.ts'

const urlOf = (name: string, path: string): string => JSON.stringify(fileOf(name, path).href)

const LIST_SCRIPTS = `import { Session } from 'node:inspector'
  const session = new Session()
  session.connect()
  session.on('Debugger.scriptParsed', ({ params }) => console.error(params.url))
  session.post('Debugger.enable')`

/** Our packages and those of others, by the names of their folders. */
async function packagesLoadedBy(...args: string[]): Promise<string[]> {
  const hook = `--import=data:text/javascript,${encodeURIComponent(LIST_SCRIPTS)}`
  const { exitCode, err } = await runProgram(process.execPath, [hook, ...args])
  expect(exitCode).toBe(0)
  const found = err.matchAll(/^file:(?:.*\/node_modules\/([^/]+)|.*\/([^/]+)\/(?:dist|bin)\/)/gm)
  return [...new Set(Array.from(found, ([, other, own = '']) => other ?? own))].toSorted()
}

it('the general help loads no implementation', async () => {
  const expected = ['cli', 'commander', 'common', 'node', 'picocolors', 'protocol', 'shell']
  expect(await packagesLoadedBy(BUILT_COMMAND, '--help')).toEqual(expected)
})

it('the node loads no optional part before it is used', async () => {
  const loaded = await packagesLoadedBy(join(folderOf('node'), 'dist/index.js'))
  expect(loaded).toContain('consensus')
  expect(
    loaded.filter((one) => /^(?:pg|mysql2|mongodb|ws|jose)$|ethereumjs|solc/.test(one)),
  ).toEqual([])
})

it('each module is in one chunk, so that no class exists twice', () => {
  const sources = PACKAGE_NAMES.filter((name) => !['e2e', 'fixtures'].includes(name)).flatMap(
    (name) => {
      const dist = join(folderOf(name), 'dist')
      return readdirSync(dist, { recursive: true, encoding: 'utf8' })
        .filter((path) => path.endsWith('.js.map') && !path.startsWith('for-browsers'))
        .flatMap((path) => {
          const map: { sources: string[] } = JSON.parse(readFileSync(join(dist, path), 'utf8'))
          return map.sources.map((source) => join(dist, path, '..', source))
        })
    },
  )
  expect(sources.length).toBeGreaterThan(1000)
  expect(sources).toEqual([...new Set(sources)])
})

it('each entry exports exactly what its source does', async () => {
  const entries = PACKAGE_NAMES.flatMap((name) => {
    const { exports = {} } = JSON.parse(readFileSync(join(folderOf(name), 'package.json'), 'utf8'))
    return Object.values<Record<string, string>>(exports).map((target) => ({ name, target }))
  })
  const exportsOf = async (condition: string) => {
    const entryPoints = entries.flatMap(({ name, target: { [condition]: file } }, at) =>
      file === undefined ? [] : { in: join(folderOf(name), file), out: `${name}-${at}` },
    )
    const { metafile } = await build({
      entryPoints,
      outdir: 'entries',
      bundle: true,
      packages: 'external',
      platform: 'node',
      format: 'esm',
      metafile: true,
      write: false,
      logLevel: 'error',
    })
    return Object.entries(metafile.outputs).map(([entry, { exports }]) => [entry, exports])
  }
  expect(await exportsOf('default')).toEqual(await exportsOf('@bcos-ts/source'))
})

it('a stack trace leads to the line of the source', async () => {
  const program = `import(${urlOf('protocol', 'dist/ini/index.js')}).then(({ parseIni }) => parseIni('[', 'a.ini'))`
  const frameOf = (text: string) =>
    /\/protocol\/(src\/\S+\.ts):(\d+)/.exec(text.split('    at ').slice(1).join())?.slice(1) ?? []
  const plain = await runProgram(process.execPath, ['-e', program])
  const mapped = await runProgram(process.execPath, ['--enable-source-maps', '-e', program])
  const [file = '', line] = frameOf(withSourcePositions(plain.err))
  expect(
    readFileSync(join(folderOf('protocol'), file), 'utf8').split('\n')[Number(line) - 1],
  ).toContain('new ConfigSyntaxError')
  expect(frameOf(mapped.err)).toEqual([file, line])
})

it('the command shows where a module of parts has failed', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-parts-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const parts = join(folder, 'parts.mjs')
  writeFileSync(parts, `import { fromHex } from ${urlOf('common', 'dist/index.js')}\nfromHex('zz')`)
  const args = [BUILT_COMMAND, 'dev', '--port', '0', '--verbose', '--parts', parts]
  const { err } = await runProgram(process.execPath, args)
  expect(err).toMatch(/at .*common\/src\/bytes\.ts:\d+[^]*at .*parts\.mjs:2:1/)
})
