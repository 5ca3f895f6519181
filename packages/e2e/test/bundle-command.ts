/**
 * Bundles the built command and its threads for a test run. Node.js 20 needs more than a second to load their thousand
 * modules, and the tests start hundreds of processes. `binary.test.ts` and `docs/installation.test.ts` run the command as built.
 * @module
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, type Plugin } from 'esbuild'

const PACKAGES = join(import.meta.dirname, '..', '..')
const PROGRAMS = [
  'cli/bin/bcos-ts.js',
  'crypto/dist/node/batches/batch-worker.js',
  'node/dist/threads/thread.js',
  'storage-mongodb/dist/mongo-thread.js',
  'storage-crud/dist/sql/database-thread.js',
].map((file) => join(PACKAGES, file))

/** Packages that load native code from their own folder, and a driver that few tests need. */
const UNBUNDLED = /^(?:classic-level|koffi|mongodb)$/
const FILE_URL = /new URL\('([^']+)', import\.meta\.url\)/g

const urlOf = (file: string): string => JSON.stringify(pathToFileURL(file).href)
const nameOf = (program: string): string => `${basename(program, '.js')}.mjs`

/** Each module still finds the files beside it. Where it starts one of the programs, it gets the bundled one. */
function keepPaths(folder: string): Plugin {
  const relocate = (file: string): string =>
    readFileSync(file, 'utf8')
      .replaceAll(FILE_URL, (text, path: string) => {
        const target = resolve(dirname(file), path)
        return PROGRAMS.includes(target) ? `new URL(${urlOf(join(folder, nameOf(target)))})` : text
      })
      .replaceAll('import.meta.url', () => urlOf(file))
      .replaceAll('import.meta.dirname', () => JSON.stringify(dirname(file)))
  return {
    name: 'keep-paths',
    setup(bundler) {
      bundler.onResolve({ filter: UNBUNDLED }, ({ path, importer }) => ({
        path: createRequire(importer).resolve(path),
        external: true,
      }))
      bundler.onLoad({ filter: /\.js$/ }, ({ path }) =>
        path.startsWith(PACKAGES) ? { contents: relocate(path) } : undefined,
      )
    },
  }
}

/** Workers find the command in `BCOS_TS_TEST_COMMAND`. */
export async function setup(): Promise<() => void> {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-command-'))
  await build({
    entryPoints: PROGRAMS,
    entryNames: '[name]',
    outdir: folder,
    outExtension: { '.js': '.mjs' },
    bundle: true,
    format: 'esm',
    platform: 'node',
    // Errors take their names from their classes.
    keepNames: true,
    ignoreAnnotations: true,
    banner: {
      js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url)",
    },
    plugins: [keepPaths(folder)],
  })
  process.env['BCOS_TS_TEST_COMMAND'] = join(folder, nameOf('bcos-ts.js'))
  return () => rmSync(folder, { recursive: true })
}
