/**
 * The manual: the pages that users read, and the examples.
 * @module
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listSourceFiles } from '../source-files.ts'

/** The text of each file, by its path from the root of the repository. */
export type Manual = ReadonlyMap<string, string>

const PAGE =
  /^(?:docs\/(?!adr\/).*|README|SECURITY|packages\/(?:[^/]+\/){1,2}README|examples\/.*)\.md$/
const EXAMPLE = /^examples\/.*\.(?:[cm]?[jt]s|tsx)$/
/** A block, a span, or the hidden start of a program. */
const CODE = /```[^]*?```|`[^`\n]+`|<!-- before[^]*?-->/g

const isInManual = (path: string): boolean => PAGE.test(path) || EXAMPLE.test(path)

export const readManual = (root: string): Manual =>
  new Map(
    listSourceFiles(root)
      .filter((path) => isInManual(path))
      .map((path) => [path, readFileSync(join(root, path), 'utf8')]),
  )

/** The words in the code of the pages, and in the examples. */
export function shownWords(manual: Manual): ReadonlySet<string> {
  const code = [...manual].flatMap(([path, text]) =>
    PAGE.test(path) ? (text.match(CODE) ?? []) : text,
  )
  return new Set(code.join('\n').match(/[A-Za-z_$][\w$]*/g))
}
