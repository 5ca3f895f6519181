/**
 * A folder or a bucket that holds the files of backups.
 * @module
 */
import { join } from 'node:path'
import { isBucketAddress, openPlace, type Removal } from '@bcos-ts/chain-data/internal'
import { isBcosError } from '@bcos-ts/common'
import { DestinationError } from './errors.ts'

/** The largest file that is read from a destination, so that a file planted there cannot exhaust the memory. */
const FILE_BYTES_MAX = 134_217_728

/** The `AWS_…` environment variables that hold the credentials for a bucket. */
export type BucketVariables = Readonly<Record<string, string>>

/** The folder or bucket in which backups are stored. All methods throw `RECOVERY_DESTINATION`. */
export interface Destination {
  /** The path or address of the destination, for use in messages. */
  readonly place: string
  /** Lists the files in a subfolder, each as `FOLDER/NAME`. */
  names(folder: string): Promise<readonly string[]>
  /** Reads a file. Resolves with `undefined` if it does not exist. */
  read(name: string): Promise<Uint8Array | undefined>
  /** Writes a file atomically: after a crash, it is either complete or absent. */
  write(name: string, bytes: Uint8Array): Promise<void>
  /** Deletes a file. A write-locked destination keeps it, which the result reports instead of an error. */
  remove(name: string): Promise<Removal>
  /** Deletes the old versions that a versioned bucket keeps of a deleted file. */
  removeVersions(name: string): Promise<Removal>
}

/** Returns the path or bucket address of the subfolder `name` of `place`. */
export function placeWithin(place: string, name: string): string {
  return isBucketAddress(place) ? place.replace(/\/*(?=\?|$)/, `/${name}`) : join(place, name)
}

/** Opens a folder or bucket. A bucket's credentials come from `variables`, or else from the process environment. */
export function openDestination(address: string, variables?: BucketVariables): Destination {
  const files = openPlace(address, { env: variables, mode: 0o666 })
  const { place } = files
  const fail = (error: unknown): never => {
    if (!isBcosError(error, 'STORAGE_ARCHIVE')) throw error
    throw new DestinationError(place, String(error.details['reason']), error)
  }
  return {
    place,
    names: (folder) => files.names(`${folder}/`).catch(fail),
    read: (name) => files.get(name, FILE_BYTES_MAX).catch(fail),
    write: (name, bytes) => files.put(name, bytes).catch(fail),
    remove: (name) => files.remove(name).catch(fail),
    removeVersions: (name) => files.removeVersions(name).catch(fail),
  }
}
