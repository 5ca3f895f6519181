/**
 * Restores the data of a stopped group from backups.
 * @module
 */
import { renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { ChainCheck } from '@bcos-ts/ledger'
import { DEFAULT_RULES, genesisHash, type GenesisParameters } from '@bcos-ts/protocol'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { InvalidBackupError } from '@bcos-ts/storage-crud'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { setAside, syncFolder } from '../durable-file.ts'
import type { DataEncryption } from '../encryption/data-encryption.ts'
import { databaseOf } from '../lanes/thread-data.ts'
import { assertStopped } from './assert-stopped.ts'
import { type BackupFile, rowsOfSeries } from './backup-series.ts'

export interface RestoreInit {
  /** From a full backup on, see `seriesOf`. */
  readonly series: readonly BackupFile[]
  readonly dataFolder: string
  readonly genesis: GenesisParameters
  readonly suite: CryptoSuite
  readonly encryption?: DataEncryption | undefined
  /** Called with the number of keys so far. */
  readonly progress?: (keys: number) => void
}

const PROGRESS_KEYS = 10_000

/**
 * Replaces the database of a group. The former one stays beside it, as `block.former`. All
 * blocks are checked first. Throws `STORAGE_INVALID_BACKUP`, `LEDGER_CORRUPT`, and `STORAGE_OPEN_FAILED` when the node
 * runs. Returns the height.
 */
export async function restoreGroup(init: RestoreInit): Promise<number> {
  const { series, dataFolder, genesis, suite, encryption } = init
  const last = series.at(-1)
  if (last === undefined)
    throw new InvalidBackupError('the folder', 'it has no backup of this group')
  const { height, hash } = last.header
  if (last.header.genesisHash !== toHex(genesisHash(genesis, suite))) {
    throw new InvalidBackupError(last.path, 'it belongs to a chain with another genesis file')
  }
  const path = databaseOf(dataFolder)
  const draft = `${path}.restoring`
  await assertStopped(path)
  rmSync(draft, { recursive: true, force: true })
  const check = new ChainCheck({ suite, rules: genesis.rules ?? DEFAULT_RULES })
  const storage = createLevelStorage({ path: draft, cipher: encryption?.entries })
  await storage.start()
  try {
    const rows = rowsOfSeries(series, encryption?.entries)
    await storage.load?.(checked(rows, check, init.progress ?? (() => {})), height)
    check.finish(height, fromHex(hash))
    await storage.stop()
  } catch (error) {
    await storage.stop()
    rmSync(draft, { recursive: true, force: true })
    throw error
  }
  setAside(path)
  renameSync(draft, path)
  syncFolder(join(path, '..'))
  return height
}

async function* checked(
  rows: AsyncIterable<RowsOfKey>,
  check: ChainCheck,
  progress: (keys: number) => void,
): AsyncIterable<RowsOfKey> {
  let keys = 0
  for await (const one of rows) {
    check.add(one)
    yield one
    if (++keys % PROGRESS_KEYS === 0) progress(keys)
  }
}
