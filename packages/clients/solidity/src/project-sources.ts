/**
 * Finds the sources that the paths of a project name.
 * @module
 */
import { readdir, stat } from 'node:fs/promises'
import { isAbsolute, join, relative, resolve } from 'node:path'
import type { CompileRequest } from './compile-steps.ts'
import { SourceNotFoundError } from './errors.ts'
import { sourceReader, sourcesOfFile } from './source-reader.ts'
import { collectSources } from './sources.ts'

/** A file to compile, with its imports. */
export interface ProjectSource extends Pick<CompileRequest, 'main' | 'sources'> {
  /** Its path from the current folder, or its name in a package. */
  readonly sourceName: string
}

/** Each path is a file, a folder, or a file of a package as an import names it. Throws the errors of `collectSources`. */
export async function projectSources(
  paths: readonly string[],
  hasEthereum: boolean,
): Promise<readonly ProjectSource[]> {
  const isFlat = paths.length === 0 && (await isFolder('contracts')) !== true
  const all = new Map<string, ProjectSource>()
  for (const given of paths.length > 0 ? paths : [isFlat ? '.' : 'contracts']) {
    const path = resolve(given)
    const kind = await isFolder(path)
    const found =
      kind === undefined
        ? await sourceInPackage(given, hasEthereum)
        : await sourcesOf(kind ? await filesIn(path, !isFlat) : [path], hasEthereum)
    if (found.length === 0) {
      const reason = 'name .sol files or folders with them, or put them into "contracts"'
      throw new SourceNotFoundError(given.startsWith('@') ? given : path, reason)
    }
    for (const source of found) all.set(source.sourceName, source)
  }
  return [...all.values()]
}

async function sourcesOf(
  files: readonly string[],
  hasEthereum: boolean,
): Promise<readonly ProjectSource[]> {
  const sources: ProjectSource[] = []
  for (const file of files.filter(isSource)) {
    const found = await sourcesOfFile(file, resolve('.'), undefined, hasEthereum)
    sources.push({ ...found, sourceName: relative('.', file) })
  }
  return sources
}

async function sourceInPackage(
  unit: string,
  hasEthereum: boolean,
): Promise<readonly ProjectSource[]> {
  if (!isSource(unit) || isAbsolute(unit) || unit.startsWith('.')) return []
  // Without the included contracts, which a mistyped path would find by their names.
  const file = await sourceReader(resolve('.'), [], [], hasEthereum)(unit, undefined)
  if (file === undefined) return []
  const read = sourceReader(resolve('.'), [], undefined, hasEthereum)
  const { sources, outside } = await collectSources(unit, read)
  if (outside !== undefined) throw outside.error
  return [{ main: unit, sources, sourceName: unit }]
}

/** `undefined` for a path that does not exist. */
const isFolder = async (path: string): Promise<boolean | undefined> =>
  (await stat(path).catch(() => undefined))?.isDirectory()

const isSource = (name: string): boolean => /\.sol$/i.test(name)

async function filesIn(folder: string, isDeep: boolean): Promise<readonly string[]> {
  const files: string[] = []
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name)
    if (entry.name.startsWith('.') || entry.name === 'node_modules') continue
    if (entry.isDirectory()) files.push(...(isDeep ? await filesIn(path, true) : []))
    else files.push(path)
  }
  return files.toSorted()
}
