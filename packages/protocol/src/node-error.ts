import { BcosError, type ErrorDetails } from '@bcos-ts/common'

/** Codes of a node and of the packages that it is built from: `chain-data` and `workers`. */
export type NodeErrorCode =
  | 'CONFIG_UNREADABLE'
  | 'CONFIG_OTHER_GROUP'
  | 'CONFIG_LATER_RELEASE'
  | 'CONFIG_EMPTY_GENESIS'
  | 'CONFIG_SYNTAX'
  | 'CONFIG_INVALID_VALUE'
  | 'CONFIG_MISSING_KEY'
  | 'NODE_GUOMI_TRANSPORT'
  | 'NODE_KEY_MANAGER'
  | 'NODE_KEY_ENCRYPTED'
  | 'NODE_ENCRYPTION_NOT_OFFERED'
  | 'NODE_NOTHING_TO_SERVE'
  | 'NODE_BACKUP_RUNNING'
  | 'NODE_ARCHIVE_COPY'
  | 'NODE_OTHER_HISTORY'
  | 'NODE_BACKUP_FAILED'
  | 'NODE_TARGET_UNWRITABLE'
  | 'NODE_OWN_THREAD_NOT_OFFERED'
  | 'NODE_OWN_THREAD'
  | 'NODE_INVALID_DIFFERENCE'
  | 'REPLAY_INVALID_RECORDING'
  | 'NODE_INVALID_PARTS'
  | 'NODE_DATABASE_NOT_EMPTY'
  | 'NODE_IMPORT_FAILED'
  | 'NODE_MOVE_FAILED'
  | 'NODE_DATA_MOVED'
  | 'NODE_OTHER_PARTS'
  | 'NODE_FEATURE_NOT_OFFERED'

/** An error in the files, the start or the operation of a node. */
export class NodeError<
  TCode extends NodeErrorCode = NodeErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'NodeError'
}
