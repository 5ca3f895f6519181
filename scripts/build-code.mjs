// Writes `dist` of every package: code, declarations and their source maps. `isolatedDeclarations` lets each file be
// compiled alone, so no type is checked here. `npm test` checks the types.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative, sep } from 'node:path'
import { transformSync } from 'oxc-transform'
import { PACKAGES, ROOT } from './workspace.mjs'

const OPTIONS = {
  target: 'es2022',
  sourcemap: true,
  typescript: { onlyRemoveTypeImports: true, rewriteImportExtensions: 'rewrite' },
}
const NOT_CODE = /\.(?:test|bench|d)\.ts$/
/** The pages of the web console. Its package builds them. */
const PAGES = `app${sep}`

function filesIn(folder) {
  if (!existsSync(folder)) return []
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)))
    .filter((path) => !path.startsWith(PAGES))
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

/** Unchanged files are not written, because running nodes and tests may read them. Returns the number of sources. */
function build(folder, hasDeclarations) {
  const [src, dist] = [join(folder, 'src'), join(folder, 'dist')]
  const sources = filesIn(src).filter((path) => path.endsWith('.ts') && !NOT_CODE.test(path))
  const stale = new Set(filesIn(dist).map((path) => join(dist, path)))
  for (const path of sources) {
    const stem = join(dist, path.slice(0, -'.ts'.length))
    mkdirSync(dirname(stem), { recursive: true })
    for (const [file, text] of compile(join(src, path), stem, hasDeclarations))
      if (!stale.delete(file) || readFileSync(file, 'utf8') !== text) writeFileSync(file, text)
  }
  for (const file of stale) rmSync(file)
  return sources.length
}

const packages = readdirSync(PACKAGES).filter((name) => existsSync(join(PACKAGES, name, 'src')))
let count = 0
for (const name of packages) count += build(join(PACKAGES, name), true)
// Its threads load the parts of the node from built files.
const example = join(ROOT, 'examples', '04-own-node')
if (existsSync(example)) build(example, false)
console.log(`Compiled ${count} files of ${packages.length} packages.`)
