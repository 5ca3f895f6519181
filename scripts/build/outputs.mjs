// The files of a build. An output is a pair of path and text.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, relative, sep } from 'node:path'

export const pathBetween = (folder, file) => relative(folder, file).replaceAll(sep, '/')
export const stemOf = (source) => source.slice(0, -'.ts'.length)

/** The paths of all files below a folder, relative to it. */
export function filesIn(folder) {
  if (!existsSync(folder)) return []
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => pathBetween(folder, join(entry.parentPath, entry.name)))
    .toSorted()
}

export const TEST = /\.(?:test|bench)\.tsx?$/
/** The pages of the web console and the copy in CommonJS have build steps of their own. */
export const hasOwnStep = (path) => /^(?:app|cjs)\//.test(path)

/** The modules of the package in a folder, relative to its `src`. */
export const sourcesIn = (folder) =>
  filesIn(join(folder, 'src')).filter(
    (path) => /(?<!\.d)\.ts$/.test(path) && !TEST.test(path) && !hasOwnStep(path),
  )

/**
 * Leaves exactly these outputs in a folder, besides the files for which `isKept` holds. Unchanged files are not written,
 * because running nodes and tests may read them.
 */
export function writeOutputs(folder, outputs, isKept = () => false) {
  const stale = new Set(filesIn(folder).filter((path) => !isKept(path)))
  for (const [path, text] of outputs) {
    const file = join(folder, path)
    if (stale.delete(path) && readFileSync(file, 'utf8') === text) continue
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
  }
  for (const path of stale) rmSync(join(folder, path))
}
