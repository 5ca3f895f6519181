import { StorageError } from '../errors.ts'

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

/** Another process already writes to this database on the server. */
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
