// Joins the modules of a package into a few chunks, because Node.js spends more time on finding a module than on running it.
// Each module is in exactly one chunk, so a class is the same however it is imported. Other packages stay outside.
// `dist/NAME.js` still exports what `src/NAME.ts` does, from its chunk, so tests of single modules run the shipped code.
import { readFileSync } from 'node:fs'
import { dirname, isAbsolute, join, resolve } from 'node:path'
import { rolldown } from '../workspace.mjs'
import { readJson } from './manifests.mjs'
import { pathBetween, sourcesIn, stemOf } from './outputs.mjs'

/** A path that starts at the module itself, in one of the two forms that a chunk can keep. */
const RELATIVE_PATH =
  /(?<=new URL\(')[^']+(?=', import\.meta\.url\))|(?<=createRequire\(import\.meta\.url\)\(')\.[^']+/g
const OTHER_PATH = /import\.meta\.(?:dirname|filename)|[^'"], import\.meta\.url\)/
const MARKED_PATH = /<dist>([^"]+)/g

/** A module may get into a chunk in another folder. Its paths to programs and files must then start there. */
const rebasePaths = (src) => ({
  name: 'rebase-paths',
  transform: {
    filter: { code: 'import.meta' },
    handler(code, file) {
      const mark = (path) => `<dist>${pathBetween(src, resolve(dirname(file), path))}`
      return { code: code.replaceAll(RELATIVE_PATH, mark), map: null }
    },
  },
  renderChunk: {
    filter: { code: 'import.meta' },
    handler(code, { fileName, moduleIds }) {
      const folder = dirname(join(src, fileName))
      for (const file of moduleIds) {
        if (dirname(file) !== folder && OTHER_PATH.test(this.getModuleInfo(file)?.code))
          this.error(`${file} has a path that cannot move: write new URL('PATH', import.meta.url)`)
      }
      const rebase = (_, path) => `./${pathBetween(folder, join(src, path))}`
      return { code: code.replaceAll(MARKED_PATH, rebase), map: null }
    },
  },
})

/**
 * Names the chunk of each module. Modules share a chunk if the same roots import them, so a root loads no code that it
 * would not load without chunks. A root is an entry, the target of an `import()`, or a program that no module imports.
 * A module that begins with `// @own-chunk` is a root too, so that a bundle for Node.js can take it without the rest of its entry.
 */
function nameChunks(src, modules, entries) {
  const rootsOf = new Map(Array.from(modules.keys(), (file) => [file, []]))
  for (const [root, { importers, dynamicImporters }] of modules) {
    const isEntry = entries.includes(root) || readFileSync(root, 'utf8').startsWith('// @own-chunk')
    if (!isEntry && dynamicImporters.length === 0 && importers.length > 0) continue
    const reached = new Set([root])
    for (const file of reached) {
      rootsOf.get(file).push(root)
      const imported = modules.get(file).importedIds.filter((id) => modules.has(id))
      for (const next of imported) reached.add(next)
    }
  }
  // A chunk is named after its root, if it contains one, and otherwise after its first module.
  const namesakes = new Map()
  for (const [file, roots] of rootsOf)
    if (roots.includes(file) || !namesakes.has(roots.join())) namesakes.set(roots.join(), file)
  const nameOf = (roots) => stemOf(pathBetween(src, namesakes.get(roots.join())))
  return new Map(Array.from(rootsOf, ([file, roots]) => [file, nameOf(roots).replaceAll('/', '.')]))
}

/** The code for Node.js of the package in a folder. */
export async function chunksOf(folder) {
  const [src, sources] = [join(folder, 'src'), sourcesIn(folder)]
  const files = sources.map((path) => join(src, path))
  const { exports } = readJson(join(folder, 'package.json'))
  // A public entry shares the chunks of its internal one. Separate chunks would slow every start, which loads both.
  const entryFiles = Object.entries(exports)
    .filter(([path]) => !(`./internal${path.slice(1)}` in exports))
    .flatMap(([, entry]) => entry['@bcos-ts/source'] ?? [])
    .map((path) => join(folder, path))
  let names
  const chunkOf = (file, graph) => {
    names ??= nameChunks(src, new Map(files.map((id) => [id, graph.getModuleInfo(id)])), entryFiles)
    // A program exports nothing. In a chunk, it would run whenever another module of that chunk is imported.
    return graph.getModuleInfo(file)?.exports.length > 0 ? names.get(file) : undefined
  }
  const { output } = await rolldown().build({
    cwd: folder,
    input: Object.fromEntries(sources.map((path, at) => [stemOf(path), files[at]])),
    platform: 'node',
    tsconfig: false,
    transform: { target: 'es2025' },
    external: (id) => !isAbsolute(id) && !id.startsWith('.'),
    treeshake: { moduleSideEffects: 'no-external' },
    preserveEntrySignatures: 'allow-extension',
    plugins: [rebasePaths(src)],
    checks: { bundlerTimings: false },
    write: false,
    output: {
      dir: join(folder, 'dist'),
      chunkFileNames: '[name].chunk.js',
      codeSplitting: {
        includeDependenciesRecursively: false,
        groups: [{ name: chunkOf, debugName: 'roots' }],
      },
      // The bundler of a user must still find a plain `require`.
      polyfillRequire: false,
      minify: false,
      minifyInternalExports: false,
      comments: { jsdoc: false },
      sourcemap: true,
      sourcemapExcludeSources: true,
    },
  })
  return output.map((file) => [file.fileName, file.code ?? file.source])
}
