/**
 * Gives a group the rows of the C++ node that ran in its folder (protocol/storage-engines §12).
 * @module
 */
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type Logger, silentLogger } from '@bcos-ts/common'
import { moveFile, replaceFile, syncFolder } from '@bcos-ts/common/internal/files'
import type { CryptoSuite } from '@bcos-ts/crypto'
import type { GenesisParameters } from '@bcos-ts/protocol'
import type { RowsOfKey, StorageEngine, TableStorage } from '@bcos-ts/protocol/ports'
import { createLevelDraft, isInUse, levelEngine } from '@bcos-ts/storage-crud/internal/level'
import { counted, writeDraft } from '../draft.ts'
import type { DataEncryption } from '../encryption/data-encryption.ts'
import { ImportFailedError } from '../errors.ts'
import { importNoteOf, takeoverNoteOf } from '../former-node.ts'
import { importedDatabaseOf, recordParts, removeHistory, withData } from '../group-data.ts'
import { type DraftInit, fillDraft } from './fill-draft.ts'
import { openFormerChain } from './former-chain.ts'
import { assertFormerStopped, stateFolders } from './former-files.ts'
import { removePlace } from './import-place.ts'
import { leaveBlockFolder, sharesBlockFolder } from './own-database.ts'

/** A group whose storage is not open yet. */
export interface ImportInit {
  readonly dataFolder: string
  readonly genesis: GenesisParameters
  readonly suite: CryptoSuite
  /** @default the embedded LevelDB */
  readonly storage?: StorageEngine | undefined
  readonly encryption?: DataEncryption | undefined
  /** Receives the progress. @default silent */
  readonly logger?: Logger
  /** Time between two reports. An interrupted import continues at the last one. @default 3000 */
  readonly progressMs?: number
  /** Space that must be free beside that for the copy. @default 67_108_864 */
  readonly reserveBytes?: number
}

const PROGRESS_MS = 3000
const RESERVE_BYTES = 64 * 1024 * 1024
/** The copy is usually smaller than the source, but compactions need space, and encrypted rows are not compressed. */
const GROWTH = { plain: 1.25, encrypted: 3 }

const NOTE =
  'bcos-ts has imported the data of the C++ node and left them unchanged. Its own files are in the folder "database".\n' +
  'Keep this file, also when you delete "block".\n'

/**
 * Copies the RocksDB of a C++ node into the storage of its group, unless that has been done, and checks the chain of
 * headers. Call it before the storage opens, and `continueCppNode` afterwards. Throws `NODE_IMPORT_FAILED`,
 * `STORAGE_UNKNOWN_DATA` and `LEDGER_OTHER_GENESIS`.
 */
export async function importCppNode(init: ImportInit): Promise<void> {
  const { dataFolder, storage = levelEngine, encryption, logger = silentLogger } = init
  await assertFormerStopped(dataFolder)
  const path = `${importedDatabaseOf(dataFolder)}.importing`
  if (sharesBlockFolder(init)) {
    // Refuses damaged data and another genesis before anything changes. `continueCppNode` compares the chains.
    openFormerChain(init)
    await leaveBlockFolder(dataFolder)
    logger.info('The own database has moved from "block" to "database"', { folder: dataFolder })
    return finish(dataFolder, path)
  }
  if (!(await isDue({ ...init, storage, logger }, path))) return
  const chain = openFormerChain(init)
  if (chain === undefined) return
  rmSync(takeoverNoteOf(dataFolder), { force: true })
  removeHistory(dataFolder)
  // The binary log has the whole chain then.
  if (chain.height < 0) return finish(dataFolder, path)
  const { progressMs = PROGRESS_MS, reserveBytes = RESERVE_BYTES } = init
  const copies = storage.name === levelEngine.name || storage.remote !== undefined ? 1 : 2
  const growth = copies * (encryption === undefined ? GROWTH.plain : GROWTH.encrypted)
  const roomFor = (bytes: number): number => growth * bytes + reserveBytes
  const draft = { ...init, chain, path, cipher: encryption?.entries, logger, progressMs, roomFor }
  await fillDraft(draft)
  await install(draft, storage)
  finish(dataFolder, path)
  logger.info("The C++ node's data are imported, and stay unchanged", { height: chain.height })
}

async function isDue(
  init: ImportInit & { readonly storage: StorageEngine; readonly logger: Logger },
  draft: string,
): Promise<boolean> {
  const { dataFolder, storage, logger } = init
  if (stateFolders(dataFolder).length === 0 || storage.can?.includes('load') !== true) return false
  const isNoted = existsSync(importNoteOf(dataFolder))
  const isRemote = storage.remote !== undefined
  if (isRemote ? isNoted : existsSync(importedDatabaseOf(dataFolder))) {
    finish(dataFolder, draft)
    return false
  }
  if (await isInUse(draft)) throw new ImportFailedError(dataFolder, 'another process imports them')
  // A LevelDB of another program beside the RocksDB. The storage refuses such a folder.
  if (!isRemote) return isNoted || !existsSync(join(dataFolder, 'block/CURRENT'))
  if (!(await withServer(init, hasBlocks))) return true
  if (existsSync(draft)) finish(dataFolder, draft)
  else logger.warn('The database server has blocks, so the RocksDB of the C++ node is not imported')
  return false
}

async function install(init: DraftInit, storage: StorageEngine): Promise<void> {
  const { dataFolder, path, cipher, logger } = init
  const database = importedDatabaseOf(dataFolder)
  if (storage.name === levelEngine.name) {
    moveFile(path, database)
    removePlace(database)
    return syncFolder(dataFolder)
  }
  const { height } = init.chain
  const draft = createLevelDraft(path, cipher)
  await draft.start()
  try {
    const rows: AsyncIterable<RowsOfKey> = counted(draft.scan(), (keys) =>
      logger.info('Import progress', { step: 'load', keys }),
    )
    if (storage.remote !== undefined) {
      return await withServer({ dataFolder, storage }, (target) => target.load?.(rows, height))
    }
    await writeDraft(storage, { path: `${database}.loading`, cipher }, { rows, height })
    recordParts(dataFolder, { storage: storage.name })
    moveFile(`${database}.loading`, database)
  } finally {
    await draft.stop()
  }
}

const hasBlocks = (storage: TableStorage): boolean => (storage.committedBlock() ?? 0) > 0

/** The server notes its height in a folder, which must not be that of the C++ node. */
async function withServer<T>(
  { dataFolder, storage }: Pick<ImportInit, 'dataFolder' | 'storage'>,
  work: (storage: TableStorage) => T | Promise<T>,
): Promise<T> {
  const scratch = `${importedDatabaseOf(dataFolder)}.server`
  try {
    return await withData({ dataFolder: scratch, storage }, work)
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

/** Also completes a call that was interrupted after its last row. */
function finish(dataFolder: string, draft: string): void {
  if (!existsSync(importNoteOf(dataFolder))) replaceFile(importNoteOf(dataFolder), NOTE)
  rmSync(draft, { recursive: true, force: true })
}
