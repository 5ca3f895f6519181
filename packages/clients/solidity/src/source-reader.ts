/**
 * Finds imported contracts.
 * @module
 */
import { existsSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { textOfFile } from '@bcos-ts/common'
import type { CompileRequest } from './compile-steps.ts'
import { openZeppelinSource } from './openzeppelin.ts'
import { collectSources, type ReadSource, type SourceFile } from './sources.ts'

/** Folder of the included contracts, which sources can import without having them. */
export const INCLUDED_FOLDER: string = join(import.meta.dirname, '..', 'contracts')

/** The included contracts by unit name, such as `Table.sol`. */
export async function includedSources(): Promise<ReadonlyMap<string, string>> {
  const names = await readdir(INCLUDED_FOLDER)
  const files = names.map(
    async (name) => [name, (await readSource(join(INCLUDED_FOLDER, name)))?.text ?? ''] as const,
  )
  return new Map(await Promise.all(files))
}

/**
 * Reads units below `root`. Bare import paths are also searched in `folders`, next to the importing file, and in
 * node_modules of these places and above. The files of `included` are always available, and OpenZeppelin where no other
 * release of it is installed.
 */
export function sourceReader(
  root: string,
  folders: readonly string[],
  included: readonly string[] = [INCLUDED_FOLDER],
  hasEthereum = false,
): ReadSource {
  return async (unit, importer) => {
    // Files of two releases do not fit together. Our own templates lie beside the release for Ethereum.
    const hasOwn = root !== INCLUDED_FOLDER && [root, ...folders].some(hasOpenZeppelin)
    const bundled = hasOwn ? undefined : await openZeppelinSource(unit, hasEthereum)
    if (bundled !== undefined) return bundled
    const beside = importer === undefined ? [] : [dirname(importer)]
    const places = [...new Set([root, ...folders, ...beside])]
    const candidates = places.map((folder) => resolve(folder, unit)).filter(isSource)
    const packages = places.flatMap(ancestorsOf).map((folder) => join(folder, 'node_modules', unit))
    const last = included.map((folder) => join(folder, basename(unit)))
    for (const file of [...candidates, ...packages, ...last]) {
      const source = await readSource(file)
      if (source !== undefined) return source
    }
    return undefined
  }
}

/**
 * The sources of a file, with all imports. Their names are relative to `folder`, or to a folder above it if imports require
 * that. Both paths are absolute. Throws the errors of `collectSources`.
 */
export async function sourcesOfFile(
  file: string,
  folder: string,
  included?: readonly string[],
  hasEthereum?: boolean,
): Promise<Pick<CompileRequest, 'main' | 'sources'>> {
  const isInside = file.startsWith(folder.endsWith(sep) ? folder : folder + sep)
  let root = isInside ? folder : dirname(file)
  for (;;) {
    const main = relative(root, file).split(sep).join('/')
    const read = sourceReader(root, [folder, dirname(file)], included, hasEthereum)
    const { sources, outside } = await collectSources(main, read)
    if (outside === undefined) return { main, sources }
    const above = resolve(root, ...Array.from({ length: outside.levels }, () => '..'))
    if (above === root) throw outside.error
    root = above
  }
}

function hasOpenZeppelin(folder: string): boolean {
  const places = [folder, ...ancestorsOf(folder).map((above) => join(above, 'node_modules'))]
  return places.some((place) => existsSync(join(place, '@openzeppelin', 'contracts')))
}

/** Only contracts are read, because an import may contain any path. */
function isSource(file: string): boolean {
  return /\.sol$/i.test(file)
}

async function readSource(path: string): Promise<SourceFile | undefined> {
  const bytes = await readFile(path).catch(() => undefined)
  return bytes && { path, text: textOfFile(bytes) }
}

/** A folder and all its parents. */
function ancestorsOf(folder: string): readonly string[] {
  const parts = resolve(folder).split(sep)
  return parts.map((_, index) => parts.slice(0, parts.length - index).join(sep) || sep)
}
