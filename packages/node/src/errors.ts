import { NodeError } from '@bcos-ts/protocol'

/** A file or folder of a node is missing, or may not be read. */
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

/** Disk encryption is enabled for a group whose storage cannot encrypt. */
export class EncryptionNotOfferedError extends NodeError<
  'NODE_ENCRYPTION_NOT_OFFERED',
  { readonly file: string }
> {
  constructor(file: string, reason = 'the data of the group are in a database server') {
    super(
      'NODE_ENCRYPTION_NOT_OFFERED',
      `${file}: storage_security cannot encrypt the group, because ${reason}; disable storage_security, and use the encryption of the server or of the disk`,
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

/** A module of parts cannot be loaded, or does not fit the node. */
export class InvalidPartsError extends NodeError<
  'NODE_INVALID_PARTS',
  { readonly module: string; readonly reason: string }
> {
  constructor(module: string, reason: string, cause?: unknown) {
    super('NODE_INVALID_PARTS', `${module}: ${reason}`, { details: { module, reason }, cause })
  }
}

/** A key or a command needs a feature that the parts of a group do not have. */
export class FeatureNotOfferedError extends NodeError<
  'NODE_FEATURE_NOT_OFFERED',
  { readonly file: string; readonly feature: string; readonly reason: string }
> {
  constructor(
    file: string,
    { feature, reason, remedy }: Record<'feature' | 'reason' | 'remedy', string>,
  ) {
    super(
      'NODE_FEATURE_NOT_OFFERED',
      `${file}: "${feature}" is not possible, because ${reason}; ${remedy}`,
      {
        details: { file, feature, reason },
      },
    )
  }
}
