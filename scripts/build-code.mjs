// Writes `dist` of every package: code, declarations and their source maps. `isolatedDeclarations` lets each file be
// compiled alone, so no type is checked here. `npm test` checks the types.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative, sep } from 'node:path'
import { transformSync } from 'oxc-transform'
import { commonJsOf } from './commonjs.mjs'
import { PACKAGES, ROOT } from './workspace.mjs'

const OPTIONS = {
  target: 'es2022',
  sourcemap: true,
  typescript: { onlyRemoveTypeImports: true, rewriteImportExtensions: 'rewrite' },
}
const NOT_CODE = /\.(?:test|bench|d)\.ts$/
/** The pages of the web console and the copy in CommonJS have build steps of their own. */
const BUILT_APART = /^(?:app|cjs)[/\\]/

function filesIn(folder) {
  if (!existsSync(folder)) return []
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)))
    .filter((path) => !BUILT_APART.test(path))
}

/** A file and its map. The map names the source, which the package ships too. */
function withMap(output, text, map, source) {
  const sources = [relative(dirname(output), source).replaceAll(sep, '/')]
  const { names, mappings } = map
  return [
    [output, `${text}//# sourceMappingURL=${basename(output)}.map\n`],
    [
      `${output}.map`,
      JSON.stringify({ version: 3, file: basename(output), sources, names, mappings }),
    ],
  ]
}

/** The outputs of a source file as pairs of path and text. Errors are printed and fail the build. */
function compile(source, stem, hasDeclarations) {
  const typescript = { ...OPTIONS.typescript, ...(hasDeclarations && { declaration: {} }) }
  const result = transformSync(source, readFileSync(source, 'utf8'), { ...OPTIONS, typescript })
  for (const { codeframe, message } of result.errors) {
    console.error(codeframe ?? `${source}: ${message}`)
    process.exitCode = 1
  }
  if (result.errors.length > 0) return []
  const code = withMap(`${stem}.js`, result.code, result.map, source)
  if (!hasDeclarations) return code
  return [...code, ...withMap(`${stem}.d.ts`, result.declaration, result.declarationMap, source)]
}

/** Leaves exactly these outputs in a folder. Unchanged files are not written, because running nodes and tests may read them. */
function write(folder, outputs) {
  const stale = new Set(filesIn(folder).map((path) => join(folder, path)))
  for (const [file, text] of outputs) {
    if (stale.delete(file) && readFileSync(file, 'utf8') === text) continue
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  for (const file of stale) rmSync(file)
}

/** Returns the number of sources. */
function build(folder, hasDeclarations) {
  const [src, dist] = [join(folder, 'src'), join(folder, 'dist')]
  const sources = filesIn(src).filter((path) => path.endsWith('.ts') && !NOT_CODE.test(path))
  const outputs = sources.flatMap((path) =>
    compile(join(src, path), join(dist, path.slice(0, -'.ts'.length)), hasDeclarations),
  )
  write(dist, outputs)
  return sources.length
}

const packages = readdirSync(PACKAGES).filter((name) => existsSync(join(PACKAGES, name, 'src')))
let count = 0
for (const name of packages) count += build(join(PACKAGES, name), true)
if (process.exitCode === undefined) {
  for (const name of packages) {
    const folder = join(PACKAGES, name, 'dist', 'cjs')
    write(folder, await commonJsOf(name, folder))
  }
}
// Its threads load the parts of the node from built files.
const example = join(ROOT, 'examples', '04-own-node')
if (existsSync(example)) build(example, false)
console.log(`Compiled ${count} files of ${packages.length} packages.`)
