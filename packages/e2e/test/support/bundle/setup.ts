/**
 * Bundles the built packages into one file for a test run. Each start would otherwise load hundreds of
 * modules, and the tests start hundreds of processes and threads. `binary.test.ts`, the examples and
 * `docs/installation.test.ts` run the code as built.
 * @module
 */
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { folderOf, PACKAGE_NAMES } from '@bcos-ts/fixtures/packages'
import { build, type Plugin } from 'esbuild'
import type { TestProject } from 'vitest/node'
import { isBundled } from './imports.ts'

const PACKAGES = join(import.meta.dirname, '..', '..', '..', '..')
const COMMAND = join(folderOf('cli'), 'bin/bcos-ts.js')
const MAIN = join(folderOf('cli'), 'dist/run-process.js')
/** These threads start often and need little code, so each has a small bundle of its own. */
const SMALL_THREADS = [
  join(folderOf('crypto'), 'dist/node/batches/batch-worker.js'),
  join(folderOf('service'), 'dist/lists/reading/list-thread.js'),
  join(folderOf('storage-mongodb'), 'dist/mongo-thread.js'),
  join(folderOf('storage-sql'), 'dist/database-thread.js'),
]
const LARGE_THREADS = [
  join(folderOf('evm-ethereumjs'), 'dist/evm-thread.js'),
  join(folderOf('node'), 'dist/threads/thread.js'),
  join(folderOf('service'), 'dist/service-thread.js'),
]
const THREADS = [...SMALL_THREADS, ...LARGE_THREADS]

/** Packages that load native code from their own folder. */
const NATIVE = /^(?:classic-level|koffi)$/
/** The large bundle also lacks a driver that few tests need. */
const UNBUNDLED = /^(?:classic-level|koffi|mongodb(?:\/.*)?)$/
const FILE_URL = /new URL\("([^"]+)", import\.meta\.url\)/g

const urlOf = (file: string): string => JSON.stringify(pathToFileURL(file).href)
const starterOf = (folder: string, program: string): string =>
  join(folder, `${basename(program, '.js')}.cjs`)

/** Text of one byte per character loads faster. Only regular expressions have others. */
const toAscii = (code: string): string =>
  code.replaceAll(/[^\0-~]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** Each module still finds the files beside it. Where it starts a program, it gets the bundled one. */
function keepPaths(folder: string, unbundled: RegExp): Plugin {
  const relocate = (file: string): string =>
    readFileSync(file, 'utf8')
      .replaceAll(FILE_URL, (text, path: string) => {
        const target = resolve(dirname(file), path)
        const isProgram = target === COMMAND || THREADS.includes(target)
        return isProgram ? `new URL(${urlOf(starterOf(folder, target))})` : text
      })
      .replaceAll('import.meta.url', () => urlOf(file))
      .replaceAll('import.meta.dirname', () => JSON.stringify(dirname(file)))
      // A script has neither `await` at its top level nor an `import()` of its own.
      .replace(/^await /m, '')
      .replace('import(href)', 'importFile(href)')
  return {
    name: 'keep-paths',
    setup(bundler) {
      bundler.onResolve({ filter: unbundled }, ({ path, importer }) => ({
        path: createRequire(importer).resolve(path),
        external: true,
      }))
      bundler.onLoad({ filter: /\.js$/ }, ({ path }) =>
        path.startsWith(PACKAGES) ? { contents: relocate(path) } : undefined,
      )
    },
  }
}

type Entry = readonly [name: string, file: string]

function listEntries(): Entry[] {
  return PACKAGE_NAMES.map(folderOf).flatMap((folder) => {
    const manifest: { name: string; exports?: Record<string, { default?: string }> } = JSON.parse(
      readFileSync(join(folder, 'package.json'), 'utf8'),
    )
    return Object.entries(manifest.exports ?? {}).flatMap(([entry, { default: file }]) => {
      const name = manifest.name + entry.slice(1)
      return file !== undefined && isBundled(name) ? [[name, join(folder, file)]] : []
    })
  })
}

const entryOf = (file: string): Entry => [basename(file), file]

async function writeBundle(target: string, entries: readonly Entry[]): Promise<void> {
  const modules = entries.map(([name, file]) => `'${name}': () => require(${JSON.stringify(file)})`)
  const { outputFiles } = await build({
    stdin: { contents: `module.exports = {${modules.join(',')}}`, resolveDir: PACKAGES },
    write: false,
    bundle: true,
    platform: 'node',
    supported: { 'dynamic-import': false },
    minifyWhitespace: true,
    lineLimit: 200,
    legalComments: 'none',
    ignoreAnnotations: true,
    banner: { js: "(function (module, require, importFile) { 'use strict'" },
    footer: { js: '})' },
    plugins: [keepPaths(dirname(target), entries.length === 1 ? NATIVE : UNBUNDLED)],
  })
  writeFileSync(target, toAscii(outputFiles[0]?.text ?? ''))
}

/** Workers find the command in `BCOS_TS_TEST_COMMAND`. A run without a test of this package has no bundle. */
export async function setup({ vitest }: TestProject): Promise<(() => void) | undefined> {
  if (!vitest.state.getPaths().some((path) => path.includes('/e2e/test/'))) return undefined
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-command-'))
  await Promise.all([
    writeBundle(join(folder, 'code.js'), [
      ...listEntries(),
      ...[MAIN, ...LARGE_THREADS].map(entryOf),
    ]),
    ...SMALL_THREADS.map((file) => writeBundle(`${starterOf(folder, file)}.js`, [entryOf(file)])),
  ])
  copyFileSync(join(import.meta.dirname, 'load.cjs'), join(folder, 'load.cjs'))
  const writeStarter = (program: string, call: string): void => {
    const text = `#!/usr/bin/env node\nrequire('./load.cjs')${call}\n`
    writeFileSync(starterOf(folder, program), text, { mode: 0o755 })
  }
  for (const file of THREADS) writeStarter(file, `('${basename(file)}')`)
  writeStarter(COMMAND, "('run-process.js').runProcess()")
  process.env['BCOS_TS_TEST_COMMAND'] = starterOf(folder, COMMAND)
  return () => rmSync(folder, { recursive: true })
}
