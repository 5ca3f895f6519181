import { NodeError } from '@bcos-ts/protocol'

/** The key manager is not reachable, or refuses to return the data key. */
export class KeyManagerError extends NodeError<
  'NODE_KEY_MANAGER',
  { readonly address: string; readonly reason: string }
> {
  constructor(address: string, reason: string, cause?: unknown) {
    super(
      'NODE_KEY_MANAGER',
      `the key manager at ${address} did not return a key: ${reason}; start it, or correct storage_security in config.ini`,
      { details: { address, reason }, cause },
    )
  }
}

/** The folder is not a valid recording. */
export class InvalidRecordingError extends NodeError<
  'REPLAY_INVALID_RECORDING',
  { readonly folder: string; readonly reason: string }
> {
  constructor(folder: string, reason: string, cause?: unknown) {
    super(
      'REPLAY_INVALID_RECORDING',
      `${folder} is not a recording that can be replayed: ${reason}`,
      {
        details: { folder, reason },
        cause,
      },
    )
  }
}

/** Invalid report file on a difference. */
export class InvalidDifferenceError extends NodeError<
  'NODE_INVALID_DIFFERENCE',
  { readonly file: string }
> {
  constructor(file: string) {
    super(
      'NODE_INVALID_DIFFERENCE',
      `${file} is not a report on a difference; remove it and start the node, which writes a new one if the block still differs`,
      { details: { file } },
    )
  }
}

/** Another backup of the group is read at present. Reading several would take the disk from the node. */
export class BackupRunningError extends NodeError<
  'NODE_BACKUP_RUNNING',
  { readonly groupId: number }
> {
  constructor(groupId: number) {
    super(
      'NODE_BACKUP_RUNNING',
      `another backup or export of group ${groupId} is running; repeat the command when it has ended`,
      { details: { groupId } },
    )
  }
}

/** The copy of a block in an archive is wrong, so the block stays in the database. */
export class ArchiveCopyError extends NodeError<
  'NODE_ARCHIVE_COPY',
  { readonly file: string; readonly block: number; readonly reason: string }
> {
  constructor(file: string, block: number, reason: string) {
    super(
      'NODE_ARCHIVE_COPY',
      `${file} does not have block ${block} of this node (${reason}); the block stays in the database. ` +
        'If another node archives there, leave its files alone and give this node its own place. Otherwise move the file away; ' +
        'a running node then continues by itself, and a command must be repeated',
      { details: { file, block, reason } },
    )
  }
}

/** A folder has backups of blocks that the node does not have. */
export class OtherHistoryError extends NodeError<
  'NODE_OTHER_HISTORY',
  { readonly path: string; readonly block: number }
> {
  constructor(path: string, block: number, hasBlock: boolean) {
    const cause = hasBlock
      ? `the node has another block ${block}, so the file is of another chain or of abandoned blocks`
      : `the node does not have block ${block}; unless it is still downloading, the file is of another chain or of abandoned blocks`
    super(
      'NODE_OTHER_HISTORY',
      `a new backup cannot follow ${path}: ${cause}. Back up into a new folder`,
      { details: { path, block } },
    )
  }
}

/** A backup ended before its last part. */
export class BackupFailedError extends NodeError<
  'NODE_BACKUP_FAILED',
  { readonly groupId: number; readonly reason: string }
> {
  constructor(groupId: number, reason: string) {
    super('NODE_BACKUP_FAILED', `the backup of group ${groupId} is incomplete: ${reason}`, {
      details: { groupId, reason },
    })
  }
}

/** The data folder of a group was written with other parts than those of this node. */
export class OtherPartsError extends NodeError<
  'NODE_OTHER_PARTS',
  { readonly folder: string; readonly reason: string }
> {
  constructor(folder: string, reason: string) {
    super('NODE_OTHER_PARTS', `the data in ${folder} ${reason}`, { details: { folder, reason } })
  }
}

/** The disk of a backup, export or archive is full or read-only. */
export class TargetUnwritableError extends NodeError<
  'NODE_TARGET_UNWRITABLE',
  { readonly path: string; readonly reason: string }
> {
  constructor(path: string, reason: string, cause?: unknown) {
    super('NODE_TARGET_UNWRITABLE', `cannot write to ${path}: ${reason}`, {
      details: { path, reason },
      cause,
    })
  }
}

/** A database on a server has blocks, which a restore or a move would destroy. */
export class DatabaseNotEmptyError extends NodeError<
  'NODE_DATABASE_NOT_EMPTY',
  { readonly database: string; readonly block: number }
> {
  constructor(database: string, block: number) {
    super(
      'NODE_DATABASE_NOT_EMPTY',
      `the database ${database} already has blocks up to ${block}, and stays as it is; name a new database in db_name`,
      { details: { database, block } },
    )
  }
}

/** A group stays in its storage. */
export class MoveFailedError extends NodeError<
  'NODE_MOVE_FAILED',
  { readonly groupId: number; readonly reason: string }
> {
  constructor(groupId: number, reason: string) {
    super('NODE_MOVE_FAILED', `group ${groupId} was not moved: ${reason}`, {
      details: { groupId, reason },
    })
  }
}

/** The settings of a group name a database that it has moved out of. */
export class DataMovedError extends NodeError<
  'NODE_DATA_MOVED',
  { readonly database: string; readonly file: string }
> {
  constructor(database: string, file: string) {
    super(
      'NODE_DATA_MOVED',
      `the group has moved out of this database (${database}), whose blocks and votes are old; ` +
        `name the new one in group.N.ini. If the node has not run since the move, you can delete ${file} instead, and start the node there`,
      { details: { database, file } },
    )
  }
}

/** The data of the C++ node in the folder of a group cannot be taken over. They were not changed. */
export class ImportFailedError extends NodeError<
  'NODE_IMPORT_FAILED',
  { readonly folder: string; readonly reason: string }
> {
  constructor(folder: string, reason: string) {
    super('NODE_IMPORT_FAILED', `cannot import the data of the C++ node in ${folder}: ${reason}`, {
      details: { folder, reason },
    })
  }
}
