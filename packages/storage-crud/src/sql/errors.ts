import { CorruptStorageError, StorageError, StorageOpenError } from '../errors.ts'

/** The database does not answer or refuses writes. The operation can be repeated later. */
export class DatabaseUnavailableError extends StorageError<
  'STORAGE_UNAVAILABLE',
  { readonly database: string; readonly reason: string }
> {
  constructor(database: string, reason: string) {
    super(
      'STORAGE_UNAVAILABLE',
      `the database ${database} cannot be used: ${reason}; the group continues when it can`,
      { details: { database, reason } },
    )
  }
}

/** A replica that lacks commits of this process has replaced the server. It may still catch up. */
export class DatabaseBehindError extends DatabaseUnavailableError {
  constructor(database: string, found: string) {
    super(database, `it has gone back to an earlier state (${found})`)
  }
}

/** Another process has taken over the data of this group. Nothing was written. */
export class LeaseLostError extends StorageError<
  'STORAGE_LEASE_LOST',
  { readonly database: string; readonly holder: string }
> {
  constructor(database: string, holder: string) {
    super(
      'STORAGE_LEASE_LOST',
      `the database ${database} now belongs to ${holder}; this process can no longer write to it and ends`,
      { details: { database, holder } },
    )
  }
}

export class DatabaseInUseError extends StorageError<
  'STORAGE_IN_USE',
  { readonly database: string; readonly holder: string }
> {
  constructor(database: string, holder: string) {
    super(
      'STORAGE_IN_USE',
      `the database ${database} is used by ${holder}; stop that process, or set another db_name`,
      { details: { database, holder } },
    )
  }
}

/** Two nodes, or two groups, are configured with the same database. */
export class OtherOwnerError extends StorageError<
  'STORAGE_OTHER_OWNER',
  { readonly database: string; readonly owner: string }
> {
  constructor(database: string, owner: string) {
    super(
      'STORAGE_OTHER_OWNER',
      `the database ${database} has the votes of ${owner}; each node needs a database of its own for each group`,
      { details: { database, owner } },
    )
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

/** An error as data for another thread. */
export interface SentError {
  readonly code: string
  readonly values: readonly string[]
}

export function sendError(error: unknown, database: string): SentError {
  if (error instanceof StorageError && error.code in KINDS) {
    return { code: error.code, values: Object.values(error.details).map(String) }
  }
  const reason = error instanceof Error ? error.message : String(error)
  return { code: 'STORAGE_UNAVAILABLE', values: [database, reason] }
}

export function receiveError({ code, values: [first = '', second = ''] }: SentError): StorageError {
  const Kind = Object.entries(KINDS).find(([name]) => name === code)?.[1]
  return new (Kind ?? DatabaseUnavailableError)(first, second)
}
