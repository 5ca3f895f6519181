import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ignore from 'ignore'

/**
 * The files of a checkout that `.gitignore` does not exclude, as relative paths with `/`. It does not ask git, because a
 * downloaded archive has no `.git`.
 */
export function listSourceFiles(root: string): string[] {
  const ignored = ignore()
    .add('.git')
    .add(readFileSync(join(root, '.gitignore'), 'utf8'))
  const below = (folder: string): string[] =>
    readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
      const path = `${folder}${entry.name}${entry.isDirectory() ? '/' : ''}`
      if (ignored.ignores(path)) return []
      return entry.isDirectory() ? below(path) : [path]
    })
  return below('').toSorted()
}
