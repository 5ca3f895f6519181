import { isBcosError, messageOf } from '@bcos-ts/common'
import { CorruptStorageError, type StorageError, StorageOpenError } from '../errors.ts'
import {
  DatabaseInUseError,
  DatabaseUnavailableError,
  LeaseLostError,
  OtherOwnerError,
} from '../server-errors.ts'

/** A replica that lacks commits of this process has replaced the server. It may still catch up. */
export class DatabaseBehindError extends DatabaseUnavailableError {
  constructor(database: string, found: string) {
    super(database, `it has gone back to an earlier state (${found})`)
  }
}

const KINDS = {
  STORAGE_UNAVAILABLE: DatabaseUnavailableError,
  STORAGE_LEASE_LOST: LeaseLostError,
  STORAGE_IN_USE: DatabaseInUseError,
  STORAGE_OTHER_OWNER: OtherOwnerError,
  STORAGE_OPEN_FAILED: StorageOpenError,
  STORAGE_CORRUPT: CorruptStorageError,
} as const

/** An error of the database thread with its class again. Every unknown one means that the database cannot be used. */
export function storageErrorOf(error: unknown, database: string): StorageError {
  const Kind = Object.entries(KINDS).find(([code]) => isBcosError(error, code))?.[1]
  if (Kind === undefined || !isBcosError(error)) {
    return new DatabaseUnavailableError(database, messageOf(error))
  }
  const [first = '', second = ''] = Object.values(error.details).map(String)
  return new Kind(first, second)
}
