import { isBcosError, messageOf } from '@bcos-ts/common/internal'
import { CorruptStorageError, type StorageError, StorageOpenError } from '../errors.ts'
import {
  DatabaseInUseError,
  DatabaseUnavailableError,
  LeaseLostError,
  OtherOwnerError,
} from './server-errors.ts'

/** A replica that lacks commits of this process has replaced the server. It may still catch up. */
export class DatabaseBehindError extends DatabaseUnavailableError {
  constructor(database: string, found: string) {
    super(database, `it has gone back to an earlier state (${found})`)
  }
}

/** Gives an error from the database thread its class again. Every unknown error means that the database cannot be used. */
export function storageErrorOf(error: unknown, database: string): StorageError {
  if (!isBcosError(error)) return new DatabaseUnavailableError(database, messageOf(error))
  const detail = (name: string): string => String(error.details[name] ?? '')
  switch (error.code) {
    case 'STORAGE_UNAVAILABLE':
      return new DatabaseUnavailableError(detail('database'), detail('reason'))
    case 'STORAGE_LEASE_LOST':
      return new LeaseLostError(detail('database'), detail('holder'))
    case 'STORAGE_IN_USE':
      return new DatabaseInUseError(detail('database'), detail('holder'))
    case 'STORAGE_OTHER_OWNER':
      return new OtherOwnerError(detail('database'), detail('owner'))
    case 'STORAGE_OPEN_FAILED':
      return new StorageOpenError(detail('path'), detail('reason'))
    case 'STORAGE_CORRUPT':
      return new CorruptStorageError(detail('table'), detail('reason'))
    default:
      return new DatabaseUnavailableError(database, error.message)
  }
}
