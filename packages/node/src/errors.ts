import { BcosError, type ErrorDetails } from '@bcos-ts/common'
import type { NodeErrorCode } from './error-guide.ts'

export type { NodeErrorCode }

export class NodeError<
  TCode extends NodeErrorCode = NodeErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'NodeError'
}

export class ConfigUnreadableError extends NodeError<
  'CONFIG_UNREADABLE',
  { readonly file: string; readonly reason: string }
> {
  constructor(file: string, reason: string, cause?: unknown) {
    super('CONFIG_UNREADABLE', `cannot read ${file}: ${reason}`, {
      details: { file, reason },
      cause,
    })
  }
}

export class ConfigSyntaxError extends NodeError<
  'CONFIG_SYNTAX',
  { readonly file: string; readonly line: number; readonly reason: string }
> {
  constructor(file: string, line: number, reason: string) {
    super('CONFIG_SYNTAX', `${file}:${line}: ${reason}`, { details: { file, line, reason } })
  }
}

/** Invalid value of a key, with its position and the expected form. */
export class InvalidValueError extends NodeError<
  'CONFIG_INVALID_VALUE',
  {
    readonly file: string
    readonly line: number
    readonly key: string
    readonly value: string
    readonly expected: string
  }
> {
  constructor(place: {
    readonly file: string
    readonly line: number
    readonly key: string
    readonly value: string
    readonly expected: string
  }) {
    super(
      'CONFIG_INVALID_VALUE',
      `${place.file}:${place.line}: ${place.key} is "${place.value}", expected ${place.expected}`,
      { details: place },
    )
  }
}

export class MissingKeyError extends NodeError<
  'CONFIG_MISSING_KEY',
  { readonly file: string; readonly key: string; readonly expected: string }
> {
  constructor(file: string, key: string, expected: string) {
    super('CONFIG_MISSING_KEY', `${file}: ${key} is missing, expected ${expected}`, {
      details: { file, key, expected },
    })
  }
}

/** The genesis file describes another group than its name says. */
export class InvalidGroupFileError extends NodeError<
  'CONFIG_OTHER_GROUP',
  { readonly file: string; readonly expected: number; readonly actual: number }
> {
  constructor(file: string, expected: number, actual: number) {
    super(
      'CONFIG_OTHER_GROUP',
      `${file}: group.id is ${actual}, but the file is named for group ${expected}; rename it, or restore its content`,
      { details: { file, expected, actual } },
    )
  }
}

/** A configuration of FISCO BCOS 3.x, which is a different chain. */
export class LaterReleaseError extends NodeError<
  'CONFIG_LATER_RELEASE',
  { readonly file: string; readonly key: string }
> {
  constructor(file: string, key: string) {
    super(
      'CONFIG_LATER_RELEASE',
      `${file} is a configuration of FISCO BCOS 3.x, which has ${key}; this program runs chains of 2.x`,
      { details: { file, key } },
    )
  }
}

/** The genesis file is missing. Without it, the node would create a new group. */
export class EmptyGenesisError extends NodeError<
  'CONFIG_EMPTY_GENESIS',
  { readonly file: string }
> {
  constructor(file: string) {
    super(
      'CONFIG_EMPTY_GENESIS',
      `${file} is empty; copy it from another member of the group, where it is the same`,
      { details: { file } },
    )
  }
}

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

/** A private key file is encrypted and cannot be read. */
export class EncryptedKeyError extends NodeError<
  'NODE_KEY_ENCRYPTED',
  { readonly file: string; readonly reason: string }
> {
  constructor(file: string, reason: string, cause?: unknown) {
    super(
      'NODE_KEY_ENCRYPTED',
      `the private key in ${file} is encrypted and cannot be read: ${reason}; restore the section storage_security with ` +
        'which it was encrypted',
      { details: { file, reason }, cause },
    )
  }
}

/** Disk encryption is enabled for a group that is stored in a database server. */
export class EncryptionNotOfferedError extends NodeError<
  'NODE_ENCRYPTION_NOT_OFFERED',
  { readonly file: string }
> {
  constructor(file: string) {
    super(
      'NODE_ENCRYPTION_NOT_OFFERED',
      `${file} names a database server, whose data storage_security does not encrypt: disable storage_security and use ` +
        'the encryption of the server',
      { details: { file } },
    )
  }
}

/** A server for queries has no data to read. */
export class NothingToServeError extends NodeError<
  'NODE_NOTHING_TO_SERVE',
  { readonly file: string; readonly reason: string }
> {
  constructor(file: string, reason: string) {
    super('NODE_NOTHING_TO_SERVE', `${file}: ${reason}`, { details: { file, reason } })
  }
}

/** @deprecated Nodes support national TLS. Nothing throws this error any more. */
export class GuomiTransportError extends NodeError<
  'NODE_GUOMI_TRANSPORT',
  { readonly file: string }
> {
  constructor(file: string) {
    super(
      'NODE_GUOMI_TRANSPORT',
      `${file}: chain.sm_crypto is on, but TLS of national cryptography between nodes is not supported yet; ` +
        'build the chain without -g',
      { details: { file } },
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
        'Use a folder of its own for each node, or move the file away and repeat the command',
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

/** A group cannot have its own thread. */
export class OwnThreadNotOfferedError extends NodeError<
  'NODE_OWN_THREAD_NOT_OFFERED',
  { readonly file: string; readonly reason: string }
> {
  constructor(file: string, reason: string) {
    super(
      'NODE_OWN_THREAD_NOT_OFFERED',
      `${file}: tx_execute.own_thread is on, but ${reason}; remove this key`,
      { details: { file, reason } },
    )
  }
}

/** The thread of a group has ended, or does not offer a function to the rest of its node. */
export class OwnThreadError extends NodeError<
  'NODE_OWN_THREAD',
  { readonly groupId: number; readonly reason: string }
> {
  constructor(groupId: number, reason: string) {
    super('NODE_OWN_THREAD', `group ${groupId} has its own thread: ${reason}`, {
      details: { groupId, reason },
    })
  }
}
