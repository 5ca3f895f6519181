/**
 * Finds a member's files that hold an unencrypted key or other secret. The search needs no data key.
 * @module
 */
import { existsSync, lstatSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { configuredFiles } from '@bcos-ts/recovery/internal'
import { ACCOUNT_FOLDER_DEFAULT, MEMBER_FOLDER, readLoginPlaces } from '@bcos-ts/shell/internal'
import { hasSecretsInJson, isPlainSecret, pathIn } from '@bcos-ts/shell/internal/secrets'

/** Larger files are not searched for keys, because no command would read them as a key file. */
const KEY_BYTES_MAX = 1_048_576
const { data, log, journal, readings, uploads } = MEMBER_FOLDER
/** Folders that are not searched, because they have their own encryption or contain no keys. */
const SKIPPED: ReadonlySet<string> = new Set(
  [data, log, journal, readings, uploads].map(({ path }) => path),
)

export interface PlainFiles {
  /** The plain files that `bcos-ts encrypt` will encrypt. */
  readonly own: readonly string[]
  /**
   * Plain files that are left alone, because other programs may read them: files behind symbolic links, accounts beside
   * the member's folder, and keys that the node's settings name.
   */
  readonly others: readonly string[]
}

/** The files in and below a folder. Links are not followed. */
export function filesBelow(
  folder: string,
  isSkipped?: (file: string) => boolean,
): readonly string[] {
  if (!existsSync(folder)) return []
  return readdirSync(folder, { withFileTypes: true })
    .flatMap((entry) => {
      const file = join(folder, entry.name)
      if (isSkipped?.(file) === true || entry.name === 'lost+found') return []
      return entry.isDirectory() ? filesBelow(file, isSkipped) : file
    })
    .toSorted()
}

/** Finds the unencrypted secrets in and beside a member's folder. Errors of the file system are passed on. */
export function findPlainFiles(folder: string): PlainFiles {
  const isPlain = (file: string): boolean => {
    const [path, stats] = [pathIn(folder, file), statSync(file, { throwIfNoEntry: false })]
    if (stats?.isFile() !== true || (stats.size > KEY_BYTES_MAX && !hasSecretsInJson(path)))
      return false
    return isPlainSecret(path, readFileSync(file))
  }
  const named = new Set(configuredFiles(folder).map(({ path }) => resolve(folder, path)))
  const all = filesBelow(folder, (file) => SKIPPED.has(pathIn(folder, file)))
  const links = all.filter((file) => lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink())
  const linked = links.filter((file) => statSync(file, { throwIfNoEntry: false })?.isDirectory())
  const outside = [join(folder, '..', ACCOUNT_FOLDER_DEFAULT), ...linked].flatMap((one) =>
    filesBelow(one),
  )
  const isOwn = (file: string): boolean => !named.has(resolve(file)) && !links.includes(file)
  return {
    own: all.filter(isOwn).filter(isPlain),
    others: [...all.filter((file) => !isOwn(file)), ...outside].filter(isPlain),
  }
}

/** The data folders of web consoles that lie outside the folder of the member, and are not encrypted with it. */
export function consoleFoldersOutside(folder: string): readonly string[] {
  return readLoginPlaces(folder)
    .dataFolders.map((path) => resolve(folder, path))
    .filter((place) => pathIn(folder, place).startsWith('../') && existsSync(place))
}
