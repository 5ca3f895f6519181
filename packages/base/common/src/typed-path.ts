/**
 * Paths as people type them into settings.
 * @module
 */
const QUOTED = /^(?:"([^"]*)"|'([^']*)'|[“‘]([^”’]*)[”’])\s*(?:[;#；].*)?$/
const COMMENT = /\s*[;；].*|\s+(?:#|\/\/).*/
const HOME = /^(?:~|\$HOME|\$\{HOME\})(?=\/|$)/

/** The value of a setting without its quotes and its comment. */
export function typedPath(value: string): string {
  return QUOTED.exec(value)?.slice(1).join('') ?? value.replace(COMMENT, '')
}

/** Replaces `~` or `$HOME` at the beginning of a path. */
export function withHome(path: string, home: () => string): string {
  return path.replace(HOME, () => home())
}
