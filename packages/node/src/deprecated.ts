/**
 * Names that have moved or changed. Programs that import them from here keep working.
 * @module
 */
import { NodeError } from '@bcos-ts/protocol'

/** @deprecated Import from `@bcos-ts/chain-data`. */
export {
  ArchiveCopyError,
  archiveGroup,
  type ArchiveGroupInit,
  assertSameHistory,
  type BackupFile,
  backupFileName,
  backupsIn,
  type BackupSource,
  backupStream,
  checkBackup,
  compareStorages,
  compareWithData,
  createDataEncryption,
  type DataComparison,
  type DataEncryption,
  type DataFolder,
  type Difference,
  differenceKeeper,
  type DifferenceKind,
  type FieldDifference,
  genesisHashOf,
  inspectData,
  InvalidDifferenceError,
  InvalidRecordingError,
  isBucketAddress,
  KeyManagerError,
  type LaterBlocks,
  type LaterBlocksInit,
  openRecordings,
  OtherHistoryError,
  publishFile,
  readDifference,
  type Recording,
  replaceFile,
  type ReplayCount,
  type ReplayProgress,
  type ReplayReport,
  restoreGroup,
  type RestoreInit,
  rowsOfSeries,
  seriesOf,
  settleLaterBlocks,
  whyNoRoom,
} from '@bcos-ts/chain-data'
/** @deprecated Import from `@bcos-ts/protocol/ini`. */
export {
  ConfigSyntaxError,
  EmptyGenesisError,
  type GenesisFile,
  type IniEntry,
  IniFile,
  InvalidValueError,
  MissingKeyError,
  parseGenesisFile,
  parseIni,
  withKeys,
} from '@bcos-ts/protocol/ini'
/** @deprecated Import from `@bcos-ts/workers`. */
export { createThreadLanes, type LaneThreadData, type ThreadLanesInit } from '@bcos-ts/workers'
/** @deprecated Use `ErrorHelp`, `nodeErrorHelp` and `helpOf`. */
export {
  type ErrorStory,
  nodeErrorHelp as nodeErrorStories,
  helpOf as storiesOf,
} from './error-help.ts'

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
