import { BcosError, type ErrorDetails } from '@bcos-ts/common'
import type { StorageErrorCode } from './error-guide.ts'

export type { StorageErrorCode }

/** Base class of the errors of this package. Tell them apart by `code`. */
export class StorageError<
  TCode extends StorageErrorCode = StorageErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'StorageError'
}

/** A storage was used before `start` or after `stop`. */
export class StorageNotOpenError extends StorageError<
  'STORAGE_NOT_OPEN',
  { readonly driver: string }
> {
  constructor(driver: string) {
    super('STORAGE_NOT_OPEN', `the ${driver} storage is not started, or has been stopped`, {
      details: { driver },
    })
  }
}

/** A commit is not for the block after the latest one. */
export class BlockGapError extends StorageError<
  'STORAGE_BLOCK_GAP',
  { readonly expected: number; readonly actual: number }
> {
  constructor(
    expected: number,
    actual: number,
    message = `expected block ${expected}, got ${actual}; nothing was written`,
  ) {
    super('STORAGE_BLOCK_GAP', message, { details: { expected, actual } })
  }
}

/** A program writes to a table whose creation it has rolled back. */
export class RevertedTableError extends StorageError<
  'STATE_REVERTED_TABLE',
  { readonly table: string }
> {
  constructor(table: string) {
    super(
      'STATE_REVERTED_TABLE',
      `the creation of the table ${table} was rolled back; create and open it again`,
      { details: { table } },
    )
  }
}

/** A program writes on behalf of an account that the access list of the table lacks. */
export class NotAuthorizedError extends StorageError<
  'STATE_NOT_AUTHORIZED',
  { readonly table: string; readonly writer: string }
> {
  constructor(table: string, writer = '') {
    super(
      'STATE_NOT_AUTHORIZED',
      `${writer} may not write the table ${table}, so nothing was written; use an account of its access list`,
      { details: { table, writer } },
    )
  }
}

/** A name, key or value is not a string, or has a character above 255. */
export class NotByteTextError extends StorageError<
  'STATE_NOT_BYTE_TEXT',
  { readonly what: string }
> {
  constructor(what: string, type = 'string') {
    super(
      'STATE_NOT_BYTE_TEXT',
      type !== 'string'
        ? `${what} has the type ${type}, but tables store text; convert a number with String(), and bytes with bytesToText()`
        : `${what} has a character above 255, which tables cannot store; convert it with bytesToText(utf8(text))`,
      { details: { what } },
    )
  }
}

/** The tables of a block were changed after `finish`. */
export class FinishedTablesError extends StorageError<'STATE_FINISHED'> {
  constructor() {
    super('STATE_FINISHED', 'these tables are finished; create new ones for the next block', {
      details: {},
    })
  }
}

/** A rollback names a point that the tables cannot return to. */
export class StaleSavepointError extends StorageError<'STATE_STALE_SAVEPOINT'> {
  constructor() {
    super(
      'STATE_STALE_SAVEPOINT',
      'this is not a valid savepoint of this block and transaction; nothing was rolled back',
      { details: {} },
    )
  }
}

/** A program lists keys in a storage that keeps them in no order. */
export class UnorderedStorageError extends StorageError<'STORAGE_UNORDERED'> {
  constructor() {
    super(
      'STORAGE_UNORDERED',
      'this storage cannot list the keys of a table, because it keeps them in no order; keep the list of keys as rows of one key',
      { details: {} },
    )
  }
}

/** A listing has met a key that no Unicode text would find. */
export class NotUnicodeKeyError extends StorageError<
  'STATE_NOT_UNICODE_KEY',
  { readonly table: string; readonly key: string }
> {
  constructor(table: string, key: string) {
    super(
      'STATE_NOT_UNICODE_KEY',
      `the table ${table} has the key ${JSON.stringify(key)}, whose bytes are not UTF-8; move its rows to another key with createBlockTables`,
      { details: { table, key } },
    )
  }
}

/** Stored rows cannot be decoded, or fail their checksum. */
export class CorruptStorageError extends StorageError<
  'STORAGE_CORRUPT',
  { readonly table: string; readonly reason: string }
> {
  /** `remedy` replaces the advice for a database of blocks. */
  constructor(table: string, reason: string, cause?: unknown, remedy?: string) {
    const advice =
      remedy === undefined
        ? '; stop the node, rename its folder "block" in the data of the group, or set a new db_name, and start it: it fetches the blocks from its peers'
        : `. ${remedy}`
    super(
      'STORAGE_CORRUPT',
      `the rows of table ${table} cannot be read (${reason}): the disk or a copy of the database is damaged${advice}`,
      { details: { table, reason }, cause },
    )
  }
}

/** A storage has thrown something else than an error of this package. */
export class StorageReadError extends StorageError<
  'STORAGE_READ_FAILED',
  { readonly table: string; readonly reason: string }
> {
  constructor(table: string, reason: string, cause?: unknown) {
    super(
      'STORAGE_READ_FAILED',
      `the storage cannot read table ${table}: ${reason}; repair it, and start the node again`,
      { details: { table, reason }, cause },
    )
  }
}

/** The history lacks the record of a block, so the states before that block are unknown. */
export class HistoryGapError extends StorageError<
  'STORAGE_HISTORY_GAP',
  { readonly block: number }
> {
  constructor(block: number) {
    super('STORAGE_HISTORY_GAP', `the history of block ${block} is missing or damaged`, {
      details: { block },
    })
  }
}

/** The database cannot be opened, for example because another process holds it. */
export class StorageOpenError extends StorageError<
  'STORAGE_OPEN_FAILED',
  { readonly path: string; readonly reason: string }
