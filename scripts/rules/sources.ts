/**
 * The sources of the packages, for the tests of the repository's rules.
 * @module
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { folderOf, PACKAGE_NAMES } from '../package-folders.mjs'

export const ROOT: string = join(import.meta.dirname, '..', '..')

/** The packages that have sources. The private packages `e2e` and `fixtures` have only tests and their helpers. */
export const names: readonly string[] = PACKAGE_NAMES.filter(
  (name) => !['e2e', 'fixtures'].includes(name),
)

/** The source files of a package without its tests. Each path starts with the name of the package. */
export function sourcesOf(name: string): string[] {
  return readdirSync(join(folderOf(name), 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !/\.(?:test|bench)\.ts$/.test(file))
    .map((file) => join(name, 'src', file))
}

/** The text of a file whose path starts with the name of its package. */
export function readSource(file: string): string {
  const [name = '', ...path] = file.split(sep)
  return readFileSync(join(folderOf(name), ...path), 'utf8')
}
