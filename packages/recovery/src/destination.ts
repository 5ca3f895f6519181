/**
 * A folder or a bucket that holds the files of backups.
 * @module
 */
import { readdir, readFile, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { isBucketAddress } from '@bcos-ts/chain-data'
import { S3Bucket } from '@bcos-ts/chain-data/internal'
import { isBcosError, messageOf, systemTimers } from '@bcos-ts/common'
import { makeFolderAsync, removeFileAsync, replaceFileAsync } from '@bcos-ts/common/internal/files'
import { systemCodeOf, systemReasonOf } from '@bcos-ts/shell'
import { DestinationError } from './errors.ts'

/** No file of a backup is larger, so a planted one cannot fill the memory. */
const FILE_BYTES_MAX = 134_217_728
/** A network folder whose server is gone never answers. */
const FOLDER_DEADLINE_MS = 120_000

/** The variables of AWS, which hold the credentials for a bucket. */
export type BucketVariables = Readonly<Record<string, string>>

/** All methods throw `RECOVERY_DESTINATION`. */
export interface Destination {
  /** For messages. */
  readonly place: string
  /** The files in one of its folders, each with the name of that folder. */
  names(folder: string): Promise<readonly string[]>
  /** Resolves with `undefined` for a missing file. */
  read(name: string): Promise<Uint8Array | undefined>
  /** After a crash, the file is complete or absent. */
  write(name: string, bytes: Uint8Array): Promise<void>
  remove(name: string): Promise<void>
}

/** A folder within a folder or a bucket. */
export function placeWithin(place: string, name: string): string {
  return isBucketAddress(place) ? place.replace(/\/*(?=\?|$)/, `/${name}`) : join(place, name)
}

/** Without `variables`, a bucket uses those of this process. */
export function openDestination(place: string, variables?: BucketVariables): Destination {
  return isBucketAddress(place) ? bucketAt(place, variables) : folderAt(place)
}

function bucketAt(address: string, env: BucketVariables | undefined): Destination {
  const bucket = new S3Bucket(address, { env })
  const { place } = bucket
  const fail = (error: unknown): never => {
    if (!isBcosError(error, 'STORAGE_ARCHIVE')) throw error
    throw new DestinationError(place, String(error.details['reason']), error)
  }
  return {
    place,
    names: (folder) => bucket.names(`${folder}/`).catch(fail),
    read: (name) => bucket.get(name, FILE_BYTES_MAX).catch(fail),
    write: (name, bytes) => bucket.put(name, bytes).catch(fail),
    remove: (name) => bucket.remove(name).catch(fail),
  }
}

/** The folder is never created here. If its disk is not mounted, backups must not silently go to the disk below. */
function folderAt(place: string): Destination {
  const attempt = <T>(work: () => Promise<T>): Promise<T> =>
    new Promise<T>((resolve, reject) => {
      const cancel = systemTimers.after(FOLDER_DEADLINE_MS, () =>
        reject(new Error('the folder does not answer')),
      )
      stat(place).then(work).then(resolve, reject).finally(cancel)
    }).catch((error: unknown) => {
      const code = systemCodeOf(error)
      const reason =
        code === 'ENOENT'
          ? 'the folder does not exist, or its disk is not mounted'
          : code
            ? systemReasonOf(error)
            : messageOf(error)
      throw new DestinationError(place, reason, error)
    })
  return {
    place,
    names: (folder) =>
      attempt(async () =>
        ((await readdir(join(place, folder)).catch(ifMissing)) ?? []).map(
          (name) => `${folder}/${name}`,
        ),
      ),
    read: (name) =>
      attempt(async () => {
        const stats = await stat(join(place, name)).catch(ifMissing)
        if (stats === undefined) return undefined
        return stats.isFile() && stats.size <= FILE_BYTES_MAX
          ? readFile(join(place, name))
          : new Uint8Array()
      }),
    write: (name, bytes) =>
      attempt(async () => {
        await makeFolderAsync(dirname(join(place, name)))
        await replaceFileAsync(join(place, name), bytes, 0o666)
      }),
    remove: (name) => attempt(() => removeFileAsync(join(place, name))),
  }
}

function ifMissing(error: unknown): undefined {
  if (systemCodeOf(error) !== 'ENOENT') throw error
  return undefined
}
