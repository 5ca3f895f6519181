/**
 * What a release has promised is kept as an outline: each line stands below a line that is indented less. Anything may
 * be added, and what disappears needs a line in the changelog.
 * @module
 */

export interface Outline {
  readonly text: string
  readonly below?: readonly Outline[]
}

export function outlineText(outline: readonly Outline[], indent = ''): string {
  return outline
    .map(({ text, below = [] }) => `${indent}${text}\n${outlineText(below, `${indent}  `)}`)
    .join('')
}

/** Each line with those above it. */
function pathsOf(text: string): readonly string[] {
  const above: string[] = []
  return text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const content = line.trimStart()
      const depth = (line.length - content.length) / 2
      above.length = depth
      above.push(content)
      return above.join(' › ')
    })
}

/** The line of a flag or an argument that may now be left out. */
const asOptional = (path: string): string =>
  path.replace(/, to be given$/, '').replace(/ › <(\w+)>$/, ' › [$1]')

/** What `before` has and `now` lacks. What stood below a missing line is not told again. */
export function missingLines(before: string, now: string): readonly string[] {
  const there = new Set(pathsOf(now))
  const isKept = (path: string): boolean =>
    there.has(path) || there.has(asOptional(path)) || isExtended(path)
  // A key may get a default, and further choices.
  const isExtended = (path: string): boolean =>
    [...there].some((line) => line.startsWith(path.includes('; ') ? `${path}, ` : `${path} = `))
  const missing = pathsOf(before).filter((path) => !isKept(path))
  const gone = new Set(missing)
  return missing.filter((path) => !gone.has(path.slice(0, Math.max(0, path.lastIndexOf(' › ')))))
}

const NAME = /[\w@./-]+/g

/** The missing lines whose last part the changelog does not name in code. A flag counts by its long form, and a command by its last word. */
export function unannounced(missing: readonly string[], changelog: string): readonly string[] {
  const named = new Set((changelog.match(/`[^`\n]+`/g) ?? []).join(' ').match(NAME))
  return missing.filter((line) => {
    const [name = ''] =
      line
        .split(' › ')
        .at(-1)!
        .replace(/^-\w, |^bcos-ts (?:\S+ )*/, '')
        .match(NAME) ?? []
    return !named.has(name)
  })
}
