/**
 * Backs up the keys, tokens and settings of an organisation.
 * @module
 */
import { dirname, resolve } from 'node:path'
import { requestDataKey } from '@bcos-ts/chain-data/internal'
import { isBcosError, utf8 } from '@bcos-ts/common'
import { readNodeFiles } from '@bcos-ts/node'
import { MEMBER_FOLDER } from '@bcos-ts/shell/internal'
import { isLocked, unlockMember } from '@bcos-ts/shell/internal/secrets'
import type { BackupIndex, FileEntry, Part } from './backup-index.ts'
import {
  describeKey,
  isDamaged,
  isKey,
  isMissed,
  isOutside,
  listFiles,
  loadFileChecks,
  loginsOf,
  plainContentOf,
} from './folder-files.ts'
import type { Repository } from './repository.ts'

const FILE_BYTES_MAX = 33_554_432

/** Tells whether all of these parts are still in the backup destination, so that a new backup can reuse them. */
export type HasParts = (parts: readonly Part[]) => boolean

interface Task {
  readonly folder: string
  readonly repository: Repository
  readonly before: BackupIndex
  readonly has: HasParts
}

export interface BackedUpFiles extends Pick<BackupIndex, 'files' | 'formerKeys'> {
  readonly lost: readonly string[]
  readonly leftOut: readonly string[]
}

/**
 * Uploads the member's files that have changed since the previous backup. A key or setting that is now missing or
 * damaged keeps its previous copy. Throws `CLI_MEMBER_LOCKED`.
 */
export async function backUpFiles({
  folder,
  repository,
  before,
  has,
}: Task): Promise<BackedUpFiles> {
  await unlockMember(folder)
  const earlier = new Map(before.files.map((entry) => [entry.path, entry]))
  const files = new Map<string, FileEntry>()
  const leftOut: string[] = []
  const logins = loginsOf(folder)
  for (const [path, stats] of listFiles(folder)) {
    const bytes = stats.size > FILE_BYTES_MAX ? undefined : contentOf(resolve(folder, path))
    if (bytes === undefined) {
      leftOut.push(path)
      continue
    }
    const [old, digest, mode] = [earlier.get(path), repository.digestOf(bytes), stats.mode & 0o777]
    const file = knownFile(path, logins)
    if (old?.digest === digest && has(old.parts)) files.set(path, { ...old, ...file, mode })
    else if (
      old === undefined ||
      old.digest === digest ||
      !isDamaged(old, bytes, await loadFileChecks())
    ) {
      const parts = [await repository.writePart(isKey(file) ? 'keys' : 'files', bytes)]
      files.set(path, { ...file, mode, digest, ...(isKey(file) && describeKey(bytes)), parts })
    }
  }
  // A login file that is no longer in the list of login locations has moved, and is not lost. If that list itself is
  // missing, we cannot tell, and keep the file.
  const hasMoved = ({ path, login }: FileEntry): boolean =>
    login !== undefined && !logins.has(path) && files.has(MEMBER_FOLDER.loginPlaces.path)
  const kept = before.files.filter((one) => !files.has(one.path) && isMissed(one) && !hasMoved(one))
  for (const entry of kept) files.set(entry.path, entry)
  const known = new Set(Array.from(files.values(), ({ digest }) => digest))
  // Keep every key that the backup would otherwise drop. The `.copy` of the node key is an exception: it is
  // re-encrypted at each start, so its digest always changes, and the original key is kept anyway.
  const formerKeys = [...before.formerKeys, ...before.files].filter(
    ({ path, login, digest }) =>
      isKey({ path, login }) && !path.endsWith('.copy') && !known.has(digest) && known.add(digest),
  )
  return {
    files: [...files.values()].toSorted((a, b) => (a.path < b.path ? -1 : 1)),
    formerKeys,
    lost: kept.map(({ path }) => path).filter((path) => !isOutside(path)),
    leftOut,
  }
}

function knownFile(
  path: string,
  logins: ReturnType<typeof loginsOf>,
): Pick<FileEntry, 'path' | 'login'> {
  const login = logins.get(path) ?? logins.get(dirname(path))
  return login === undefined ? { path } : { path, login }
}

function contentOf(file: string): Uint8Array | undefined {
  try {
    return plainContentOf(file)
  } catch (error) {
    if (isLocked(error)) throw error
    return undefined
  }
}

/**
 * Backs up the data key of an encrypted node, so that the backup stays usable if the key manager is lost. A new data
 * key must be fetched from the key manager, which can throw `NODE_KEY_MANAGER`.
 */
export async function backUpDataKey({
  folder,
  repository,
  before,
  has,
}: Task): Promise<BackupIndex['dataKey']> {
  let encryption
  try {
    encryption = readNodeFiles(resolve(folder, MEMBER_FOLDER.config.path)).config.encryption
  } catch (error) {
    if (!isBcosError(error)) throw error
  }
  if (encryption === undefined) return before.dataKey
  const digest = repository.digestOf(utf8(encryption.cipherDataKey))
  if (before.dataKey?.digest === digest && has(before.dataKey.parts)) return before.dataKey
  const dataKey = await requestDataKey(encryption, { waitMs: 0 })
  return { digest, parts: [await repository.writePart('keys', dataKey)] }
}
