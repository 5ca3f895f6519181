/**
 * Keeps the output of compilers in a folder. Code from there is deployed, so only a folder of this user alone is used.
 * @module
 */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, statSync, utimesSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { makeFolder, replaceFile } from '@bcos-ts/common/internal/files'
import { systemReasonOf, UnwritableFileError } from '@bcos-ts/shell/internal'

export interface CacheFolder {
  readonly folder: string
  /** Nobody has named the folder, so it is no error if it cannot be written. */
  readonly isOptional?: boolean
}

interface CachedRun extends CacheFolder {
  /** Identifies the program of the compiler, and its hash function. */
  readonly compiler: string
  /** Standard JSON, which has all sources and settings. */
  readonly input: string
}

const WRITABLE_BY_OTHERS = 0o022
const UNUSED_MS_MAX = 30 * 86_400_000
const ENTRY_NAME = /^[\da-f]{64}\.solc$/
/** A compiler that has run out of memory may succeed the next time. */
const CRASH = /"type":\s*"(?:InternalCompilerError|Exception)"/

const hashOf = (...texts: readonly string[]): string =>
  createHash('sha256').update(texts.join('\n')).digest('hex')

/** The folder in `BCOS_TS_SOLC_CACHE`. */
export function namedCache(): CacheFolder | undefined {
  const folder = process.env['BCOS_TS_SOLC_CACHE'] ?? ''
  return folder === '' ? undefined : { folder }
}

/** The named folder, or else one of this user. It is outside of projects, because a cloned one could bring its own entries. */
export function cacheOfUser(): CacheFolder | undefined {
  try {
    const base = process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache')
    const own = { folder: join(base, 'bcos-ts', 'solc'), isOptional: true }
    return namedCache() ?? (isAbsolute(base) ? own : undefined)
  } catch {
    // The user of a container may have no home folder.
    return namedCache()
  }
}

/** The earlier output of this compiler for this input, or a new one. Several processes can share the folder. */
export function cachedOutput(run: CachedRun, compile: () => string): string {
  const { folder, compiler, input, isOptional = false } = run
  const key = hashOf(compiler, input)
  const file = join(folder, `${key}.solc`)
  const known = readEntry(folder, file, key)
  if (known !== undefined) return known
  const output = compile()
  try {
    makeFolder(folder, 0o700)
    if (!isPrivate(folder) || CRASH.test(output)) return output
    replaceFile(file, `${hashOf(key, output)}\n${output}`, 0o600)
    removeUnused(folder)
  } catch (error) {
    if (!isOptional) throw new UnwritableFileError(file, systemReasonOf(error), error)
  }
  return output
}

/** Windows has no such owners and modes. */
function isPrivate(folder: string): boolean {
  const { uid, mode } = statSync(folder)
  const user = process.getuid?.()
  return user === undefined || (uid === user && (mode & WRITABLE_BY_OTHERS) === 0)
}

/** The first line of an entry is a hash of its key and its output. `undefined` for a missing, damaged or renamed entry. */
function readEntry(folder: string, file: string, key: string): string | undefined {
  try {
    if (!isPrivate(folder)) return undefined
    const text = readFileSync(file, 'utf8')
    const output = text.slice(text.indexOf('\n') + 1)
    if (!text.startsWith(hashOf(key, output))) return undefined
    const now = new Date(systemClock.nowMs())
    utimesSync(file, now, now)
    return output
  } catch {
    return undefined
  }
}

function removeUnused(folder: string): void {
  const oldestMs = systemClock.nowMs() - UNUSED_MS_MAX
  for (const name of readdirSync(folder).filter((one) => ENTRY_NAME.test(one))) {
    const file = join(folder, name)
    const usedMs = statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Infinity
    if (usedMs < oldestMs) rmSync(file, { force: true })
  }
}