> {
  constructor(path: string, reason: string, cause?: unknown) {
    super('STORAGE_OPEN_FAILED', `cannot open the database at ${path}: ${reason}`, {
      details: { path, reason },
      cause,
    })
  }
}

/** The files of a database are damaged, and it must not be opened. Nothing was changed. */
export class DamagedDatabaseError extends StorageError<
  'STORAGE_DAMAGED',
  { readonly path: string; readonly reason: string }
> {
  /** `remedy` replaces the advice for a database of blocks. */
  constructor(path: string, reason: string, cause?: unknown, remedy?: string) {
    const advice =
      remedy ??
      `Stop the node, run \`mv ${path} ${path}.damaged\` and start it: ` +
        'it fetches the blocks from its peers. Leave the votes beside it where they are'
    super('STORAGE_DAMAGED', `the database at ${path} is damaged: ${reason}. ${advice}`, {
      details: { path, reason },
      cause,
    })
  }
}

/** The end of the description of a folder's data, when they only lack their import. */
export const NOT_IMPORTED = ' that no start of the node has imported yet'

/** A folder contains data of another program. They were not changed. */
export class UnknownDataError extends StorageError<
  'STORAGE_UNKNOWN_DATA',
  { readonly path: string; readonly found: string }
> {
  constructor(path: string, found: string) {
    super(
      'STORAGE_UNKNOWN_DATA',
      found.endsWith(NOT_IMPORTED)
        ? `${path} contains ${found}. Commands cannot read them before that: start the node once, which imports them`
        : `${path} contains ${found}, which this node cannot read. It does not begin a new chain beside them. ` +
            'If other members have the chain, move these data away and start the node: it downloads the blocks',
      { details: { path, found } },
    )
  }
}

/** The database is encrypted, and no data key was given. */
export class EncryptedDatabaseError extends StorageError<
  'STORAGE_ENCRYPTED',
  { readonly path: string }
> {
  constructor(path: string) {
    super(
      'STORAGE_ENCRYPTED',
      `the database at ${path} is encrypted: enable storage_security in config.ini with the key manager and the ` +
        'cipher_data_key that it was created with',
      { details: { path } },
    )
  }
}

/** Encryption is enabled, but the database was created without it. */
export class NotEncryptedError extends StorageError<
  'STORAGE_NOT_ENCRYPTED',
  { readonly path: string }
> {
  constructor(path: string) {
    super(
      'STORAGE_NOT_ENCRYPTED',
      `the database at ${path} is not encrypted, but storage_security is enabled: run \`bcos-ts encrypt\` with the folder ` +
        'of the stopped node',
      { details: { path } },
    )
  }
}

/** The database was encrypted with another data key. Nothing was changed. */
export class WrongDataKeyError extends StorageError<
  'STORAGE_WRONG_KEY',
  { readonly path: string }
> {
  constructor(path: string) {
    super(
      'STORAGE_WRONG_KEY',
      `the database at ${path} was encrypted with another data key: restore the cipher_data_key in config.ini, and check ` +
        'that the key manager has the same super key as before',
      { details: { path } },
    )
  }
}

/** The batch was not written. No further write is possible until the storage is opened again. */
export class StorageWriteError extends StorageError<
  'STORAGE_WRITE_FAILED',
  { readonly path: string; readonly reason: string }
> {
  constructor(path: string, reason: string, cause?: unknown) {
    super(
      'STORAGE_WRITE_FAILED',
      `cannot write to the database at ${path}: ${reason}; free space or repair the file system`,
      { details: { path, reason }, cause },
    )
  }
}

/** A file is no backup, is damaged, or belongs to another chain. */
export class InvalidBackupError extends StorageError<
  'STORAGE_INVALID_BACKUP',
  { readonly file: string; readonly reason: string }
> {
  constructor(file: string, reason: string, cause?: unknown) {
    super('STORAGE_INVALID_BACKUP', `${file} cannot be restored: ${reason}`, {
      details: { file, reason },
      cause,
    })
  }
}

/** An archived block cannot be read. */
export class ArchiveError extends StorageError<
  'STORAGE_ARCHIVE',
  { readonly place: string; readonly reason: string }
> {
  constructor(place: string, reason: string, cause?: unknown) {
    super(
      'STORAGE_ARCHIVE',
      `the archive cannot be read (${place}): ${reason}; check storage.archive in group.N.ini and the access to it, and replace any missing or damaged file`,
      { details: { place, reason }, cause },
    )
  }
}

/** An archive can be reached, but the file with a block is missing, cut or changed. */
export class DamagedArchiveError extends ArchiveError {}

/** An archived block is being loaded from an object storage. Repeat the read after `ready`. */
export class ArchiveLoadingError extends StorageError<
  'STORAGE_ARCHIVE_LOADING',
  { readonly number: number }
> {
  readonly ready: Promise<void>

  constructor(number: number, ready: Promise<void>) {
    super(
      'STORAGE_ARCHIVE_LOADING',
      `block ${number} is being loaded from the archive; ask again`,
      {
        details: { number },
      },
    )
    this.ready = ready
  }
}

/** A row contains a field that its table does not have (protocol/native-contracts §6). */
export class UndeclaredFieldError extends StorageError<
  'STATE_UNDECLARED_FIELD',
  { readonly table: string; readonly field: string }
> {
  constructor(table: string, field: string) {
    super('STATE_UNDECLARED_FIELD', `table ${table} has no field "${field}"`, {
      details: { table, field },
    })
  }
}
