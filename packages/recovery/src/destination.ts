/**
 * A folder or a bucket that holds the files of backups.
 * @module
 */
import { join } from 'node:path'
import { isBucketAddress } from '@bcos-ts/chain-data'
import { openPlace, type Removal } from '@bcos-ts/chain-data/internal'
import { isBcosError } from '@bcos-ts/common'
import { DestinationError } from './errors.ts'

/** No file of a backup is larger, so a planted one cannot fill the memory. */
const FILE_BYTES_MAX = 134_217_728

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
  /** A place that is locked against change keeps the file, and that is no failure. */
  remove(name: string): Promise<Removal>
  /** Removes the earlier versions that a bucket keeps of a removed file. */
  removeVersions(name: string): Promise<Removal>
}

/** A folder within a folder or a bucket. */
export function placeWithin(place: string, name: string): string {
  return isBucketAddress(place) ? place.replace(/\/*(?=\?|$)/, `/${name}`) : join(place, name)
}

/** Without `variables`, a bucket uses those of this process. */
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
