/**
 * Finds the files of a member that reveal a key or another secret. It needs no data key.
 * @module
 */
import { existsSync, lstatSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { configuredFiles } from '@bcos-ts/recovery/internal'
import { ACCOUNT_FOLDER_DEFAULT } from '@bcos-ts/shell'
import { MEMBER_FOLDER, readLoginPlaces } from '@bcos-ts/shell/internal'
import { hasSecretsInJson, isPlainSecret, pathIn } from '@bcos-ts/shell/internal/secrets'

/** Commands read no larger key file. */
const KEY_BYTES_MAX = 1_048_576
const { data, log, journal, readings, uploads } = MEMBER_FOLDER
/** They have their own encryption, or no keys. */
const SKIPPED: ReadonlySet<string> = new Set(
  [data, log, journal, readings, uploads].map(({ path }) => path),
)

export interface PlainFiles {
  /** `bcos-ts encrypt` encrypts these. */
  readonly own: readonly string[]
  /** Other programs may read these: files behind links, accounts beside the folder, and keys that the settings of the node name. */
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

/** Throws the errors of the system. */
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
