/**
 * Restores the data of a stopped group from backups.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import { moveFile, setAside } from '@bcos-ts/common/internal/files'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { ChainCheck } from '@bcos-ts/ledger/internal'
import { DEFAULT_RULES, genesisHash, type GenesisParameters } from '@bcos-ts/protocol/internal'
import { contractVersionsIn } from '@bcos-ts/protocol/internal/parts'
import type { RowsOfKey, StorageEngine } from '@bcos-ts/protocol/ports'
import { InvalidBackupError } from '@bcos-ts/storage-crud/internal'
import type { BackupHeader } from '@bcos-ts/storage-crud/internal/backup'
import { assertKnownFiles, levelEngine } from '@bcos-ts/storage-crud/internal/level'
import { counted, writeDraft } from '../draft.ts'
import type { DataEncryption } from '../encryption/data-encryption.ts'
import {
  assertStopped,
  assertStorage,
  databaseOf,
  type RecordedParts,
  recordedParts,
  recordParts,
  removeHistory,
} from '../group-data.ts'
import { assertFormerStopped } from '../import/former-files.ts'
import { setLeftBehind } from '../move/left-behind.ts'
import { type BackupFile, rowsOfSeries } from './backup-series.ts'
import { restoreServer } from './restore-server.ts'

/** A stopped group, and the backups that replace its data. */
export interface RestoreInit {
  /** From a full backup on, see `seriesOf`. */
  readonly series: readonly BackupFile[]
  readonly dataFolder: string
  readonly genesis: GenesisParameters
  readonly suite: CryptoSuite
  readonly encryption?: DataEncryption | undefined
  /** @default the embedded LevelDB */
  readonly storage?: StorageEngine | undefined
  /** Called with the number of keys so far. */
  readonly progress?: (keys: number) => void
  /** Sees all rows of the backups, before anything is replaced. */
  readonly onRows?: (rows: RowsOfKey) => void
}

/**
 * Replaces the database of a group. The former one stays beside it, as `block.former`. All
 * blocks are checked first. Throws `STORAGE_INVALID_BACKUP`, `LEDGER_CORRUPT`, and `STORAGE_OPEN_FAILED` when the node
 * runs. A database on a server must have no block after block 0: it throws `NODE_DATABASE_NOT_EMPTY` and
 * `STORAGE_IN_USE` too. Returns the height.
 */
export async function restoreGroup(init: RestoreInit): Promise<number> {
  const { series, dataFolder, genesis, suite, encryption, storage = levelEngine } = init
  const last = series.at(-1)
  if (last === undefined)
    throw new InvalidBackupError('the folder', 'it has no backup of this group')
  const { height, hash } = last.header
  if (last.header.genesisHash !== toHex(genesisHash(genesis, suite))) {
    throw new InvalidBackupError(last.path, 'it belongs to a chain with another genesis file')
  }
  await assertFormerStopped(dataFolder)
  const cipher = encryption?.entries
  const rows = (async function* (): AsyncIterable<RowsOfKey> {
    const check = new ChainCheck({ suite, rules: genesis.rules ?? DEFAULT_RULES })
    yield* counted(rowsOfSeries(series, cipher), init.progress, (one) => {
      check.add(one)
      init.onRows?.(one)
    })
    check.finish(height, fromHex(hash))
  })()
  const execution = partsAfter(last.header, recordedParts(dataFolder))
  if (storage.remote === undefined) {
    const path = databaseOf(dataFolder)
    const draft = `${path}.restoring`
    // Data of LevelDB may move to an own storage.
    if (recordedParts(dataFolder).storage === undefined) assertKnownFiles(path)
    else assertStorage(init)
    await assertStopped(dataFolder)
    await writeDraft(storage, { path: draft, cipher }, { rows, height })
    setAside(path)
    recordParts(dataFolder, { storage: storage.name, ...execution })
    moveFile(draft, path)
  } else {
    await assertStopped(dataFolder)
    await restoreServer(init, { rows, height })
    recordParts(dataFolder, execution)
  }
  removeHistory(dataFolder)
  setLeftBehind(init, false)
  return height
}

/** The parts of a backup replace those of the folder. The folder may know later versions of contracts, which stay valid. */
function partsAfter(header: BackupHeader, before: RecordedParts): RecordedParts {
  return {
    ...(header.parts && { execution: header.parts.map(String) }),
    contracts: contractVersionsIn(header.contracts),
    contractsOfGroup: before.contractsOfGroup ?? before.contracts,
    height: undefined,
  }
}
